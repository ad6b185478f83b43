import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Logging

/// Answers the checks of workloads with what became of their tasks.
struct WorkloadReconciler: Reconciler {
    let client: APIClient
    let kinds: KueueKinds
    let caches: KueueCaches
    let now: @Sendable () -> Timestamp
    let logger: Logger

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
        let checks = caches.activeChecks
        guard var workload = caches.workloads.store[key]?.value else {
            for task in caches.tasks.store.objects where WorkloadTask.workload(of: task) == key {
                try await delete(task.key, uid: task.uid)
            }
            return .done
        }
        var next: Duration?
        var claims = ClaimReader(client)
        for check in checks {
            var others: [PodSet] = []
            let isCounted = workload.checks[check.name] != nil && workload.hasQuota && !workload.isOver
            if isCounted {
                workload.pods = try await claims.pods(of: workload)
                for other in caches.workloads(in: check, besides: workload) {
                    others += try await claims.pods(of: other)
                }
            }
            let tasks = WorkloadTask(workload: workload, check: check)
            let situation = WorkloadSituation(
                workload: workload, check: check, task: caches.task(tasks.key),
                pool: caches.pool(check.poolKey(for: key)), others: others, devices: isCounted ? caches.devices : .none,
                now: now())
            let action = situation.action
            try await perform(action, tasks: tasks, situation: situation)
            switch action {
            case .rest(let wait): next = [next, wait].compactMap(\.self).min()
            case .ask, .change, .renew, .release, .deactivate, .activate, .restart, .answer:
                next = min(next ?? .seconds(10), .seconds(10))
            }
        }
        return next.map { .after($0) } ?? .waitForChange
    }

    private func perform(_ action: WorkloadAction, tasks: WorkloadTask, situation: WorkloadSituation) async throws {
        let key = tasks.key
        let task = situation.task
        switch action {
        case .rest: return
        case .ask(let nodes):
            do throws(APIError) {
                let user = try await client.authenticatedUser()
                let manifest = Stamps(user: user.name, groups: user.groups).stamped(
                    new: tasks.json(nodes: nodes, gpus: situation.gpus))
                _ = try await client.create(AgentTask.kind, namespace: key.namespace, object: manifest)
            } catch {
                // The cache may be older than an earlier attempt.
                guard error.isAlreadyExists else { throw error }
            }
            logger.info("requesting nodes", metadata: ["workload": "\(tasks.workload.key)", "nodes": "\(nodes)"])
        case .change(let nodes): try await edit(key, task: task, spec: ["changes": [tasks.change(nodes: nodes)]])
        case .renew:
            guard let task else { return }
            try await edit(key, task: task, spec: ["lease": .string(tasks.renewedLength(of: task).description)])
        case .release: try await delete(key, uid: task?.metadata.uid)
        case .deactivate(let reason):
            try await setActive(false, waitingFor: .string(String(reason.prefix(1_024))), tasks.workload)
        case .activate: try await setActive(true, waitingFor: .null, tasks.workload)
        case .restart:
            try await delete(key, uid: task?.metadata.uid)
            try await setActive(true, waitingFor: .null, tasks.workload)
        case .answer(let state, let message, let wait):
            try await answer(tasks, state: state, message: message, wait: wait)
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
            "message": .string(String(message.prefix(1_024))),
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
