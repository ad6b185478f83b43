import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Creates the tasks of a ScheduledTask, and deletes old ones.
struct ScheduledTaskReconciler: Reconciler {
    let context: ControllerContext
    let approvals: ApprovalVerifier
    let admission: AdmissionService
    let gate: WriteGate
    let schedules: Informer<ScheduledTask>?

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard let cached = schedules?.store[key] else { return .done }
        guard context.role.contains(.carryingOut) else { return .waitForChange }
        switch cached.content {
        case .failure(let failure):
            try await context.reportUndecodable(ScheduledTask.kind, key: key, failure: failure)
            return .waitForChange
        case .success(let schedule):
            do {
                return schedule.metadata.isBeingDeleted ? .done : try await advance(schedule)
            } catch let error as ControllerError where error == .outdatedPolicies {
                return .outdatedPolicies
            }
        }
    }

    private func advance(_ object: ScheduledTask) async throws -> Outcome {
        let now = context.now()
        let schedule: TaskSchedule
        do throws(CronProblem) {
            schedule = try TaskSchedule(object.spec.schedule, timeZone: object.spec.timeZone)
        } catch {
            return try await report(
                "spec.schedule: \(error)", reason: ConditionReason.invalid, on: object, earlier: object.status, now: now
            )
        }
        let runs = try await runs(of: object, at: now)
        var status = object.status
        status.active = runs.filter { !$0.hasEnded }.map(\.name).sorted()
        // The last successful task may be deleted already.
        status.lastSuccessfulTime =
            (runs.filter { $0.phase == .succeeded }.map(\.ended) + [status.lastSuccessfulTime]).compactMap(\.self).max()
        status.nextScheduleTime = object.spec.suspend ? nil : schedule.next(after: now)
        let provenance = Provenance(
            approvals.trust(), of: object.metadata, earlier: status.earlierProof, subject: .editor)
        status.proof = provenance.proof
        let created = object.metadata.creationTimestamp.flatMap(Timestamp.init(parsing:)) ?? now
        let last = status.lastScheduleTime ?? created
        var message =
            object.spec.suspend
            ? "suspended" : "the next task is due at \(status.nextScheduleTime?.description ?? "no time")"
        switch ScheduleMachine.action(object.spec, schedule, last: last, runs: runs, now: now) {
        case .rest: break
        case .wait(let name): message = "a task is due and is waiting for \(name) to finish"
        case .replace(let names):
            for run in runs where names.contains(run.name) {
                switch try await delete(run, of: object, at: now) {
                case .written, .outdated: continue
                case .held(let reason), .refused(let reason), .differs(let reason):
                    return try await report(
                        "AgentTask \(run.name) could not be replaced: \(reason)", reason: ConditionReason.refused,
                        on: object,
                        earlier: status,
                        now: now)
                }
            }
            return .requeue
        case .create(let time):
            if let reason = Self.unprovenReason(provenance) {
                return try await report(
                    reason, reason: ConditionReason.unknownRequester, on: object, earlier: status, now: now)
            }
            let name = ScheduleMachine.name(of: object.metadata.name, at: time)
            switch try await create(object, at: time, askedBy: provenance, now: now) {
            case .written: break
            case .outdated:
                // Its own task was created before the controller stopped.
                guard let owners = try await owners(ofTask: name, of: object) else { return .requeue }
                guard owners.contains(object.metadata.uid) else {
                    return try await report(
                        "no task could be created: AgentTask \(name) exists and does not belong to this schedule; delete it",
                        reason: ConditionReason.refused, on: object, earlier: status, now: now)
                }
            case .held(let answer), .refused(let answer), .differs(let answer):
                // Such as a halt, or a template that the API server does not accept.
                return try await report(
                    "no task could be created: \(answer)", reason: ConditionReason.refused, on: object, earlier: status,
                    now: now)
            }
            status.lastScheduleTime = time
            if !status.active.contains(name) { status.active.append(name) }
            context.record(
                object, reason: EventReason.taskCreated, action: "Schedule", note: "created AgentTask \(name)")
        }
        let outdated = Set(ScheduleMachine.outdated(runs, object.spec))
        for run in runs where outdated.contains(run.name) { _ = try await delete(run, of: object, at: now) }
        let state = obstacle(of: object, askedBy: provenance, at: now) ?? (ConditionReason.scheduled, message)
        return try await report(state.message, reason: state.reason, on: object, earlier: status, now: now)
    }

    /// Why the schedule's tasks would currently be denied, so that users find out before the next run is due.
    private func obstacle(of object: ScheduledTask, askedBy provenance: Provenance, at now: Timestamp) -> (
        reason: String, message: String
    )? {
        guard !object.spec.suspend else { return nil }
        let unproven = Self.unprovenReason(provenance)
        // Trust the unverified editor for this report only, so that one problem does not hide the next.
        var named = provenance
        if let editor = object.metadata.annotations[InterlockKey.changedBy] { named.assumeRequester(ifUnknown: editor) }
        let denials = named.requester == nil ? [] : denials(of: object, askedBy: named, at: now)
        let messages = [
            denials.isEmpty ? nil : "its tasks will be denied: \(denials.joined(separator: "; "))", unproven,
        ]
        guard !denials.isEmpty || unproven != nil else { return nil }
        return (
            unproven == nil ? ConditionReason.denied : ConditionReason.unknownRequester,
            ReadyState.clipped(messages.compactMap(\.self).joined(separator: "; besides, "))
        )
    }

    private func denials(of object: ScheduledTask, askedBy provenance: Provenance, at now: Timestamp) -> [String] {
        guard let rules = context.cluster.currentRules(at: now) else { return [] }
        var task = task(named: object.metadata.name, of: object)
        task.metadata.labels = object.spec.taskTemplate.metadata.labels
        let namespace = object.metadata.namespace
        let prospect = ScheduleProspect(
            task: task, provenance: provenance,
            agent: admission.agent(of: task, requestedBy: provenance),
            namespaceLabels: context.cluster.labels(ofNamespace: namespace),
            pools: task.spec.changes.compactMap {
                context.cluster.pools.store[ObjectKey(namespace: namespace, name: $0.target.name)]?.value
            })
        return prospect.denials(in: rules)
    }

    /// Who is responsible for the tasks has to be as certain as for tasks that people create.
    private static func unprovenReason(_ provenance: Provenance) -> String? {
        if provenance.requester != nil { return nil }
        if case .none(let reason) = provenance.trust { return reason }
        return provenance.unknownRequesterReason
            ?? "Interlock cannot verify who last changed this schedule; change it again"
    }

    private func report(
        _ message: String, reason: String, on object: ScheduledTask, earlier: ScheduledTaskStatus, now: Timestamp
    ) async throws -> Outcome {
        var status = earlier
        let isGood = reason == ConditionReason.scheduled
        status.observedGeneration = object.metadata.generation
        status.message = message
        ReadyState(progress: isGood ? .ready : .stalled, reason: reason, message: message)
            .set(in: &status.conditions, generation: object.metadata.generation, at: now)
        guard try await context.write(status, of: object) != .outdated else { return .requeue }
        if !isGood, object.status.conditions[ConditionType.ready]?.reason != reason {
            context.record(object, reason: reason, action: "Schedule", note: message, isWarning: true)
        }
        let next = status.nextScheduleTime.map { max($0 - now, .seconds(1)) }
        return .after(min(next ?? .seconds(3_600), .seconds(isGood ? 3_600 : 60)))
    }
}

