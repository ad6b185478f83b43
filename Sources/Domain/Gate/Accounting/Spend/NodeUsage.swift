import InterlockAPI
import KubeCore

/// Nodes with one price and one owner, from one instant to another.
///
/// If the price changes while they run, there is one usage before the change and one after it.
public struct NodeCostInterval: Sendable, Hashable {
    /// For display only.
    public var name: String
    public var count: Int
    /// Of one node.
    public var hourly: Money
    /// In whole seconds, as in a status.
    public var from: Timestamp
    /// Nil if no end is known. The end of a lease is in the future.
    public var until: Timestamp?
    /// The owners; nil if no agent or task brought them.
    public var agent: String?
    public var task: String?
    /// Whether the nodes were not observed, or their price is an upper bound. Such spend never removes nodes.
    package var isAssumed: Bool

    public init(
        name: String, count: Int = 1, hourly: Money, from: Timestamp, until: Timestamp? = nil, agent: String? = nil,
        task: String? = nil, isAssumed: Bool = false
    ) {
        self.name = name
        self.count = count
        self.hourly = hourly
        self.from = from
        self.until = until
        self.agent = agent
        self.task = task
        self.isAssumed = isAssumed
    }
}

/// The usage of one pool.
public struct PoolUsage: Sendable, Hashable {
    public var key: ObjectKey
    public var nodes: [NodeCostInterval]

    public init(key: ObjectKey, nodes: [NodeCostInterval]) {
        self.key = key
        self.nodes = nodes
    }
}
