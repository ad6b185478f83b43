import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// The only way in which tasks, rollbacks, sandboxes and schedules change the cluster. Their reconcilers have no client
/// that can write. See `docs/contributing/decisions/0005`.
struct WriteGate: Sendable {
    let context: ControllerContext
    let admission: AdmissionService
    /// Nil unless this reconcile has admitted the task.
    var fresh: FreshAdmission?
    /// Nil for a caller that rolls nothing back.
    var ledgers: Ledgers?

    /// Private, so that no other code can get the client in the name of the gate.
    private struct Key: ObjectOwner {}

    /// Finds out what the API server would store, asks the gate about that, and writes it.
    func perform(_ write: GatedWrite, for task: AgentTask, at now: Timestamp) async throws -> WriteResult {
        guard case .job = write else { return try await checkAndSend(write, for: task, at: now) }
        // Two runs of one CronJob must see each other.
        return try await context.jobTurns.lock(of: task.key.namespace).withLock {
            try await checkAndSend(write, for: task, at: now)
        }
    }

    private func checkAndSend(_ write: GatedWrite, for task: AgentTask, at now: Timestamp) async throws -> WriteResult {
        let agent = admission.agent(of: task)
        let fresh = fresh.flatMap { $0.covers(write, at: context.now()) ? $0 : nil }
        let access = TargetAccess(task: task.key, context: context, marksTargets: true, dryRuns: fresh?.dryRuns)
        let preparation = WritePreparation(task: task, access: access)
        func objection(to changes: [TargetChange], for purpose: WritePurpose) -> WriteResult? {
            switch admission.objection(
                to: admission.request(of: task, for: changes), for: purpose, agent: agent, at: now)
            {
            case .held(let message)?: .held(message)
            case .refused(let message)?: .refused(message)
            case nil: nil
            }
        }
        // Check for a halt first: that needs no dry run, and a dry run that differs from the plan would discard the
        // approvals.
        if let halt = objection(to: preparation.targets(of: write), for: .upkeep) { return halt }
        let prepared: PreparedWrite
        switch try await preparation.prepare(write) {
        case .ready(let ready): prepared = ready
        case .impossible(let result): return result
        }
        let confirmedAt = fresh?.at ?? context.now()
        if fresh == nil { try await confirm(task, for: prepared.purpose) }
        var changes: [TargetChange] = prepared.changes
        // Limits need to know whether a Job is the run of a CronJob.
        if case .job = write { changes = try await withNeighbors(changes, of: task).changes }
        if let objection = objection(to: changes, for: prepared.purpose) { return objection }
        if fresh == nil, case .change(let change, _, _) = write, !change.target.kind.isOwn,
            let result = try await newHarm(of: prepared.changes, for: task, at: now)
        {
            return result
        }
        if case .job = write, let result = try await obstacle(toRunning: changes, of: task, at: now) {
            return result
        }
        if case .rollback = prepared.purpose, let result = try await lossOfRollback(prepared.changes, of: task, at: now)
        {
            return result
        }
        if fresh == nil, case .change = prepared.purpose,
            let result = newGrant(
                leftBy: admission.request(of: task, for: prepared.changes), of: task, at: now)
        {
            return result
        }
        if case .change(let change, _, _) = write,
            task.status.plan?.changes.contains(where: { $0.name == change.name && $0.lease != nil }) == true,
            let kept = prepared.changes.first(where: { $0.state.annotations[InterlockKey.keep] != nil })
        {
            return .refused("a person now keeps \(kept.kind.name) \(kept.target), so the change would have no end")
        }
        if case .change = write, context.cluster.workloadLeases.areUnwritten(prepared.changes, by: task.key) {
            try await ledgers?.updateWorkloads { $0.leases.noteWrite(of: prepared.changes, by: task.key) }
        }
        if case .restore = write, let result = try await recordLeases(of: prepared, for: task, by: agent, at: now) {
            return result
        }
        // Last, so that as little time as possible passes before the deletion.
        if let result = try await obstacle(toDeleting: write, for: task) { return result }
        let isGuarded = [GPUNodePool.kind, AgentConfig.kind].contains(prepared.reference.kind)
        // Record this before the write, because its watch event can arrive before its response.
        if isGuarded, case .change = write { context.confirmedTasks.record(task, confirmedAt: confirmedAt) }
        do {
            let stored = try await send(prepared, as: TaskFieldManager.name(of: task.key))
            if isGuarded {
                context.writes.record(stored?[path: "metadata", "resourceVersion"]?.stringValue, of: prepared.reference)
            }
            if write.appliesFields, case .apply = prepared.verb, let stored {
                let before: JSONValue? = if case .change(_, _, let live) = write { live?.managedFields } else { nil }
                await FieldManagerCleanup(context: context, client: context.client(of: Key()))
                    .clean(stored, at: prepared.reference, writtenBy: task.key, before: before)
            }
            return prepared.result(stored)
        } catch let status as Status {
            return try prepared.failure(status)
        }
    }

