import InterlockAPI
import KubeCore

/// The days of each pool and agent in a ledger, during an update.
struct DailySpending {
    private struct Key: Hashable, Comparable {
        var namespace: String
        var pool: String
        var agent: String?

        static func < (left: Key, right: Key) -> Bool {
            (left.namespace, left.pool, left.agent ?? "") < (right.namespace, right.pool, right.agent ?? "")
        }
    }

    private static let mostDays: Int = 32

    private var days: [Key: [ExactAmount]] = [:]

    init(_ recorded: [DailySpend]) {
        for spend in recorded {
            let key = Key(namespace: spend.namespace, pool: spend.pool, agent: spend.agent)
            days[key] = spend.amounts.enumerated().map { index, amount in
                var spent = SpentAmount()
                (spent.amount, spent.remainder) = (amount, spend.remainders.dropFirst(index).first ?? 0)
                return ExactAmount(spent)
            }
        }
    }

    /// - Parameter start: of the ledger's period.
    mutating func add(
        _ usage: [PoolUsage], from: Timestamp, until: Timestamp, start: Timestamp, zone: any TimeZoneRules
    ) {
        let running = usage.flatMap { pool in
            pool.nodes.filter { $0.amount(from: from, until: until) > .zero }.map {
                (key: Key(namespace: pool.key.namespace, pool: pool.key.name, agent: $0.agent), nodes: $0)
            }
        }
        makeRoom(for: running, from: from)
        var day = BudgetWindow.containing(start, kind: .day, zone: zone)
        for index in 0..<Self.mostDays where day.start < until {
            for (key, nodes) in day.end > from ? running : [] {
                let amount = nodes.amount(from: max(from, day.start), until: min(until, day.end))
                guard amount > .zero, var amounts = days[key] else { continue }
                amounts += repeatElement(.zero, count: max(0, index + 1 - amounts.count))
                amounts[index] += amount
                days[key] = amounts
            }
            day = day.next(in: zone)
        }
    }

    /// Allocates entries to the earliest usage first and, among equals, to the most expensive. This keeps the result
    /// independent of how often the ledger is updated.
    private mutating func makeRoom(for running: [(key: Key, nodes: NodeCostInterval)], from: Timestamp) {
        guard days.count < DailySpend.maximumKept else { return }
        let new = running.filter { days[$0.key] == nil }.map {
            (begin: max(from, $0.nodes.from).second, saving: -($0.nodes.hourly * $0.nodes.count), key: $0.key)
        }
        for (_, _, key) in new.sorted(by: <) where days.count < DailySpend.maximumKept { days[key] = [] }
    }

    /// For the status, sorted by name.
    var recorded: [DailySpend] {
        days.sorted { $0.key < $1.key }.map { key, amounts in
            let spent = amounts.map { $0.spent(since: nil) }
            var spend = DailySpend()
            (spend.namespace, spend.pool, spend.agent) = (key.namespace, key.pool, key.agent)
            (spend.amounts, spend.remainders) = (spent.map(\.amount), spent.map(\.remainder))
            return spend
        }
    }
}
