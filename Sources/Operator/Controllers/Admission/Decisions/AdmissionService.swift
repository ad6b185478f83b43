import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Asks the gate again about changes that were admitted earlier. `AdmissionPipeline` admits them.
struct AdmissionService: Sendable {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let lock: AdmissionLock
    let denials: DenialLog

    /// The request of an admitted task for these changes. Every question about such a task is built here.
    func request(of task: AgentTask, for changes: [TargetChange]) -> ChangeRequest {
        let metadata = task.metadata
        let provenance = approvals.provenance(of: task, .creator, task.status.approvals)
        return ChangeRequest(
            uid: metadata.uid, namespace: metadata.namespace,
            namespaceLabels: context.cluster.labels(ofNamespace: metadata.namespace), requester: provenance.requester,
            requesterGroups: provenance.requesterGroups, changes: changes, task: task.expressionDocument,
            lease: task.spec.lease)
    }

    /// What speaks against a request now, by the current policies; nil if nothing does. Approvals stay valid meanwhile.
    ///
    /// An agent that is disabled holds everything but upkeep: that is how people stop one agent.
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
        let policies = context.cluster.policySetNow
        let settling = context.cluster.deletedPolicies.settling(beside: policies, at: now)
        // Asked for every plan and step: without a halt, it does not need the gate.
        if purpose == .upkeep, !(settling?.policies ?? policies).policies.contains(where: { $0.spec?.halt == true }) {
            return nil
        }
        let gate = lock.assumed.gateContext(for: request.uid, at: now)
        if let objection = Gate.objection(to: request, for: purpose, in: gate) { return objection }
        guard let settling = context.cluster.deletedPolicies.settling(beside: gate.policies, at: now),
            let earlier = Gate.objection(to: request, for: purpose, in: gate.with(settling.policies))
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

    /// Whether the cache has exactly the policies of the API server. Each kind has a watch of its own, so a change can
    /// arrive before the creation, edit or deletion of a policy that happened earlier.
    func knowsAllPolicies() async throws -> Bool {
        guard context.cluster.hasCompiled(exactly: try await context.client.metadata(of: GuardPolicy.kind)) else {
            return false
        }
        try await context.restoreDeletedPolicies()
        return true
    }

    /// The agent that a task names, from the cache.
    func agent(of task: AgentTask) -> AgentEligibility {
        let namespace = task.metadata.namespace
        let config = context.cluster.agents.store[ObjectKey(namespace: namespace, name: task.spec.agent)]?.content
        return AgentEligibility(name: task.spec.agent, namespace: namespace, config: config)
    }
}
