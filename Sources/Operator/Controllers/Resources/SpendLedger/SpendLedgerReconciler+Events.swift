import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension SpendLedgerReconciler {
    /// Records events for new alerts, and updates the budget's metrics.
    func record(_ update: LedgerUpdate, of owner: LedgerOwner) {
        guard update.isWritten else { return }
        metrics.count(update.added, policy: owner.policy)
        if !update.ledger.isOver(at: update.now) { metrics.show(update.status, of: owner, at: update.now) }
        guard let name = owner.policy,
            let policy = context.cluster.policies.store[ObjectKey(name: name)]?.value
        else { return }
        // If several percentages are reached at once, only the highest gets an event.
        var highest: [BudgetUse: SpendAlert] = [:]
        for (alert, use) in update.newAlerts {
            metrics.count(alert, policy: name)
            if alert.percent >= highest[use]?.percent ?? 0 { highest[use] = alert }
        }
        for (use, alert) in highest.sorted(by: {
            ($0.key.window.start, $0.key.scope) < ($1.key.window.start, $1.key.scope)
        }) {
            context.record(
                policy, reason: EventReason.budgetAlert, action: "Count",
                note: "\(alert.percent)% reached: \(use.title(in: owner.currency)) are spent" + update.assumedNote,
                isWarning: true)
        }
        if let message = LedgerUpdate.message(on: update.newlyExhausted, in: owner.currency) {
            context.record(
                policy, reason: EventReason.exhausted, action: "Count", note: message + update.assumedNote,
                isWarning: true)
        }
        for closing in update.newClosings.prefix(8) {
            let isDone = closing.isClosed && update.status.conditions[LedgerUpdate.closed] != nil
            context.record(
                policy, reason: isDone ? EventReason.poolsClosed : EventReason.closing, action: "Count",
                note: closing.message, isWarning: true)
        }
        let before = update.ledger.status.conditions
        if let stalled = update.status.conditions[ConditionType.stalled], before[ConditionType.stalled] == nil {
            context.record(
                policy, reason: EventReason.spendUnknown, action: "Count", note: stalled.message, isWarning: true)
        }
        if let missing = update.status.conditions[ConditionType.priceMissing],
            missing.reason != before[ConditionType.priceMissing]?.reason
        {
            context.record(
                policy, reason: EventReason.priceMissing, action: "Count", note: missing.message, isWarning: true)
        }
    }
}
