/// The machines with accelerators of a NodePool, and how many of them its limits hold.
///
/// Karpenter starts a machine only if all of it fits into what is left of each limit.
public struct NodePoolRoom: Hashable, Sendable {
    /// At least one node of each fits.
    public let kinds: [NodeKind]
    private let limits: [String: Int]
    private let limitsObstacle: String?
    private let isStatic: Bool

    /// - Parameters:
    ///   - limits: by resource. Memory is in MiB.
    ///   - limitsObstacle: why there could be other limits.
    ///   - isStatic: whether Karpenter keeps as many nodes as the limit `nodes` says.
    public init(kinds: [NodeKind], limits: [String: Int], limitsObstacle: String? = nil, isStatic: Bool = false) {
        self.kinds = kinds.filter { Self.most(of: $0, within: limits) != 0 }
        self.limits = limits
        self.limitsObstacle = limitsObstacle
        self.isStatic = isStatic
    }

    private static func most(of kind: NodeKind, within limits: [String: Int]) -> Int? {
        kind.usage.compactMap { resource, amount in amount > 0 ? limits[resource].map { $0 / amount } : nil }.min()
    }

    /// The most nodes, if all are of this kind; nil if no limit holds for it.
    public func most(of kind: NodeKind) -> Int? { Self.most(of: kind, within: limits) }

    /// Why the pool can have any number of nodes; nil if its limits hold for every machine.
    public var unlimited: String? {
        let free = kinds.filter { most(of: $0) == nil }
        guard let first = free.first else { return nil }
        if let reason = limitsObstacle ?? (limits.isEmpty ? nil : first.gpus.reason) { return reason }
        let names = first.title + (free.count > 1 ? " and \(free.count - 1) more types" : "")
        var resources = Set(free.map(\.acceleratorResource))
        if resources.contains(nil) || resources.count > 1 {
            resources = [free.allSatisfy { $0.usage["cpu"] != nil } ? "cpu" : "nodes"]
        }
        return "no limit applies to \(names), so the pool can have any number of nodes; limit "
            + "\(resources.compactMap(\.self).joined()), or exclude \(free.count > 1 ? "them" : "it")"
    }

    /// Whether more nodes fit without the limit `nodes`, which Karpenter does not count down while it places the pods
    /// of one batch.
    public var reliesOnNodeLimit: Bool {
        guard !isStatic, let nodes = limits["nodes"], !kinds.isEmpty else { return false }
        let others = NodePoolRoom(
            kinds: kinds, limits: limits.filter { $0.key != "nodes" }, limitsObstacle: nil, isStatic: false)
        return others.unlimited != nil || others.fullest(values: kinds.map { _ in 1 }).reduce(0, +) > nodes
    }

    /// The nodes of each kind in the mix with the highest total value. Kinds without a limit are left out.
    ///
    /// - Parameter values: the value of one node, in the order of `kinds`.
    public func fullest(values: [Int64]) -> [Int] {
        let resources = limits.keys.sorted()
        let items = zip(kinds, values).map { kind, value in
            Knapsack.Item(value: value, sizes: resources.map { kind.usage[$0] ?? 0 })
        }
        return Knapsack(items: items, capacities: resources.map { limits[$0] ?? 0 }).counts()
    }
}
