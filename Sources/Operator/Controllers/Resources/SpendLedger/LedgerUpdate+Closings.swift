import Gate
import InterlockAPI
import KubeCore

/// The closing decisions, stored in the ledger, of a budget that charges for running nodes. See
/// `docs/contributing/decisions/0023`.
extension LedgerUpdate {
    static let closing: String = ConditionType.closing
    static let closed: String = ConditionType.poolsClosed

    /// Decides which scopes have their pools closed. A past period has no closings.
    mutating func decideClosings(of policy: CompiledPolicy, in context: GateContext) {
        closings =
            ledger.isOver(at: now) ? nil : BudgetClosings(of: policy, ledger: status.ofNodes, knowledge, in: context)
        status.closings = closings?.all ?? []
        let isEnforced = policy.enforcement == .enforce
        mark(Self.closed, status.closings.filter { $0.isClosed && isEnforced })
        mark(Self.closing, status.closings.filter { $0.isClosed ? !isEnforced : $0.warnedAt != nil && $0.at != nil })
    }

    /// The closings that this update started or first warned about.
    var newClosings: [BudgetClosing] {
        // If a policy has just become enforced, its existing closings take effect now and count as new.
        let wasClosed = ledger.status.conditions[Self.closed] != nil || status.conditions[Self.closed] == nil
        return status.closings.filter { closing in
            let before = ledger.status.closings.first {
                ($0.window, $0.until, $0.of) == (closing.window, closing.until, closing.of)
            }
            if closing.isClosed { return before?.isClosed != true || !wasClosed }
            return closing.warnedAt != nil && closing.warnedAt != before?.warnedAt
        }
    }

    private var knowledge: BudgetClosings.Count {
        if let usage { return .current(expecting: usage) }
        return .stalled
    }

    private mutating func mark(_ type: String, _ closings: [BudgetClosing]) {
        let message = closings.prefix(4).map(\.message).joined(separator: "; ")
        status.conditions.mark(
            type, reason: closings.first?.window ?? "", message: closings.isEmpty ? nil : message,
            generation: ledger.metadata.generation, at: now)
    }
}

extension SpendLedgerStatus {
    /// The measured spend, which is the only spend that can remove nodes. It excludes assumed spend and model call
    /// costs, which agents report themselves.
    var ofNodes: SpendLedgerStatus {
        var nodes = self
        nodes.accounts.removeAll { $0.pool == ModelCosts.account || $0.isAssumed == true || isNewSinceUpgrade($0) }
        return nodes
    }

    /// Version 0.3.0 did not count the pods of people, so its budgets have no room for them. They close no pool in the
    /// month of the upgrade, which leaves time to adjust the budget.
    private func isNewSinceUpgrade(_ account: SpendAccount) -> Bool {
        guard let podsSince, let start = account.month.since, podsSince > start else { return false }
        return account.agent == nil && account.task == nil && WorkloadID(account: account.pool) != nil
    }
}
