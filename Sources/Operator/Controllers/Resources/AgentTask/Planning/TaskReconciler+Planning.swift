import Findings
import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning
import Providers

extension TaskReconciler {
    /// Plans the changes and asks the gate about them.
    func plan(_ task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async throws -> Update {
        var status = earlier
        status.withdrawAdmission()
        do {
            try context.cluster.requireOwnKinds()
            return try await decide(task, &status, after: earlier, now: now)
        } catch let lost as TargetAccess.LostAccess {
            status = earlier
            status.hold(
                in: .awaitingApproval, because: "the controller has lost a permission (\(lost.message))",
                needs: earlier.needs, generation: task.metadata.generation, at: now)
            return Update(status: status, outcome: .after(renewalInterval))
        } catch let reason as NotReady {
            // The plan that approvers have seen stays, with their approvals.
            if earlier.phase == .awaitingApproval, task.status.observedGeneration == task.metadata.generation {
                return Update(status: task.status, outcome: .outdatedCache, next: .nothing)
            }
            status.enter(.planning, message: reason.description, generation: task.metadata.generation, at: now)
            return Update(status: status, outcome: .outdatedCache)
        }
    }

    private func decide(
        _ task: AgentTask, _ status: inout AgentTaskStatus, after earlier: AgentTaskStatus, now: Timestamp
    )
        async throws -> Update
    {
        let generation = task.metadata.generation
        var evidence = await approvals.evidence(on: task, .creator, status.approvals)
        let doubt: NotReady? = evidence.provenance.doubt.map { NotReady(because: $0) }
        let isConfirmed = evidence.provenance.hasNewRequester(after: status.approvals)
        if isConfirmed { try await memory.confirm(evidence.provenance.versions, for: task, with: approvals) }
        // Store the proof even if the task is waiting for something else, so that its requester stays verified when the
        // admission policies are replaced.
        status.remember(evidence.provenance.proof)
        if task.spec.targets.isEmpty, task.spec.grant == nil,
            let proposed = ProposedTask(for: task, in: context.cluster)
        {
            if let doubt { throw doubt }
            return proposed.follow(status, generation: generation, now: now)
        }
        let hadTerms: Bool = status.approverTerms != nil
        status.approverTerms = nil
        if !hadTerms, !evidence.notes.contains(where: \.statesTerms),
            let same = try await sameWait(of: task, status, evidence: evidence, now: now)
        {
            return same
        }
        // Plan the request as it was made. `applyingTerms` adds what an approver has asked for.
        var asked: AgentTask = task
        asked.status.approverTerms = nil
        memory[waitingPlan: task.key] = nil
        let (dryRuns, inputs) = (DryRuns(), WaitingPlan.Inputs(context.cluster, at: now))
        switch try await using(dryRuns).planning(of: asked, requestedBy: evidence.provenance) {
        case .waiting(let message):
            status.enter(.planning, message: message, generation: generation, at: now)
            return Update(status: status, outcome: .after(.seconds(30)))
        case .outdated(let cause):
            status.outdate(because: cause, generation: generation, at: now)
            return Update(status: status)
        case .denied(let verdict):
            if let doubt { throw doubt }
            status.plan = nil
            let group: VerdictGroup? = context.group(
                ofDenial: verdict, of: task, by: evidence.provenance.requester, at: now)
            admission.publish(VerdictEvent(namespace: task.metadata.namespace, group: group))
            status.verdict = verdict
            status.resetSteps(to: task.spec.allChanges.map(\.name))
            status.enter(.denied, message: verdict.denialMessage, generation: generation, at: now)
            return Update(status: status)
        case .request(var request, var targets):
            if let message = admission.haltMessage(for: request, agent: admission.agent(of: task), at: now) {
                let phase: TaskPhase = earlier.phase == .awaitingApproval ? .awaitingApproval : .planning
                status.hold(in: phase, because: message, needs: earlier.needs, generation: generation, at: now)
                return Update(status: status, outcome: .after(.seconds(60)))
            }
            if let (terms, changed) = try await applyingTerms(in: &evidence, to: request, of: task, now: now) {
                (status.approverTerms, request) = (terms, changed)
                if terms.grant != nil { targets = [] }
            }
            let leases = WorkloadLeaseReconciler(pipeline: pipeline)
            for target in task.spec.changes.map(\.target) where !target.kind.isOwn {
                try await leases.recordTakeover(of: target.kind, named: target.name, in: task.metadata.namespace)
            }
            try await leases.recordTakeovers(ofWorkloadsScaledIn: request)
            // The changes of a lease are not written, and a sandbox comes first.
            let writesTargets = !task.spec.leasesPools && task.spec.sandbox == nil && !task.spec.isAppliedByRequester
            let writesAtOnce = writesTargets && targets.first.map { $0.kind.isOwn && $0.operation == .apply } == true
            var update = try await admit(
                task, status,
                request: admissionRequest(of: task, status, for: request, evidence: evidence, isConfirmed: isConfirmed),
                targets: targets, fresh: writesAtOnce ? FreshAdmission(dryRuns: dryRuns, at: now) : nil, now: now)
            guard update.status.phase == .awaitingApproval else { return update }
            if writesTargets, dryRuns.cover(task.spec.allChanges, as: self.targets(of: task)) {
                memory[waitingPlan: task.key] = WaitingPlan(of: task, dryRuns: dryRuns, from: inputs)
            } else if targets.contains(where: {
                !$0.kind.isOwn && ($0.operation != .run || task.spec.isAppliedByRequester)
            })
                || !context.cluster.grants(in: task.metadata.namespace).isEmpty
            {
                update.outcome = update.outcome.atLatest(after: renewalInterval)
            }
            return update
        }
    }

    /// Other kinds are not watched, so their pending plans are refreshed periodically. Together, the pending tasks
    /// cause at most one plan per second.
    private var renewalInterval: Duration {
        .seconds(max(15, context.cluster.tasks(in: [.awaitingApproval]).count))
    }

    /// Determines, without an API request, that a task is still pending as its status says. Nil if that is not certain.
    private func sameWait(
        of task: AgentTask, _ status: AgentTaskStatus, evidence: ApprovalEvidence, now: Timestamp
    ) async throws -> Update? {
        guard status.phase == .awaitingApproval, let known = memory[waitingPlan: task.key], known.isPlan(of: task),
            known.dryRuns.cover(task.spec.allChanges, as: targets(of: task)),
            case .request(let request, let targets) = try await using(known.dryRuns)
                .planning(of: task, requestedBy: evidence.provenance),
            admission.haltMessage(for: request, agent: admission.agent(of: task), at: now) == nil,
            let update = waitForApproval(
                of: task, status, request: admissionRequest(of: task, status, for: request, evidence: evidence),
                targets: targets,
                keepsExplanation: known.keepsExplanation(in: context.cluster, at: now), now: now)
        else { return nil }
        return update.status == task.status ? update : nil
    }

    private func using(_ dryRuns: DryRuns) -> TaskReconciler {
        var planner = self
        planner.dryRuns = dryRuns
        return planner
    }

    /// Reads the agent and all targets of the task.
    ///
    /// - Parameter estimate: for a preview whose user may not try the changes: the targets as the user worked them out.
    func planning(of task: AgentTask, requestedBy provenance: Provenance, estimate: ChangeRequest? = nil) async throws
        -> TaskPlanning
    {
        let ordered: [TaskChange]
        switch ChangeOrder.order(task.spec.allChanges) {
        case .failure(let invalid): return .denied(invalid)
        case .success(let changes): ordered = changes
        }
        let agent = try await agent(of: task, requestedBy: provenance)
        var targets: [PlannedTarget] = []
        for var change in estimate?.changes ?? [] {
            change.state.neighbors.areOfPreview = true
            targets.append(
                .indirect(
                    try await self.targets(of: task).withSurroundings(change, under: context.cluster.policySetNow)))
        }
        for change in agent.isDenied || estimate != nil ? [] : ordered {
            targets += try await plan(change, of: task, by: agent, requestedBy: provenance)
        }
        if let grant = task.spec.grant, !agent.isDenied {
            targets.append(.indirect(grant.change(for: task.spec.agent)))
        }
        for write in agent.isDenied ? [] : task.spec.writes {
            targets += try await ServerProtection(task: task, context: context, admission: admission)
                .checked(try await self.targets(of: task).planning { try $0.plan(write) }, requestedBy: provenance)
        }
        var problems: [String] = []
        if !agent.isDenied {
            problems += await checks?.problems(of: task.spec, at: context.now()) ?? []
            problems += try await unreadableChecks(of: task, requestedBy: provenance)
            problems += try await sandboxProblems(of: task)
        }
        let planning = context.cluster.planner(in: task.metadata.namespace).plan(
            task, by: .init(provenance), agent: agent, targets: targets, problems: problems)
        guard case .request(let planned, let admitted) = planning else { return planning }
        var request = try await context.withProviderFacts(withEarlierLeases(planned), after: task.status.plan)
        request.changes = try await self.targets(of: task).workloads
            .withPlannedNeighbors(of: request, under: context.cluster.policySetNow)
        request.grantChoice = .anyGrant
        // A preview has only the permissions of its user.
        if marksTargets { request = try await admission.confirmingEnds(of: request) }
        guard let estimate else { return try await withWorkloads(.request(request, admitted)) }
        request.unavailable += estimate.unavailable.filter { !request.unavailable.contains($0) }
        return .request(request, admitted)
    }

    /// Adds since when the agent has leased each pool continuously, so that `maxLease` also limits renewals.
    private func withEarlierLeases(_ request: ChangeRequest) -> ChangeRequest {
        guard request.lease != nil, let agent = request.agent?.name else { return request }
        var request = request
        for (index, change) in request.changes.enumerated() where change.kind == .gpuNodePool {
            let pool = context.cluster.pools.store[ObjectKey(namespace: request.namespace, name: change.target)]?.value
            request.changes[index].leasedSince = pool?.status.leasedSince(
                by: agent, task: request.uid, at: context.now())
        }
        return request
    }

    private func agent(of task: AgentTask, requestedBy provenance: Provenance) async throws -> AgentEligibility {
        let key = context.cluster.agentKey(of: task)
        guard ObjectName.isPossible(key.name) else {
            return .denied("spec.agent: " + ObjectName.problem(with: key.name))
        }
        // Users often apply the agent and the task together, so the cache may not have the agent yet. Check the API
        // server, because a denial would last until the task is edited.
        if context.cluster.agents.store[key] == nil,
            try await context.client.get(ResourceReference(kind: AgentConfig.kind, key: key)) != nil
        {
            return .waiting("AgentConfig \(key.name) was created a moment ago")
        }
        let agent = admission.agent(of: task, requestedBy: provenance)
        guard case .denied(let message) = agent else { return agent }
        return .denied(
            await approvals.message(
                message, ofMissing: task.spec.agent, AgentConfig.kind, in: task.metadata.namespace, to: provenance))
    }

    private func plan(
        _ change: TaskChange, of task: AgentTask, by agent: AgentEligibility, requestedBy provenance: Provenance
    ) async throws -> [PlannedTarget] {
        let isOfOtherKind = TargetPlanner.isOfOtherKind(change)
        if isOfOtherKind, let other = admission.lock.assumed.task(changing: change.target, besides: task) {
            return [
                .waiting(
                    "AgentTask \(other.name) is changing \(change.target.title); this task is waiting for it to finish")
            ]
        }
        let asking = context.cluster.planner(in: task.metadata.namespace).request(
            for: .task(task), by: .init(provenance, as: agent), changes: [])
        let planned = try await targets(of: task).planning { try $0.plan(change, for: asking) }
        if isOfOtherKind {
            return try await ServerProtection(task: task, context: context, admission: admission).checked(
                planned, requestedBy: provenance)
        }
        guard case .refused(.targetUnavailable(let message))? = planned.first,
            let kind = change.target.kind.resourceKind
        else { return planned }
        let explained = await approvals.message(
            message, ofMissing: change.target.name, kind, in: task.metadata.namespace, to: provenance)
        return [.denied(explained)]
    }
}
