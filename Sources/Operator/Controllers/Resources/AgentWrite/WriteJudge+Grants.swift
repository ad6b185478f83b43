import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// The writes that an agent makes under a grant. See `docs/contributing/decisions/0046`.
extension WriteJudge {
    enum GrantAnswer {
        case decided(WriteVerdict)
        /// The policies alone judge the write. The sentence tells the agent why its running grant does not.
        case outside(String?)
        /// The write requires approval, and then belongs to the grant.
        case joining(grant: String, String)
    }

    func judge(underGrant request: ChangeRequest, of write: AgentWrite) async throws -> GrantAnswer {
        let now: Timestamp = context.now()
        let known: [AgentTask] = context.cluster.grants(in: write.namespace).filter { task in
            guard let grant = task.status.grant, grant.user == write.review.user else { return false }
            return grant.isRunning(at: now) || (write.write.verb == .delete && grant.owns(write.write.stored))
        }
        // The agent may learn of the admission before the cache does.
        let keys = Set(known.map(\.key) + admission.lock.assumed.grants(in: write.namespace))
        guard !keys.isEmpty, !write.review.key.namespace.isEmpty else { return .outside(nil) }
        return try await context.grantTurns.lock(of: write.namespace).withLock {
            var (refusal, other): (WriteVerdict?, GrantAnswer) = (nil, .outside(nil))
            let tasks: [ActiveGrant: AgentTask] = try await liveGrants(keys, of: write)
            for grant in try context.cluster.snapshot(at: now).ranked(Array(tasks.keys), for: request) {
                guard let task = tasks[grant] else { continue }
                let answer: GrantAnswer = try await judge(request, of: write, under: grant.status, in: task)
                switch (answer, other) {
                case (.decided(let verdict), _) where verdict.outcome == .denied: refusal = refusal ?? verdict
                case (.decided, _): return answer
                case (.joining, .outside), (.outside, .outside(nil)): other = answer
                default: break
                }
            }
            if case .joining = other { return other }
            return refusal.map(GrantAnswer.decided) ?? other
        }
    }

    /// From the API server, so that a revocation counts at once.
    private func liveGrants(_ keys: Set<ObjectKey>, of write: AgentWrite) async throws -> [ActiveGrant: AgentTask] {
        var found: [ActiveGrant: AgentTask] = [:]
        for key in keys {
            guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)) else {
                continue
            }
            let task = try AgentTask(json: json)
            guard let grant = task.status.grant, grant.user.utf8.elementsEqual(write.review.user.utf8),
                grant.agent == write.task.spec.agent,
                !admission.approvals.revocation(of: task).isRevoked || grant.endReason == .exhausted
            else { continue }
            found[ActiveGrant(task: key.name, status: grant)] = task
        }
        return found
    }

    private func judge(_ asked: ChangeRequest, of write: AgentWrite, under grant: GrantStatus, in task: AgentTask)
        async throws -> GrantAnswer
    {
        let (now, name, policies) = (context.now(), task.metadata.name, context.cluster.policySetNow)
        var request: ChangeRequest = try await request(asked, of: write, under: ActiveGrant(task: name, status: grant))
        let change: TargetChange = request.changes[0]
        if change.state.isGranted, grant.isRunning(at: now),
            let verdict = try await admit(withoutEnd: asked, of: write, beside: task)
        {
            return .decided(verdict)
        }
        let input: GateInput = try pipeline.ledgers.evaluate(
            context.recentTransitions.preview(request, under: policies, at: now), at: context.now())
        if let reason = input.reasonAgainstGrant {
            return .outside(grant.isRunning(at: now) ? "Your grant \(name) does not cover this write: \(reason)." : nil)
        }
        if let values = input.unacceptedByGrant, input.fitsIntoGrant {
            return .joining(
                grant: name, "Your grant \(name) does not cover this write until an approver accepts \(values).")
        }
        request = try await admission.confirmingEnds(of: request)
        var verdict: WriteVerdict = try await admit(request, of: write, after: input).verdict
        if verdict.exceedsGrant {
            // A workload may have finished since it was last read.
            try await WorkloadLeaseReconciler(pipeline: pipeline).follow(in: write.namespace, grants: [task]) {
                $0.grant == grant.id && $0.endedAt == nil
            }
            verdict = try await admit(request, of: write).verdict
        }
        try await confirmTotals(behind: verdict, in: write.namespace)
        guard verdict.outcome != .approvalNeeded else {
            return .joining(grant: name, "The approvers of your grant \(name) have not met this rule in advance.")
        }
        verdict.grant = name
        if verdict.outcome == .denied { verdict.advice = ["Your grant \(name): \(grant.summary(at: now))."] }
        guard verdict.passes else { return .decided(verdict) }
        verdict.advice = ["Interlock: under grant \(name): \(grant.summary(at: now))"]
        guard !write.review.isDryRun else { return .decided(verdict) }
        var status: AgentTaskStatus = task.status
        status.grant?.note(
            change, named: write.review.key.name, isWorkload: policies.workloadKinds.mayRunPods(change.kind), at: now)
        guard try await context.write(status, of: task) != .outdated else {
            // The next try finds the lease that this one has recorded, and must not count it twice.
            try await pipeline.ledgers.release(verdict.hold)
            try await pipeline.ledgers.updateWorkloads { list in
                list.leases.removeAll { $0.grant == grant.id && $0.uid != nil && $0.uid == change.state.newUID }
            }
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
        return .decided(verdict)
    }

    /// Admits a new workload that does not need the grant: it has no GPUs, and the policies allow it. Nil for any other write.
    private func admit(withoutEnd request: ChangeRequest, of write: AgentWrite, beside task: AgentTask) async throws
        -> WriteVerdict?
    {
        let change: TargetChange = request.changes[0]
        guard write.write.verb == .create, context.cluster.policySetNow.workloadKinds.mayRunPods(change.kind),
            try !context.cluster.snapshot(at: context.now()).usesGPUs(change, in: write.namespace)
        else { return nil }
        let input: GateInput = try pipeline.ledgers.evaluate(
            try await admission.confirmingEnds(of: request), at: context.now())
        guard Gate.assess(input).verdict.decision <= .warn else { return nil }
        var status: AgentTaskStatus = task.status
        status.grant?.noteUnleased(change, named: write.review.key.name)
        if !write.review.isDryRun, try await context.write(status, of: task) == .outdated {
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
        let verdict: WriteVerdict = try await admit(input.asked, of: write, after: input).verdict
        guard verdict.outcome != .approvalNeeded else { throw ControllerError.outdatedRead("AgentTask \(task.key)") }
        return verdict
    }
}