extension ScheduledTaskReconciler {
    private func runs(of schedule: ScheduledTask, at now: Timestamp) async throws -> [ScheduleMachine.Run] {
        let value = TaskIndex.scheduleValue(schedule.metadata.uid)
        var runs: [ScheduleMachine.Run] = []
        for task in context.cluster.tasks.store.objects(index: TaskIndex.schedule, value: value) {
            let created = task.document.string(at: "metadata", "creationTimestamp")
            let ended = task.document.string(at: "status", "session", "lastProgressAt")
            runs.append(
                ScheduleMachine.Run(
                    name: task.key.name, phase: task.phase, hasEnded: task.hasEnded,
                    created: created.flatMap(Timestamp.init(parsing:)) ?? Timestamp(seconds: 0),
                    ended: ended.flatMap(Timestamp.init(parsing:)), isAtWork: try await isAtWork(task, at: now),
                    uid: task.uid, resourceVersion: task.resourceVersion))
        }
        return runs
    }

    private func isAtWork(_ cached: CachedObject<AgentTask>, at now: Timestamp) async throws -> Bool {
        // A task that cannot be read may have a lease.
        guard cached.phase?.isInProgress != true, let task = cached.value else { return true }
        if let lease = task.status.lease, lease.endedAt == nil, lease.term?.hasEnded(at: now) == false { return true }
        return try await task.hasRunningJob(by: context.client)
    }

