import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// The ledgers that are not finalized, and their spend.
///
/// A changed ledger is decoded when it is read rather than when it changes, because it has an account for each pool and
/// changes with every reservation. By then, the process that made the reservation usually has it decoded already.
struct OpenLedgers {
    private var ledgers: [ObjectKey: SpendLedger] = [:]
    /// Not decoded yet.
    private var changed: [ObjectKey: CachedObject<SpendLedger>] = [:]
    private var book = SpendBook([])

    mutating func record(_ change: Change<SpendLedger>) {
        if case .deleted = change {
            changed[change.key] = nil
            if ledgers.removeValue(forKey: change.key) != nil { book = SpendBook(Array(ledgers.values)) }
        } else {
            changed[change.key] = change.object
        }
    }

    mutating func book(from cache: LedgerAssumeCache) -> SpendBook {
        update(from: cache)
        return book
    }

    mutating func all(from cache: LedgerAssumeCache) -> [SpendLedger] {
        update(from: cache)
        return Array(ledgers.values)
    }

    private mutating func update(from cache: LedgerAssumeCache) {
        if changed.isEmpty { return }
        for (key, object) in changed {
            let ledger = cache.content(of: object)
            ledgers[key] = ledger?.isFinalized == true ? nil : ledger
        }
        changed = [:]
        book = SpendBook(Array(ledgers.values))
    }
}