    /// Confirms the task and the policies with the API server. The caches may be stale, and nothing may be written
    /// after a new halt, or for a task that was edited, suspended or deleted.
    private func confirm(_ task: AgentTask, for purpose: WritePurpose) async throws {
        guard try await admission.knowsAllPolicies() else { throw ControllerError.outdatedPolicies }
        guard purpose != .upkeep else { return }
        let current = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: task.key))
        guard current?[path: "metadata", "resourceVersion"]?.stringValue == task.metadata.resourceVersion else {
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
    }

    /// Judges a step by the pods that run now. A loss or a higher total needs a new plan, while room for a rollout can come back.
    private func newHarm(of changes: [TargetChange], for task: AgentTask, at now: Timestamp) async throws
        -> WriteResult?
    {
        guard let plan = task.status.plan else { return nil }
        return judge(try await withNeighbors(changes, of: task), at: now) { request, snapshot throws(NotReady) in
            let input: GateInput = try snapshot.evaluate(step: request, of: plan)
            if let cause = input.harm(beyond: plan, admittedAt: task.status.admission?.at) { return .differs(cause) }
            if let message = input.lackOfRoom(for: task.status) { return .held(message) }
            return task.status.verdict.flatMap(input.unseenPreemption).map(WriteResult.held)
        }
    }

    /// A task can reach the run of a CronJob after another run has started, or after it was suspended or changed. That needs a person.
    private func obstacle(toRunning changes: [TargetChange], of task: AgentTask, at now: Timestamp) async throws
        -> WriteResult?
    {
        guard let plan = task.status.plan, let verdict = task.status.verdict else { return nil }
        let request: ChangeRequest = try await withNeighbors(changes, of: task)
        let mayBeRepair: Bool = verdict.decision == .allow && context.cluster.policySetNow.allowsRunsOfCronJobs
        guard mayBeRepair || request.changes.contains(where: \.isBesideCronJobs) else { return nil }
        return judge(request, at: now) { request, snapshot throws(NotReady) in
            let input: GateInput = try snapshot.evaluate(step: request, of: plan)
            let loss: String? = input.loss(beyond: plan, admittedAt: task.status.admission?.at)
            let cause: String? = loss ?? (mayBeRepair ? input.newRequirement(ofRunSince: verdict) : nil)
            if let cause { return .differs(cause) }
            return input.runsCronJob ? input.lackOfRoom(for: task.status).map(WriteResult.held) : nil
        }
    }

    private func lossOfRollback(_ changes: [TargetChange], of task: AgentTask, at now: Timestamp) async throws
        -> WriteResult?
    {
        guard let plan = task.status.plan, changes.contains(where: { !$0.kind.isOwn }) else { return nil }
        let kept: [String] = (task.status.rollback?.steps ?? []).filter { $0.phase == .failed }.map(\.name)
        return judge(try await withNeighbors(changes, of: task), at: now) { request, snapshot in
            request.lossOfRollback(beyond: plan, since: task.status.admission?.at, keeping: kept, in: snapshot)
                .map(WriteResult.refused)
        }
    }

    /// Checks a request together with what other requests do to pods, and lets them know about it if it passes. Holds the write while
    /// the view of the cluster is incomplete.
    private func judge(
        _ asked: ChangeRequest, at now: Timestamp, by check: (ChangeRequest, Snapshot) throws(NotReady) -> WriteResult?
    ) -> WriteResult? {
        let request: ChangeRequest = context.recentTransitions.reserve(
            asked, under: context.cluster.policySetNow, at: now)
        let result: WriteResult?
        do throws(NotReady) {
            result = try check(request, try admission.lock.assumed.snapshot(for: request.uid, at: now))
        } catch {
            result = .held(error.description)
        }
        context.recentTransitions.settle(request, hasPassed: result == nil)
        return result
    }

    private func withNeighbors(_ changes: [TargetChange], of task: AgentTask) async throws -> ChangeRequest {
        let (policies, reader) = (context.cluster.policySetNow, WorkloadReader(context, in: task.key.namespace))
        var request: ChangeRequest = admission.request(of: task, for: changes)
        request.agent = admission.agent(of: task).known
        for index in request.changes.indices {
            request.changes[index] = try await reader.withNeighbors(request.changes[index], under: policies)
        }
        return request
    }

    /// Nil unless a grant that began after the admission keeps the step from going on.
    func newGrant(leftBy step: ChangeRequest, of task: AgentTask, at now: Timestamp) -> WriteResult? {
        do throws(NotReady) {
            return try admission.newGrant(leftBy: step, of: task, at: now).map(WriteResult.differs)
        } catch {
            return .held(error.description)
        }
    }

    /// Takes the room that a restored workload needs in its grant. Otherwise its lease would also take it for a person's change.
    private func recordLeases(
        of write: PreparedWrite, for task: AgentTask, by agent: AgentEligibility, at now: Timestamp
    )
        async throws -> WriteResult?
    {
        let isLeased: Bool = context.cluster.workloadLeases.contains { lease in
            write.changes.contains { lease.mayGrow(by: $0, in: task.key.namespace) }
        }
        guard isLeased else { return nil }
        guard let ledgers else { return .held("the write needs room in a lease, which only its task can take") }
        var change: ChangeRequest = admission.request(of: task, for: write.changes)
        // A rollback does not renew the task's lease.
        change.lease = nil
        for index in change.changes.indices { change.changes[index].state.isWrittenAtOnce = true }
        let request = AdmissionRequest(.write, of: task, change: change, basis: .admittedTask(write.purpose, agent))
        guard
            case .failure(let stop) = try await AdmissionPipeline(admission: admission, ledgers: ledgers).hold(
                request, at: now)
        else { return nil }
        return .held(stop.message)
    }

    /// Checks again what made a deletion safe, where the preconditions of the request cannot cover it.
    private func obstacle(toDeleting write: GatedWrite, for task: AgentTask) async throws -> WriteResult? {
        let deleted: (target: ChangeTarget, labels: [String: String])
        switch write {
        case .change(let change, _, let live):
            guard change.operation == .delete, let labels = live?.metadata.labels else { return nil }
            deleted = (change.target, labels)
        case .remove(let admitted, let live): deleted = (admitted.target, live.metadata.labels)
        case .end:
            // An edit starts the task again, and its new session can keep the sandbox and the Jobs.
            let own = ResourceReference(kind: AgentTask.kind, key: task.key)
            guard let current = try await context.client.get(own) else { return nil }
            let metadata = try ObjectMeta(json: current["metadata"] ?? [:])
            let isEdited: Bool = metadata.uid == task.metadata.uid && metadata.generation != task.metadata.generation
            return isEdited ? WriteResult.outdated : nil
        case .job, .sandbox, .restore, .owners, .rollbackKey, .createTask, .deleteTask: return nil
        }
        let protection = ServerProtection(task: task, context: context, admission: admission)
        guard let message = try await protection.refusal(ofDeleting: deleted.target, labels: deleted.labels) else {
            return nil
        }
        return .refused(message)
    }

    /// Returns the stored object; nil after a deletion.
    private func send(_ write: PreparedWrite, as manager: String) async throws -> JSONValue? {
        let client = context.client(of: Key())
        let reference = write.reference
        switch write.verb {
        case .apply(let manifest, let isForced):
            return try await client.apply(reference, manifest, as: manager, mode: ApplyMode(isForced: isForced))
        case .merge(let patch): return try await client.merge(reference, patch, into: .object)
        case .create(let manifest):
            return try await client.create(reference.kind, in: reference.key.namespace, manifest)
        case .delete(let uid, let version):
            try await client.delete(reference, uid: uid, resourceVersion: version)
            return nil
        }
    }
}
