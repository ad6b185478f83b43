import InterlockAPI
import KubeCore

/// The pods of all namespaces that keep one node, or have recently kept it.
struct NodeTenants: Sendable {
    /// What a pod pays for some time beyond its GPUs.
    struct Slice: Sendable {
        let from: Timestamp
        /// Nil while the same pods run.
        let until: Timestamp?
        let hourly: Money
        /// Whether the node is empty, after the pod was among its last ones.
        var isEmpty: Bool = false
    }

    struct Tenant: Sendable {
        let namespace: String
        let template: PodTemplate
        let from: Timestamp
        let until: Timestamp?
    }

    /// A node that gets its first pod later than this was not launched for it.
    static let launchTime: Duration = .seconds(900)

    /// By `PodRecord.uid`.
    var pods: [Int: Tenant] = [:]

    /// Divides the part of a node's price that the GPUs of its pods do not cover, so that they pay all of it, and pay it once.
    ///
    /// - Parameter share: what the GPUs of a pod cost.
    func slices(of price: Money, on node: KnownNode, emptyTime: Duration, share: (PodTemplate) -> Money) -> [Int:
        [Slice]]
    {
        let shares: [Int: Money] = pods.mapValues { share($0.template) }
        let times: [Timestamp] = Set(pods.values.flatMap { [$0.from, $0.until] }.compactMap(\.self)).sorted()
        var result: [Int: [Slice]] = [:]
        var payers: [Int: Tenant] = [:]
        for (index, from) in times.enumerated() where node.deletedAt.map({ from < $0 }) ?? true {
            let running: [Int: Tenant] = pods.filter {
                $0.value.from <= from && $0.value.until.map { from < $0 } ?? true
            }
            if !running.isEmpty { payers = running }
            let ends: [Timestamp?] = [
                times.dropFirst(index + 1).first, node.deletedAt, running.isEmpty ? from + emptyTime : nil,
            ]
            let rest: Money = running.keys.reduce(price) { $0 - (shares[$1] ?? .zero) }
            guard rest > .zero else { continue }
            let weights: [(Int, Int128)] = payers.map {
                ($0, Self.weight(of: $1.template, paying: shares[$0] ?? .zero, of: price, on: node.node))
            }
            let all: Int128 = weights.reduce(0) { $0 + $1.1 }
            for (uid, weight) in weights {
                let hourly = Money(clamping: Int128(rest.millionths) * weight / all)
                result[uid, default: []].append(
                    Slice(from: from, until: ends.compactMap(\.self).min(), hourly: hourly, isEmpty: running.isEmpty))
            }
        }
        return result
    }

    /// The largest of its shares of the GPUs, the CPUs and the memory. Positive.
    private static func weight(of pod: PodTemplate, paying share: Money, of price: Money, on node: ClusterNode)
        -> Int128
    {
        let parts: [Int128] = [\PodRequests.milliCPUs, \.memoryMiB].map { amount in
            let offered: Int = node.capacity[keyPath: amount]
            return Int128(price.millionths) * Int128(min(pod.set.requests[keyPath: amount], offered))
                / Int128(max(1, offered))
        }
        return parts.reduce(max(1, Int128(share.millionths)), max)
    }

    /// How long a new node has waited for this pod; nil unless it was the node's first one.
    func startupTime(of node: ClusterNode, for uid: Int) -> Duration? {
        guard let first = pods.min(by: { ($0.value.from, $0.key) < ($1.value.from, $1.key) }), first.key == uid,
            let created = node.createdAt,
            (Duration.zero...Self.launchTime).contains(first.value.from - created)
        else { return nil }
        return first.value.from - created
    }
}

/// The bound pods without devices whose nodes may turn out to be autoscaled accelerator nodes. Pods and nodes arrive in any order.
struct UnpricedPods: Sendable {
    private var byNode: [String: [ObjectKey: PodRecord]] = [:]
    private(set) var nodes: [ObjectKey: String] = [:]

    mutating func set(_ pod: PodRecord?, for key: ObjectKey) {
        if let node = nodes.removeValue(forKey: key) {
            byNode[node]?[key] = nil
            if byNode[node]?.isEmpty == true { byNode[node] = nil }
        }
        guard let pod, let node = pod.node, pod.until == nil else { return }
        byNode[node, default: [:]][key] = pod
        nodes[key] = node
    }

    mutating func remove(on node: String) -> [ObjectKey: PodRecord] {
        let pods: [ObjectKey: PodRecord] = byNode.removeValue(forKey: node) ?? [:]
        for key in pods.keys { nodes[key] = nil }
        return pods
    }
}
