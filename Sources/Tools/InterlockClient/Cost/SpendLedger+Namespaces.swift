import Gate
import InterlockAPI

extension SpendLedger {
    /// Only the costs of these namespaces; nil stands for all. The ledger's own forecast and its sums of days are for all
    /// namespaces, so they are removed. The ledger of a budget stays whole.
    package func only(in namespaces: [String]?) -> SpendLedger {
        guard let namespaces, spec.policy == nil else { return self }
        var ledger = self
        ledger.status.accounts.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.daily.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.workloads.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.spent = SpendMeter.spent(ledger.status).money
        (ledger.status.forecast, ledger.status.days) = (nil, [])
        return ledger
    }
}
