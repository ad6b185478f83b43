import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Everything in a cluster that decisions depend on, at one moment.
public struct ClusterSnapshot: Sendable {
    public var policies: [CompiledPolicy]
    public var books: [PriceBook]
    public var pools: [ObjectKey: GPUNodePool]
    public var agents: [ObjectKey: AgentConfig]
    /// Labels by the namespace's name.
    public var namespaces: [String: [String: String]]
    public var commitments: Commitments
    public var spend: SpendBook
    /// The message about an object that cannot be read, without which no decision is possible.
    public var problem: String?

    public init(
        policies: [CompiledPolicy] = [], books: [PriceBook] = [], pools: [ObjectKey: GPUNodePool] = [:],
        agents: [ObjectKey: AgentConfig] = [:], namespaces: [String: [String: String]] = [:],
        commitments: Commitments = Commitments(), spend: SpendBook = .nothingSpent
    ) {
        self.policies = policies
        self.books = books
        self.pools = pools
        self.agents = agents
        self.namespaces = namespaces
        self.commitments = commitments
        self.spend = spend
    }
}

extension ClusterSnapshot {
    init(_ cluster: ClusterCache) {
        self.init(
            policies: cluster.policySetNow.policies,
            books: cluster.prices.store.objects.compactMap(\.value),
            pools: Self.contents(cluster.pools.store.objects.map { ($0.key, $0.value) }),
            agents: Self.contents(cluster.agents.store.objects.map { ($0.key, $0.value) }),
            commitments: cluster.commitments(), spend: cluster.spendBookNow)
        namespaces = cluster.namespaceLabels
        problem = cluster.unreadableMessage
    }

    private static func contents<Object>(_ pairs: [(ObjectKey, Object?)]) -> [ObjectKey: Object] {
        var result: [ObjectKey: Object] = [:]
        for (key, object) in pairs { result[key] = object }
        return result
    }
}
