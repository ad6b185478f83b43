import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging
import Synchronization

/// Answers the checks of workloads with what became of their tasks.
struct WorkloadReconciler: Reconciler {
    let client: APIClient
    let kinds: KueueKinds
    let caches: KueueCaches
    let now: @Sendable () -> Timestamp
    let logger: Logger
    let memory: Memory = Memory()

    final class Memory: Sendable {
        let demand: Mutex<[ObjectKey: RecentDemand]> = Mutex([:])
    }

    /// What to do for one check of a workload.
    private struct Step {
        let request: WorkloadTask
        let task: AgentTask?
        let action: WorkloadAction
        var gpus: Int = 0
    }

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        do {
            return try await advance(key)
        } catch let error as APIError {
            // Kueue wrote the workload meanwhile, and the cache will show it.
            guard error.isConflict else { throw error }
            return .after(.milliseconds(200))
        }
    }

    private func advance(_ key: ObjectKey) async throws -> Outcome {
        var claims = ClaimReader(client)
        guard let workload = caches.workloads.store[key]?.value else { return try await release(key, &claims) }
        var steps: [Step] = []
        for check in caches.activeChecks {
            steps.append(try await step(for: WorkloadTask(workload: workload, check: check), &claims))
        }
        // One check must not activate a workload that waits for the task of another.
        let isAwaited = steps.contains { $0.task != nil && $0.action != .activate }
        var next: Duration?
        for step in steps where !(isAwaited && step.action == .activate) {
            try await perform(step)
            let wait: Duration? = if case .rest(let wait) = step.action { wait } else { .seconds(10) }
            next = [next, wait].compactMap(\.self).min()
        }
        return next.map { .after($0) } ?? .waitForChange
    }

    /// Deletes the tasks of a workload that no longer exists.
    private func release(_ workload: ObjectKey, _ claims: inout ClaimReader) async throws -> Outcome {
        var outcome = Outcome.done
        for cached in caches.tasks.store.objects where WorkloadTask.workload(of: cached) == workload {
            if let task = cached.value, let name = task.spec.changes.first?.target.name,
                let pool = caches.pool(ObjectKey(namespace: task.key.namespace, name: name)),
                case .rest(let wait?) = WorkloadAction.handOver(
                    task, from: pool, try await users(of: pool, &claims).use)
            {
                outcome = .after(wait)
                continue
            }
            try await delete(cached.key, uid: cached.uid)
        }
        return outcome
    }

    private func step(for request: WorkloadTask, _ claims: inout ClaimReader) async throws -> Step {
        let check = request.check
        var workload = request.workload
        let task = caches.task(request.key)
        let state = workload.checks[check.name]?.state
        let isCounted = state != nil && workload.hasQuota && !workload.isOver
        if isCounted { workload.pods = try await claims.pods(of: workload) }
        guard let key = check.poolKey(for: workload.key) else {
            var situation = BudgetSituation(workload: workload, check: check, task: task, now: now())
            if isCounted, state == .pending, workload.pods.mayHaveGPUs(caches.devices) {
                situation.start = try await JobStart.read(of: workload, kinds, with: client)
            }
            return Step(request: request, task: task, action: situation.action)
        }
        var situation = WorkloadSituation(
            workload: workload, check: check, task: task, pool: caches.pool(key), others: [],
            devices: isCounted ? caches.devices : .none, now: now())
        if isCounted || task != nil, let pool = situation.pool {
            let (holders, use) = try await users(of: pool, &claims)
            situation.others = holders.filter { $0.hasNodes && $0.workload.key != workload.key }.flatMap(
                \.workload.pods)
            situation.use = use
        }
        return Step(request: request, task: task, action: situation.action, gpus: situation.gpus)
    }

    private func users(of pool: GPUNodePool, _ claims: inout ClaimReader) async throws
        -> (holders: [PoolUse.Holder], use: PoolUse)
    {
        // A successor first waits and then has quota, so reading in this order cannot miss it.
        let mayHaveSuccessors = caches.hasWaitingWorkloads
        var holders = caches.holders(of: pool.key)
        for index in holders.indices {
            holders[index].workload.pods = try await claims.pods(of: holders[index].workload)
        }
        var use = PoolUse(holders, of: pool, caches.devices)
        memory.demand.withLock {
            use.consider(&$0[pool.key, default: RecentDemand()], hasWaitingWorkloads: mayHaveSuccessors, at: now())
        }
        return (holders, use)
    }

    private func perform(_ step: Step) async throws {
        let (tasks, task) = (step.request, step.task)
        let key = tasks.key
        switch step.action {
        case .rest: return
        case .ask(let nodes):
            guard try await create(tasks.json(nodes: nodes, gpus: step.gpus), for: tasks) else { return }
            logger.info("requesting nodes", metadata: ["workload": "\(tasks.workload.key)", "nodes": "\(nodes)"])
        case .askToStart(let write):
            guard try await create(tasks.json(start: write), for: tasks) else { return }
            logger.info("requesting the start", metadata: ["workload": "\(tasks.workload.key)"])
        case .askAgain:
            let attempt = (task?.metadata.generation ?? 0) + 1
            try await edit(key, task: task, spec: ["justification": tasks.justification(attempt: attempt)])
        case .change(let nodes): try await edit(key, task: task, spec: ["changes": [tasks.change(nodes: nodes)]])
        case .renew:
            guard let task else { return }
            try await edit(key, task: task, spec: ["lease": .string(tasks.renewedLength(of: task).description)])
        case .release: try await delete(key, uid: task?.metadata.uid)
        case .deactivate(let reason):
            try await setActive(false, waitingFor: .string(reason.shortened), tasks.workload)
        case .activate: try await setActive(true, waitingFor: .null, tasks.workload)
        case .restart:
            try await delete(key, uid: task?.metadata.uid)
            try await setActive(true, waitingFor: .null, tasks.workload)
        case .answer(let state, let message, let wait):
            try await answer(tasks, state: state, message: message, wait: wait)
        }
    }

    /// Returns whether this call has created the task.
    private func create(_ manifest: JSONValue, for tasks: WorkloadTask) async throws -> Bool {
        do throws(APIError) {
            let user = try await client.authenticatedUser()
            let stamped = Stamps(user: user.name, groups: user.groups).stamped(new: manifest)
            _ = try await client.create(AgentTask.kind, namespace: tasks.key.namespace, object: stamped)
            return true
        } catch {
            // The cache may be older than an earlier attempt.
            if error.isAlreadyExists { return false }
            // During a halt, the API server refuses new tasks. The workload shows why it waits.
            guard error.isForbidden else { throw error }
            let message = "AgentTask \(tasks.key) cannot be created: \(error)".shortened
            if tasks.workload.checks[tasks.check.name]?.message != message {
                try await answer(tasks, state: .pending, message: message, wait: nil)
            }
            return false
        }
    }

    private func setActive(
        _ isActive: Bool, waitingFor reason: JSONValue, _ workload: QueuedWorkload
    ) async throws {
        _ = try await client.mergePatch(
            kinds.workload, namespace: workload.key.namespace, name: workload.key.name,
            patch: [
                "metadata": [
                    "uid": .string(workload.uid), "resourceVersion": .string(workload.resourceVersion),
                    "annotations": .object([QueuedWorkload.waitsFor: reason]),
                ],
                "spec": ["active": .bool(isActive)],
            ])
        logger.info(
            isActive ? "reactivated the workload" : "deactivated the workload to release its quota",
            metadata: [
                "workload": "\(workload.key)",
                "reason": "\(reason.stringValue ?? "it is no longer waiting for a decision")",
            ])
    }

    private func edit(_ key: ObjectKey, task: AgentTask?, spec: JSONValue) async throws {
        let version = task?.metadata.resourceVersion ?? ""
        _ = try await client.mergePatch(
            AgentTask.kind, namespace: key.namespace, name: key.name,
            patch: ["metadata": ["resourceVersion": .string(version)], "spec": spec])
    }

    private func delete(_ key: ObjectKey, uid: String?) async throws {
        do throws(APIError) {
            try await client.delete(
                AgentTask.kind, namespace: key.namespace, name: key.name,
                preconditions: DeletePreconditions(uid: uid))
        } catch {
            guard error.isNotFound else { throw error }
        }
    }

    /// Writes only the entry of this check. The version guards against an eviction that the cache does not show yet, because an
    /// answer during an eviction can stop the workload for good.
    private func answer(
        _ tasks: WorkloadTask, state: QueuedWorkload.CheckState, message: String, wait: Duration?
    ) async throws {
        let key = tasks.workload.key
        let before = tasks.workload.checks[tasks.check.name]
        let changedAt = before?.state == state ? before?.changedAt : nil
        var entry: JSONObject = [
            "name": .string(tasks.check.name), "state": .string(state.rawValue),
            "message": .string(message.shortened),
            "lastTransitionTime": .string(changedAt ?? "\(now().withoutFraction)"),
        ]
        if let wait { entry["requeueAfterSeconds"] = .integer(wait.components.seconds) }
        _ = try await client.apply(
            kinds.workload, namespace: key.namespace, name: key.name,
            object: [
                "metadata": [
                    "uid": .string(tasks.workload.uid), "resourceVersion": .string(tasks.workload.resourceVersion),
                ],
                "status": ["admissionChecks": [.object(entry)]],
            ], fieldManager: "interlock-kueue", force: true, subresource: "status")
        if before?.state != state {
            logger.info(
                "answered", metadata: ["workload": "\(key)", "state": "\(state.rawValue)", "message": "\(message)"])
        }
    }
}
