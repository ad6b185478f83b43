import Gate
import InterlockAPI
import KubeCore
import Synchronization

/// What each budget has spent, and the rates at which its pools go on spending. A watch event marks its pool, and the next
/// verdict counts only the marked pools again. Stored ledgers always come from a full count.
final class RunningSpend: Sendable {
    /// What the rates of all pools depend on.
    struct Basis: Sendable {
        let policy: CompiledPolicy
        let prices: PriceTable
        let knownPrices: [KnownPrice]

        fileprivate func isSame(as other: Basis) -> Bool {
            policy === other.policy && prices.isSame(as: other.prices) && knownPrices == other.knownPrices
        }
    }

    private struct Totals {
        let basis: Basis
        /// The time for which the rates hold, unless an event arrives.
        var period: ClosedRange<Timestamp>
        var uncounted: Set<ObjectKey>
        var byPool: [ObjectKey: SpendRates] = [:]
        var sum: SpendRates = SpendRates()
    }

    /// Rates are counted this far ahead. Starting anew after it drops the nodes and pools that are gone.
    private static let horizon: Duration = .seconds(1_800)

    private let isBehind: @Sendable () -> Bool
    // All by policy. Informers take only the second mutex, so that they never wait for a count.
    private let totals: Mutex<[String: Totals]> = Mutex([:])
    private let changed: Mutex<[String: Set<ObjectKey>]> = Mutex([:])
    private let accounts: Mutex<[String: (stored: [SpendAccount], byPayer: [SpendAccount])]> = Mutex([:])

    /// - Parameter isBehind: whether events may be missing.
    init(isBehind: @escaping @Sendable () -> Bool = { false }) { self.isBehind = isBehind }

    var isInUse: Bool { changed.withLock { !$0.isEmpty } }

    func outdate(_ pools: [ObjectKey]) {
        changed.withLock { changed in
            for policy in Array(changed.keys) { changed[policy]?.formUnion(pools) }
        }
    }

    func forget(_ policy: String) {
        totals.withLock { totals in
            totals[policy] = nil
            changed.withLock { $0[policy] = nil }
        }
        accounts.withLock { $0[policy] = nil }
    }

    /// The accounts of a ledger by payer. They are merged once for each count of the ledger.
    func accountsByPayer(of ledger: SpendLedger, zone: any TimeZoneRules, per: BudgetDivision) -> [SpendAccount] {
        accounts.withLock { accounts in
            let policy: String = ledger.spec.policy ?? ""
            if let known = accounts[policy], known.stored == ledger.status.accounts { return known.byPayer }
            let merged: [SpendAccount] = SpendMeter.accountsByPayer(of: ledger, zone: zone, per: per)
            accounts[policy] = (ledger.status.accounts, merged)
            return merged
        }
    }

    /// The rates of a budget's pools during `period`. They can begin earlier and end later.
    ///
    /// - Parameters:
    ///   - allPools: lists the pools that the budget may cover.
    ///   - count: returns the usage of one pool in a period.
    func rates(
        on basis: Basis, during period: ClosedRange<Timestamp>, allPools: () -> Set<ObjectKey>,
        count: (ObjectKey, ClosedRange<Timestamp>) throws(UnknownUsage) -> [PoolUsage]
    ) throws(UnknownUsage) -> SpendRates {
        let policy: String = basis.policy.name
        return try totals.withLock { all throws(UnknownUsage) in
            // The marks are taken before the caches are read, so that a change in between is counted next time.
            let marked: Set<ObjectKey> = changed.withLock { $0.updateValue([], forKey: policy) } ?? []
            let known: Totals? = all.removeValue(forKey: policy).flatMap {
                $0.basis.isSame(as: basis) && period.clamped(to: $0.period) == period && !isBehind() ? $0 : nil
            }
            var totals: Totals =
                known
                ?? Totals(
                    basis: basis, period: period.lowerBound...period.upperBound + Self.horizon, uncounted: allPools())
            defer { all[policy] = totals }
            totals.period = period.lowerBound...totals.period.upperBound
            totals.uncounted.formUnion(marked)
            for pool in totals.uncounted.sorted() {
                let usage: [PoolUsage] = try count(pool, totals.period)
                let rates = SpendRates(usage)
                totals.sum.replace(totals.byPool[pool], by: rates)
                totals.byPool[pool] = usage.isEmpty ? nil : rates
                totals.uncounted.remove(pool)
            }
            return totals.sum
        }
    }
}
