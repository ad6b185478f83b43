import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

extension RunningSpend {
    /// Connects it to every change that can alter what a pool costs, or who pays for it.
    convenience init(following cluster: ClusterCache, _ capacity: ProviderCache) {
        self.init(isBehind: { capacity.hasStaleCache })
        cluster.pools.onChange { [weak self] in self?.outdate([$0.key]) }
        cluster.namespaces.onChange { [weak self] change in
            guard change.changesLabels else { return }
            self?.outdate(cluster.pools.store.objects(in: change.key.name).map(\.key))
        }
        cluster.policies.onChange { [weak self] change in
            if case .deleted = change { self?.forget(change.key.name) }
        }
        capacity.onChange { [weak self] in self?.outdate(cluster.pools.store.keys) }
        for (kind, informer) in capacity.informers.merging([.node: capacity.nodes], uniquingKeysWith: { $1 }) {
            informer.onChange { [weak self] change in
                guard let self, isInUse else { return }
                var versions: [CachedObject<JSONValue>] = [change.object]
                if case .updated(let old, _) = change { versions.append(old) }
                let targets: [ResourceReference] =
                    [ResourceReference(kind: kind, key: change.key)]
                    + versions.compactMap(\.value).flatMap(capacity.targets(ofMachine:))
                outdate(targets.flatMap(cluster.pools(at:)))
            }
        }
    }
}
