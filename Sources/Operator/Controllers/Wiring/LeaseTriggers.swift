import InterlockAPI
import JSON
import KubeCore
import KubeRuntime

/// Which pools and tasks to reconcile when a lease changes.
enum LeaseTriggers {
    /// The pools that may have to adopt, keep or end a lease because its task changed.
    static func pools(of change: Change<AgentTask>, in cluster: ClusterCache) -> [ObjectKey] {
        var objects = [change.object]
        if case .updated(let old, _) = change { objects.append(old) }
        guard objects.contains(where: \.isLeased) else { return [] }
        let names = objects.flatMap { $0.document["spec"]?["changes"]?.elements ?? [] }
            .compactMap { $0.string(at: "target", "name") }
        let named = Set(names).map { ObjectKey(namespace: change.key.namespace, name: $0) }
        guard change.object.phase == .applying else { return named }
        // A new admission may omit a pool that had the lease before.
        let task = change.key.description
        return named
            + cluster.pools.store.objects(in: change.key.namespace).filter { holders($0).contains(task) }.map(\.key)
    }

    /// The tasks whose leases on a pool began or ended.
    static func tasks(of change: Change<GPUNodePool>) -> [ObjectKey] {
        let new: Set<String>
        if case .deleted = change { new = [] } else { new = holders(change.object) }
        var old: Set<String> = []
        switch change {
        case .updated(let before, _): old = holders(before)
        case .deleted(let before): old = holders(before)
        case .added: break
        }
        return new.symmetricDifference(old).compactMap { text in
            let prefix = change.key.namespace + "/"
            guard text.hasPrefix(prefix) else { return nil }
            return ObjectKey(namespace: change.key.namespace, name: String(text.dropFirst(prefix.count)))
        }
    }

    private static func holders(_ pool: CachedObject<GPUNodePool>) -> Set<String> {
        Set((pool.document["status"]?["overlays"]?.elements ?? []).compactMap { $0.string(at: "task") })
    }
}
