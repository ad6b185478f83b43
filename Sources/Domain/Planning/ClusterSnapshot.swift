import Gate
import InterlockAPI
import KubeCore

/// Everything in a cluster that decisions depend on, at one moment.
package struct ClusterSnapshot: Sendable {
    package var policies: [CompiledPolicy]
    package var books: [PriceBook]
    package var pools: [ObjectKey: GPUNodePool]
    package var agents: [ObjectKey: AgentConfig]
    /// Labels by the namespace's name.
    package var namespaces: [String: [String: String]]
    package var commitments: Commitments
    package var spend: SpendBook
    /// The message about an object that cannot be read, without which no decision is possible.
    package var problem: String?

    package init(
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
