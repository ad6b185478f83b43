import InterlockAPI
import KubeCore

/// Hourly costs, added up by payer and time. Its size follows the number of payers and of recent changes, and not that
/// of nodes or pods.
package struct SpendRates: Sendable {
    private struct Key: Hashable {
        let namespace: String
        let agent: String?
        let task: String?
        let from: Timestamp
        let until: Timestamp?
        let isAssumed: Bool
    }

    /// In millionths. 128 bits do not saturate, so a subtraction exactly undoes an addition.
    private var hourly: [Key: Int128] = [:]

    package init(_ usage: [PoolUsage] = []) {
        for pool in usage {
            for nodes in pool.nodes { add(nodes, in: pool.key.namespace) }
        }
    }

    mutating func add(_ nodes: NodeCostInterval, in namespace: String) {
        let key = Key(
            namespace: namespace, agent: nodes.agent, task: nodes.task, from: nodes.from, until: nodes.until,
            isAssumed: nodes.isAssumed)
        add(Int128(max(0, nodes.hourly.millionths)) * Int128(min(max(0, nodes.count), Int(Int32.max))), to: key)
    }

    /// - Parameter old: a part of these rates.
    package mutating func replace(_ old: SpendRates?, by new: SpendRates) {
        for (key, rate) in old?.hourly ?? [:] { add(-rate, to: key) }
        for (key, rate) in new.hourly { add(rate, to: key) }
    }

    private mutating func add(_ rate: Int128, to key: Key) {
        let sum: Int128 = hourly[key, default: 0] + rate
        hourly[key] = sum == 0 ? nil : sum
    }

    /// For `SpendMeter`, without the names of pools and workloads.
    package var usage: [PoolUsage] {
        hourly.map { key, rate in
            let interval = NodeCostInterval(
                name: "", hourly: Money(clamping: rate), from: key.from, until: key.until, agent: key.agent,
                task: key.task, isAssumed: key.isAssumed)
            return PoolUsage(key: ObjectKey(namespace: key.namespace, name: ""), nodes: [interval])
        }
    }
}
