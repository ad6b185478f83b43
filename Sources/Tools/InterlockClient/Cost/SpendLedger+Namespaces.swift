import Gate
import InterlockAPI

extension SpendLedger {
    /// The parts of the forecast; nil if they are unknown, as in a ledger that version 0.2.0 wrote last.
    package var forecastParts: [ForecastPart]? {
        if let through = status.through, let end = spec.end, through >= end { return [] }
        guard let parts = status.breakdown?.parts, let spent = status.spent else { return nil }
        // After a downgrade, the controller updates the total and leaves the parts as they were.
        return parts.reduce(spent) { $0 + $1.amount } == status.forecast ? parts : nil
    }

    /// Only the costs of these namespaces; nil stands for all. What the ledger has only for all namespaces together is
    /// removed. The ledger of a budget stays whole.
    package func only(in namespaces: [String]?) -> SpendLedger {
        guard let namespaces, spec.policy == nil else { return self }
        var ledger = self
        ledger.status.accounts.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.daily.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.running.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.workloads.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.increases.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.operations.removeAll { !namespaces.contains($0.namespace) }
        ledger.status.teams = ledger.status.teams.filter { namespaces.contains($0.key) }
        let spent = SpendMeter.spent(ledger.status).money
        ledger.status.spent = spent
        ledger.status.days = []
        ledger.status.ungoverned = nil
        ledger.status.forecast = nil
        ledger.status.breakdown = nil
        guard let parts = forecastParts, !parts.contains(where: { $0.namespace.isEmpty }) else { return ledger }
        var breakdown = ForecastBreakdown()
        breakdown.parts = parts.filter { namespaces.contains($0.namespace) }
        breakdown.unpricedPools = (status.breakdown?.unpricedPools ?? []).filter { pool in
            namespaces.contains { pool.hasPrefix($0 + "/") }
        }
        ledger.status.forecast = breakdown.parts.reduce(spent) { $0 + $1.amount }
        ledger.status.breakdown = breakdown
        return ledger
    }
}
