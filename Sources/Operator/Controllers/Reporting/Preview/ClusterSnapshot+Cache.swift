import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

extension ClusterSnapshot {
    init(_ cluster: ClusterCache, at now: Timestamp) throws(NotReady) {
        self.init(
            policies: cluster.policySetNow.policies,
            books: cluster.prices.store.objects.compactMap(\.value),
            pools: Self.contents(cluster.pools.store.objects.map { ($0.key, $0.value) }),
            agents: Self.contents(cluster.agents.store.objects.map { ($0.key, $0.value) }),
            commitments: try cluster.lastKnownSnapshot(at: now).complete().commitments, spend: cluster.spendBookNow)
        namespaces = cluster.namespaceLabels
        problem = cluster.unreadableMessage
    }

    private static func contents<Object>(_ pairs: [(ObjectKey, Object?)]) -> [ObjectKey: Object] {
        var result: [ObjectKey: Object] = [:]
        for (key, object) in pairs { result[key] = object }
        return result
    }
}
