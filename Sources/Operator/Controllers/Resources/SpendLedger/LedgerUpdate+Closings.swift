import Gate
import InterlockAPI
import KubeCore

/// The closings of a budget that charges what runs, in its ledger.
extension LedgerUpdate {
    static let closing: String = ConditionType.closing
    static let closed: String = ConditionType.poolsClosed

    /// Decides which scopes are closed. A period that is over has no closings.
    mutating func decideClosings(of policy: CompiledPolicy, in context: GateContext) {
        closings =
            ledger.isOver(at: now) ? nil : BudgetClosings(of: policy, ledger: status.ofNodes, knowledge, in: context)
        status.closings = closings?.all ?? []
        let isEnforced = policy.enforcement == .enforce
        mark(Self.closed, status.closings.filter { $0.isClosed && isEnforced })
        mark(Self.closing, status.closings.filter { $0.isClosed ? !isEnforced : $0.warnedAt != nil && $0.at != nil })
    }

    /// Those that were closed or warned of with this update.
    var newClosings: [BudgetClosing] {
        // A policy that has just become enforced closes now.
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
    /// The measured spend, which alone can remove nodes: without assumed spend, and without the cost of model calls,
    /// which is the agent's own word.
    var ofNodes: SpendLedgerStatus {
        var nodes = self
        nodes.accounts.removeAll { $0.pool == ModelCosts.account || $0.isAssumed == true }
        return nodes
    }
}