    /// The UIDs of a task's owners, from the API server; nil if there is no such task.
    private func owners(ofTask name: String, of schedule: ScheduledTask) async throws -> [String]? {
        let key = ObjectKey(namespace: schedule.metadata.namespace, name: name)
        return try await context.client.get(ResourceReference(kind: AgentTask.kind, key: key)).map { task in
            task.owners.map(\.uid)
        }
    }

    private func create(_ schedule: ScheduledTask, at time: Timestamp, askedBy provenance: Provenance, now: Timestamp)
        async throws -> WriteResult
    {
        let name = ScheduleMachine.name(of: schedule.metadata.name, at: time)
        let template = schedule.spec.taskTemplate
        var annotations = template.metadata.annotations.filter { !$0.key.contains(InterlockGroup.name) }
        annotations[InterlockKey.requestedBy] = provenance.requester
        annotations[InterlockKey.requestedByGroups] = (provenance.requesterGroups ?? []).joined(separator: "\n")
        var metadata: JSONObject = [
            "name": .string(name), "namespace": .string(schedule.metadata.namespace), "annotations": annotations.json,
            "ownerReferences": [
                OwnerReference(
                    to: schedule.metadata, of: ScheduledTask.kind, isController: true, blocksOwnerDeletion: false
                ).json
            ],
        ]
        if !template.metadata.labels.isEmpty { metadata["labels"] = template.metadata.labels.json }
        let manifest: JSONValue = [
            "apiVersion": .string(AgentTask.kind.apiVersion), "kind": .string(AgentTask.kind.kind),
            "metadata": .object(metadata), "spec": template.spec.json,
        ]
        return try await gate.perform(.createTask(manifest: manifest), for: task(named: name, of: schedule), at: now)
    }

    /// The result is `outdated` if the task has changed, because it may have been admitted. That reconciles the schedule again.
    private func delete(_ run: ScheduleMachine.Run, of schedule: ScheduledTask, at now: Timestamp) async throws
        -> WriteResult
    {
        try await gate.perform(
            .deleteTask(uid: run.uid, resourceVersion: run.resourceVersion), for: task(named: run.name, of: schedule),
            at: now)
    }

    /// A task of the schedule, with its name and spec.
    private func task(named name: String, of schedule: ScheduledTask) -> AgentTask {
        var metadata = ObjectMeta(name: name)
        metadata.namespace = schedule.metadata.namespace
        return AgentTask(metadata: metadata, spec: schedule.spec.taskTemplate.spec)
    }
}

extension ScheduledTaskStatus {
    fileprivate var earlierProof: ApprovalStatus? {
        proof.map { proof in
            var status = ApprovalStatus()
            status.proof = proof
            return status
        }
    }
}
