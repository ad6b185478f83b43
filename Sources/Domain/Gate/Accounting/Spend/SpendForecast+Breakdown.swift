import InterlockAPI
import KubeCore

extension SpendForecast {
    private struct Name: Hashable, Comparable {
        var namespace: String
        var pool: String
        var agent: String?

        /// Its approximate size in a status.
        var bytes: Int { 80 + namespace.utf8.count + pool.utf8.count + (agent?.utf8.count ?? 0) }

        static func < (left: Name, right: Name) -> Bool {
            (left.namespace, left.pool, left.agent ?? "") < (right.namespace, right.pool, right.agent ?? "")
        }
    }

    /// The accounts of a ledger can take 900 kB of the 1.5 MB that an API server stores.
    private static let mostNamedBytes: Int = 120_000
    private static let mostNamed: Int = 1_000

    /// Sets the status's `forecast`, and the parts that add up to it.
    ///
    /// - Parameter unpriced: the pools that the usage lacks.
    package func store(in status: inout SpendLedgerStatus, unpriced: [ObjectKey]) {
        var breakdown = ForecastBreakdown()
        var sum = SpendMeter.spent(status)
        for (name, amount) in bounded().sorted(by: { $0.key < $1.key }) {
            // Rounding the running sum, and not each part, keeps the total exact.
            let before = sum.money
            sum += ExactAmount(ticks: amount)
            var part = ForecastPart()
            part.namespace = name.namespace
            part.pool = name.pool
            part.agent = name.agent
            part.amount = sum.money - before
            breakdown.parts.append(part)
        }
        let names: [String] = unpriced.map { "\($0.namespace)/\($0.name)" }.sorted()
        breakdown.unpricedPools = Array(names.prefix(ForecastBreakdown.maximumUnpricedPools))
        status.forecast = sum.money
        status.breakdown = breakdown
    }

    /// The largest amounts keep their names. The others are merged by namespace, and across namespaces if necessary.
    private func bounded() -> [Name: Int128] {
        var all: [Name: Int128] = [:]
        for (payer, amount) in amounts where amount > 0 {
            all[Name(namespace: payer.pool.namespace, pool: payer.pool.name, agent: payer.agent), default: 0] += amount
        }
        var kept: [Name: Int128] = [:]
        var bytes = 0
        let largestFirst = all.sorted { $0.value != $1.value ? $0.value > $1.value : $0.key < $1.key }
        for (name, amount) in largestFirst {
            bytes += name.bytes
            var target = name
            if kept.count >= Self.mostNamed || bytes > Self.mostNamedBytes {
                target = Name(namespace: name.namespace, pool: "", agent: name.agent == nil ? nil : SpendScope.several)
                // Leaves room for two entries without a namespace: one for all agents, and one for spend without an
                // agent.
                if kept[target] == nil, kept.count >= ForecastBreakdown.maximumParts - 2 { target.namespace = "" }
            }
            kept[target, default: 0] += amount
        }
        return kept
    }
}
