import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// What a rollback of these writes would do now. It needs no controller.
    package func rollback(of passed: PassedWrites) async throws -> [WriteRollback] {
        var steps: [WriteRollback] = WriteRollback.steps(of: passed)
        var kinds: [TargetKind: ResourceKind] = [:]
        let holders: [RecordedWrite.KeyHolder: JSONValue] = try await keyHolders(of: steps)
        for index in steps.indices {
            let write: RecordedWrite = steps[index].writes[0]
            if kinds[write.kind] == nil {
                kinds[write.kind] = try await APIClusterClient(client).resourceKind(
                    write.kind.name, apiVersion: write.apiVersion)
            }
            steps[index].kind = kinds[write.kind]
            try await plan(&steps[index], holders: holders)
        }
        var lists = ReadableLists(client: client)
        for namespace in steps.filter(\.changesObject).map(\.namespace).withoutRepetition {
            try await checkTraffic(in: namespace, after: &steps, &lists)
        }
        // Workloads first, because one that cannot be restored keeps needing its ConfigMaps.
        let usable: (Int) -> Bool = { [steps] in RollbackNeighbors.canBeUsed(steps[$0].writes[0].kind) }
        for index in steps.indices.filter({ !usable($0) }) + steps.indices.filter(usable) {
            steps[index] = try await withNeighbors(steps[index], among: steps, &lists)
        }
        return steps
    }

    /// A kind that the user may not list adds a note. An objection would keep a user with narrow roles from any rollback.
    private func checkTraffic(in namespace: String, after steps: inout [WriteRollback], _ lists: inout ReadableLists)
        async throws
    {
        var unread: [TargetKind] = []
        func fates(_ kinds: [TargetKind]) async throws -> [RollbackTraffic.Fate] {
            var objects: [JSONValue] = []
            for kind in kinds {
                if let found = try await lists.objects(of: kind, in: namespace) {
                    objects += found
                } else {
                    unread.append(kind)
                }
            }
            return objects.map { ($0, steps.result(for: $0)) }
        }
        let service = TargetKind(group: "", name: "Service")
        var routes: [ServiceRoute] = []
        // The API server also forbids the list of a kind that it does not have.
        let served: [String] = try await servedKinds(of: "\(ServiceRoute.gatewayGroup)/v1")
        for kind in ServiceRoute.kinds where kind.group != ServiceRoute.gatewayGroup || served.contains(kind.name) {
            routes += try await fates([kind]).compactMap(\.then).map { ServiceRoute($0, of: kind) }
        }
        let objections: [String: String] = RollbackTraffic(
            workloads: try await fates(WorkloadReading.kinds), services: try await fates([service]),
            routes: routes
        ).objections
        for index in steps.indices where steps[index].changesObject && steps[index].namespace == namespace {
            steps[index].obstacle = objections[steps[index].version.uid ?? ""]
            if (WorkloadReading.kinds + [service]).contains(steps[index].writes[0].kind) {
                steps[index].unreadKinds = unread
            }
        }
    }

    /// The step with what it means for other objects, and with the objection of the API server, if there is one.
    private func withNeighbors(
        _ planned: WriteRollback, among steps: [WriteRollback], _ lists: inout ReadableLists
    ) async throws -> WriteRollback {
        var step: WriteRollback = planned
        let write: RecordedWrite = step.writes[0]
        func list(_ kind: TargetKind) async throws -> [JSONValue]? {
            try await lists.objects(of: kind, in: planned.namespace)
        }
        let removesKeys: Bool = write.kind == .configMap && RollbackNeighbors.removesKeys(step.reversal)
        if removesKeys || (step.deletesObject && RollbackNeighbors.canBeUsed(write.kind)) {
            for kind in RollbackNeighbors.userKinds where step.obstacle == nil {
                guard let objects = try await list(kind) else {
                    step.obstacle = "you cannot list \(kind.usualPlural), so it is unknown whether one still needs it"
                    break
                }
                for object in objects.compactMap({ steps.result(for: $0) }) {
                    let user: String = "\(kind.name) \(PodView(object).name)"
                    if step.deletesObject, RollbackNeighbors.uses(write, object) {
                        step.obstacle = "\(user) needs it"
                    }
                    for path in RollbackNeighbors.keys(
                        removedBy: step.reversal, from: write.name, neededBy: object)
                    {
                        step.needed[path] = step.needed[path] ?? user
                    }
                }
            }
            if !step.needed.isEmpty { try await plan(&step, holders: try await keyHolders(of: [step])) }
        }
        for name in RollbackNeighbors.configMaps(restoredBy: step.reversal) {
            guard try await list(.configMap)?.contains(where: { PodView($0).name == name }) == false else { continue }
            step.obstacle = "it would need the ConfigMap \(name) again, which no longer exists; restore that first"
        }
        if let name = RollbackNeighbors.secrets(restoredBy: step.reversal).first(where: step.changedSecrets.contains) {
            step.obstacle = "it would need the earlier content of the Secret \(name), which cannot be restored"
        }
        guard step.changesObject else {
            if let live = step.live, step.remainders.isEmpty, let time = step.podValuesWrittenAt {
                step.stuckPods = (try await list(.pod) ?? []).map(PodView.init).filter {
                    RollbackNeighbors.isStuck($0, after: planned.writes)
                        && RollbackNeighbors.isBehind($0, live, of: write.kind, writtenAt: time)
                }
            }
            return step
        }
        if RollbackNeighbors.leavesPods(step.reversal, of: write.kind) {
            let pods: [PodView]? = try await list(.pod)?.map(PodView.init)
            step.stuckPods = (pods ?? []).filter { RollbackNeighbors.isStuck($0, after: step.writes) }
            step.hasUnknownPods = pods == nil
        }
        guard case .restore = step.action else { return step }
        // Only the mix with someone else's change can be invalid. Any other error shows when the step is written.
        do throws(APIError) { try await self.write(step, isDryRun: true) } catch {
            if let status = error.status, status.code == 422 {
                step.obstacle =
                    "the result would be invalid, so edit it yourself, or select fewer writes: \(status.message)"
            }
        }
        return step
    }

    /// Writes one step as the user. It fails if the step would no longer write what it showed.
    package func apply(_ shown: WriteRollback) async throws {
        var step: WriteRollback = shown
        // The status of a failing workload changes every few seconds, and with it the version.
        for _ in 0..<8 {
            do throws(APIError) { try await write(step, isDryRun: false) } catch {
                guard error.status?.code == 409 else { throw error }
                try await plan(&step, holders: try await keyHolders(of: [step]))
                guard step.action == shown.action else { break }
                continue
            }
            return try await replaceStuckPods(of: step)
        }
        throw ClientError(.conflict, "it was changed in the meantime; repeat the rollback to see its current diff")
    }

    private func replaceStuckPods(of step: WriteRollback) async throws {
        guard step.hasWork, !step.stuckPods.isEmpty, let kind = step.kind else { return }
        // Until its controller has seen the restored template, a workload would create the same pod again.
        if step.writes[0].kind != .configMap {
            _ = try await wait(for: kind, namespace: step.namespace, name: step.writes[0].name, limit: .seconds(10)) {
                $0?[path: "status", "observedGeneration"] == $0?[path: "metadata", "generation"]
            }
        }
        for shown in step.stuckPods {
            guard let pod = try await find(.pod, namespace: step.namespace, name: shown.name).map(PodView.init),
                pod.uid == shown.uid, RollbackNeighbors.isStuck(pod, after: step.writes)
            else { continue }
            do throws(APIError) {
                try await client.delete(
                    .pod, namespace: step.namespace, name: pod.name,
                    preconditions: DeletePreconditions(uid: pod.uid, resourceVersion: nil))
            } catch {
                if error.isNotFound || error.status?.code == 409 { continue }
                let cause = ClientError(error)
                throw ClientError(cause.kind, "it is restored, but pod \(pod.name) was not replaced: \(cause.message)")
            }
        }
    }

    private func write(_ step: WriteRollback, isDryRun: Bool) async throws(APIError) {
        guard let kind = step.kind else { return }
        let (namespace, name) = (kind.isNamespaced ? step.namespace : "", step.writes[0].name)
        switch step.action {
        case .none: return
        case .delete:
            // By default, the pods of a Job would keep running.
            try await client.delete(
                kind, namespace: namespace, name: name, preconditions: step.version, propagationPolicy: .background,
                dryRun: isDryRun)
        case .restore(var patch):
            var metadata: JSONValue = patch["metadata"] ?? [:]
            metadata["resourceVersion"] = step.version.resourceVersion?.json
            patch["metadata"] = metadata
            _ = try await client.mergePatch(
                kind, namespace: namespace, name: name, patch: patch, dryRun: isDryRun,
                fieldManager: WriteReversal.fieldManager,
                fieldValidation: .strict)
        }
    }

    private func plan(_ step: inout WriteRollback, holders: [RecordedWrite.KeyHolder: JSONValue]) async throws {
        guard let kind = step.kind else {
            step.obstacle = "the API server no longer serves this kind in \(step.writes[0].apiVersion)"
            return
        }
        var live: JSONValue?
        // Nothing of a connection or a Secret can be restored, so the user needs no permission for it.
        if step.writes.contains(where: { $0.omission == nil && $0.verb != .delete }) {
            do {
                live = try await find(
                    kind, namespace: kind.isNamespaced ? step.namespace : nil, name: step.writes[0].name)
            } catch let error as APIError where error.isForbidden {
                step.obstacle = "you do not have permission to get \(kind.qualifiedPlural)"
                return
            }
        }
        step.live = live
        step.reversal = WriteReversal(
            of: step.writes, live: live, holders: step.writes[0].keyHolders(in: step.namespace, among: holders),
            replaced: step.replaced, needed: step.needed)
    }

    /// Those that the user can read. Without them, only writes without hidden values can be rolled back, and the others say so.
    private func keyHolders(of steps: [WriteRollback]) async throws -> [RecordedWrite.KeyHolder: JSONValue] {
        var objects: [RecordedWrite.KeyHolder: JSONValue] = [:]
        for holder in Set(steps.flatMap { $0.writes[0].keyHolders(in: $0.namespace) }) {
            do throws(APIError) {
                objects[holder] = try await client.get(
                    holder.kind, namespace: holder.key.namespace, name: holder.key.name)
            } catch {
                guard error.isNotFound || error.isForbidden else { throw error }
            }
        }
        return objects
    }
}

/// Lists each kind of a namespace once.
private struct ReadableLists {
    let client: APIClient
    var known: [[String]: [JSONValue]?] = [:]

    /// Nil if the user may not list them.
    mutating func objects(of kind: TargetKind, in namespace: String) async throws -> [JSONValue]? {
        let key: [String] = [namespace, kind.rawValue]
        if let objects = known[key] { return objects }
        var objects: [JSONValue]?
        do throws(APIError) { objects = try await client.listAll(kind.inVersion1, namespace: namespace).objects } catch
        {
            guard error.isForbidden || error.isNotFound else { throw error }
            if error.isNotFound { objects = [] }
        }
        known[key] = .some(objects)
        return objects
    }
}

extension [WriteRollback] {
    /// An object as these steps leave it; nil if they delete it.
    fileprivate func result(for object: JSONValue) -> JSONValue? {
        switch first(where: { $0.changesObject && $0.version.uid == PodView(object).uid })?.action {
        case .delete?: nil
        case .restore(let patch)?: object.merging(patch: patch)
        default: object
        }
    }
}
