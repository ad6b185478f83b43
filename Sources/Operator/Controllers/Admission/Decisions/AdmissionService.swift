import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

/// Re-evaluates changes that were already admitted against the current policies. `AdmissionPipeline` does the
/// admitting.
struct AdmissionService: Sendable {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let lock: AdmissionLock
    let denials: DenialLog
    var writes: WriteLog = WriteLog()

    /// Builds the gate request for these changes of an admitted task. All re-evaluations of admitted tasks use this.
    func request(of task: AgentTask, for changes: [TargetChange]) -> ChangeRequest {
        let provenance = approvals.provenance(of: task, .creator, task.status.approvals)
        var request: ChangeRequest = context.cluster.planner(in: task.metadata.namespace).request(
            for: .task(task), by: .init(provenance), changes: changes)
        let granted: PlannedChange? = task.status.plan?.changes.first { planned in
            planned.grant != nil && (planned.lease != nil || planned.kind == .horizontalPodAutoscaler)
                && changes.contains { $0.name == planned.name }
        }
        request.grantChoice = granted?.grant.map(ActiveGrant.Choice.named) ?? .noGrant
        return request
    }

    /// Why the current policies block a request; nil if they do not. Its approvals remain valid in the meantime.
    ///
    /// A disabled agent holds every write except upkeep, which is how users stop a single agent.
    func objection(
        to request: ChangeRequest, for purpose: WritePurpose, agent: AgentEligibility, at now: Timestamp
    ) -> WriteObjection? {
        var request = request
        switch agent {
        case .known(let agent): request.agent = agent
        case .waiting(let message), .denied(let message):
            guard purpose == .upkeep else { return .held(message) }
            let name = request.task?[path: "spec", "agent"]?.stringValue ?? ""
            request.agent = RequestingAgent(name: name, riskClass: .autonomous, isEnabled: false)
        }
        if purpose == .upkeep { return halt(of: request, at: now) }
        do throws(NotReady) {
            let snapshot: Snapshot = try lock.assumed.snapshot(for: request.uid, at: now)
            return try objection(to: try snapshot.evaluate(admitted: request), for: purpose)
        } catch {
            return .held(error.description)
        }
    }

    func objection(to input: GateInput, for purpose: WritePurpose) throws(NotReady) -> WriteObjection? {
        if let objection = Gate.objection(to: input, for: purpose) {
            if let doubt = input.doubt { throw doubt }
            return objection
        }
        let snapshot: Snapshot = input.snapshot
        guard let settling = context.cluster.deletedPolicies.settling(beside: snapshot.policies, at: snapshot.now),
            let earlier = Gate.objection(to: try snapshot.with(settling.policies).evaluate(input.asked), for: purpose)
        else { return nil }
        return .held(settling.message(earlier.message))
    }

    private func halt(of request: ChangeRequest, at now: Timestamp) -> WriteObjection? {
        let policies = context.cluster.policySetNow
        let settling = context.cluster.deletedPolicies.settling(beside: policies, at: now)
        // This runs for every plan and step, so the gate is skipped unless there is a halt.
        guard (settling?.policies ?? policies).policies.contains(where: { $0.spec?.halt == true }) else { return nil }
        let rules: GateContext = context.cluster.lastKnownRules(at: now)
        if let objection = Gate.objection(to: request, for: .upkeep, in: rules.with(policies)) { return objection }
        guard let settling, let earlier = Gate.objection(to: request, for: .upkeep, in: rules.with(settling.policies))
        else { return nil }
        return .held(settling.message(earlier.message))
    }

    /// Why a request must wait, whatever it changes: its agent is disabled, or a matching policy has a halt.
    func haltMessage(for request: ChangeRequest, agent: AgentEligibility, at now: Timestamp) -> String? {
        switch agent {
        case .known: objection(to: request, for: .upkeep, agent: agent, at: now)?.message
        case .waiting(let message), .denied(let message): message
        }
    }

    /// Whether the cache has caught up with the policies of the API server. Each kind has its own watch, so a change can
    /// arrive before an earlier creation, edit or deletion of a policy. See `docs/contributing/decisions/0005`.
    ///
    /// - Parameter listing: one that began after the request had arrived.
    func knowsAllPolicies(_ listing: Task<PolicyListing, any Error>? = nil) async throws -> Bool {
        let listed: PolicyListing = if let listing { try await listing.value } else { try await context.listPolicies() }
        guard listed.isKnown(to: context.cluster) else { return false }
        try await context.restoreDeletedPolicies()
        return true
    }

    /// The agent that a task names, from the cache.
    func agent(of task: AgentTask) -> AgentEligibility {
        let namespace = task.metadata.namespace
        let config = context.cluster.agents.store[context.cluster.agentKey(of: task)]?.content
        return AgentEligibility(name: task.spec.agent, namespace: namespace, config: config)
    }

    /// Whether the requester of a task may act as its agent now.
    func agent(of task: AgentTask, requestedBy provenance: Provenance) -> AgentEligibility {
        let agent = agent(of: task).requested(by: provenance, agentGroups: approvals.agentGroups)
        guard agent.known != nil, let user = provenance.requester else { return agent }
        return context.cluster.objection(to: user, actingAs: context.cluster.agentKey(of: task)).map { .denied($0) }
            ?? agent
    }
}
