import Gate
import InterlockAPI
import JSON
import KubeCore

/// The writes of a command arrive one by one, so only its plan can tell which of them belong together.
extension WriteJudge {
    /// Notes what a rollback may remove if it is a `ReleaseRepair`.
    ///
    /// - Parameter found: the changes of each write.
    func noteRemovals(
        among found: [[TargetChange]], of writes: [ObjectWrite], by planner: HelmPlanner, sentWith record: AgentWrite
    ) async throws {
        guard planner.command == .rollback, !record.review.isDryRun else { return }
        let own: [([TargetChange], ObjectWrite)] = zip(found, writes).filter {
            $1.stored == nil || $1.stored?.helmRelease == record.release.name
        }
        guard let repair = ReleaseRepair(own.flatMap(\.0), under: context.cluster.policySetNow) else { return }
        let removesKeys: Bool = own.contains { $0.0.first?.removedKeys.isEmpty == false }
        let workloads: [TargetKind: [JSONValue]] = removesKeys ? try await workloads(of: record.release) : [:]
        var removals: [String: Set<String>] = [:]
        for (changes, write) in own {
            guard let change = changes.first, let stored = write.stored else { continue }
            // A port of an earlier revision than the failed one can have clients.
            if change.kind == .service, write.verb == .delete || planner.restoresPrevious {
                removals[stored.versionName] = []
            }
            guard change.kind == .configMap, repair.spares(workloads, by: change),
                let failed = planner.replacedManifest(of: write.target), failed["binaryData"] == stored["binaryData"]
            else { continue }
            // What a person has written by hand is in no revision, and would be lost.
            removals[stored.versionName] = Set(
                change.removedKeys.filter { failed[path: "data", $0] == stored[path: "data", $0] })
        }
        context.helmCommands.note(removals: removals, by: record.release)
    }

    /// Helm deletes in the order of installation, so a ConfigMap goes before the workloads that read it.
    func noteDeletions(of whole: AgentWrite, sentWith record: AgentWrite) {
        guard !record.review.isDryRun else { return }
        let deleted: [JSONValue] = whole.parts.filter { $0.verb == .delete }.compactMap(\.stored)
        let uids: [String] = deleted.filter { !$0.isHelmHook }.compactMap { $0[path: "metadata", "uid"]?.stringValue }
        context.helmCommands.note(deletions: Set(uids), by: record.release, at: context.now())
    }

    /// The changes of one write, with what the running command of its target's release removes.
    func withRemovals(_ changes: [TargetChange], of part: ObjectWrite, in write: AgentWrite) -> [TargetChange] {
        guard let stored = part.stored, let name = stored.helmRelease, !changes.isEmpty else { return changes }
        let release = HelmCommands.Release(user: write.review.user, namespace: write.namespace, name: name)
        var changes: [TargetChange] = changes
        changes[0].state.deletedByCommand = context.helmCommands.deletions(by: release, at: context.now())
        guard let removals = context.helmCommands.removals(by: release, at: context.now()) else { return changes }
        (changes[0].state.rolledBackRelease, changes[0].state.removableKeys) = (name, removals[stored.versionName])
        return changes
    }

    /// Those that the controller may not list are missing, and so count as somebody else's.
    private func workloads(of release: HelmCommands.Release) async throws -> [TargetKind: [JSONValue]] {
        var workloads: [TargetKind: [JSONValue]] = [:]
        for (kind, query) in ReleaseRepair.queries {
            let answer: Neighbors.Answer = try await WorkloadReader(context, in: release.namespace).answer(to: query)
            if case .found(let all) = answer { workloads[kind] = all.filter { $0.helmRelease == release.name } }
        }
        return workloads
    }
}

extension JSONValue {
    /// Names an object until its next write.
    fileprivate var versionName: String {
        ["uid", "resourceVersion"].map { self[path: "metadata", $0]?.stringValue ?? "" }.joined(separator: " ")
    }
}
