import Gate
import InterlockAPI
import KubeCore

/// How long `PoolHistory` remembers deleted pools and earlier owners: until every ledger has counted them.
struct HistoryRetention: Sendable {
    static let minimum = Duration.seconds(7_200)
    /// After this long, the month of any ledger that has fallen behind is over.
    static let maximum = Duration.seconds(35 * 86_400)

    let cluster: ClusterCache

    /// No ledger needs what ended before this time.
    func start(at now: Timestamp) -> Timestamp {
        min(now + (.zero - Self.minimum), max(now + (.zero - Self.maximum), cluster.countedUntil ?? now))
    }
}

extension ClusterCache {
    /// The time up to which all current ledgers have counted; nil if there is no ledger.
    var countedUntil: Timestamp? {
        let ledgers: [Timestamp] = openLedgersNow.filter { ledger in
            guard let policy = ledger.spec.policy else { return true }
            return compiledPolicy(policy).flatMap { LedgerOwner($0) }?.owns(ledger) ?? false
        }.compactMap { $0.status.through ?? $0.spec.start }
        return (ledgers + openGrants.compactMap { $0.status.grant?.through }).min()
    }
}
