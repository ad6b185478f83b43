import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

/// Pools and agents from the caches. The API server may have a newer version, so each caller must be safe with stale
/// data.
extension TargetAccess {
    /// Nil for other kinds, and if the cache lacks the target or this process's last write of it.
    func cached(_ target: ChangeTarget) -> GuardedSnapshot? {
        switch target.kind {
        case .gpuNodePool: current(target, in: context.cluster.pools)?.value.map { GuardedSnapshot($0) }
        case .agentConfig: current(target, in: context.cluster.agents)?.value.map { GuardedSnapshot($0) }
        default: nil
        }
    }

    /// The version of `cached`, without decoding the target.
    func cachedVersion(of target: ChangeTarget) -> String? {
        switch target.kind {
        case .gpuNodePool: current(target, in: context.cluster.pools)?.resourceVersion
        case .agentConfig: current(target, in: context.cluster.agents)?.resourceVersion
        default: nil
        }
    }

    /// The pool that `live` shows; it is read again only if the cache has another version.
    func pool(_ target: ChangeTarget, seenAs live: GuardedSnapshot?) async throws -> GPUNodePool? {
        guard let live else { return nil }
        if let cached = current(target, in: context.cluster.pools),
            cached.resourceVersion == live.metadata.resourceVersion, let pool = cached.value
        {
            return pool
        }
        return try await livePool(target)
    }

    /// Whether the reconciler of a target that was just written has not reported a result yet.
    func awaitsAnswer(from admitted: AdmittedTarget) -> Bool {
        func awaits<Resource: GuardedResource>(_ informer: Informer<Resource>) -> Bool {
            let key = ObjectKey(namespace: task.namespace, name: admitted.name)
            guard let cached = informer.store[key] else { return admitted.uid == nil }
            return context.isAhead(of: cached, key) || cached.isAboutToChange
        }
        return switch admitted.kind {
        case .gpuNodePool: awaits(context.cluster.pools)
        case .agentConfig: awaits(context.cluster.agents)
        default: false
        }
    }

    private func current<Resource: GuardedResource>(
        _ target: ChangeTarget, in informer: Informer<Resource>
    ) -> CachedObject<Resource>? {
        let key = ObjectKey(namespace: task.namespace, name: target.name)
        guard let cached = informer.store[key], !context.isAhead(of: cached, key) else { return nil }
        return cached
    }
}
