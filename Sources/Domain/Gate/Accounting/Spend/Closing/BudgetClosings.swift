import InterlockAPI
import KubeCore

/// Decides when a budget with `charge: Running` closes its pools and when it reopens them.
///
/// A scope closes as soon as its remaining budget no longer covers the committed cost until the end of the day or
/// month, plus the cost of running at full size while the pools close. Only measured spend counts, so missing data
/// never closes a pool. See `docs/contributing/decisions/0023`.
public struct BudgetClosings: Sendable {
    /// One minute between ledger updates, plus one minute to scale down the pools and their providers.
    public static let reactionSeconds: Int64 = 120

    /// The state of the spend ledger at the time of the decision.
    public enum Count: Sendable {
        /// The ledger is up to date.
        ///
        /// - Parameter expecting: the nodes and workloads that run, for the forecast.
        case current(expecting: [PoolUsage])
        /// The ledger cannot be updated.
        case stalled
    }

    /// All closings for the ledger's status: closed scopes first, then predicted closings in chronological order.
    public private(set) var all: [BudgetClosing] = []
    /// The closed scopes, each with the closing that lasts longest.
    public private(set) var closed: [SpendScope: BudgetClosing] = [:]

    /// Empty unless the policy's budget charges what runs. The policy need not be enforced, nor be one of the context.
    ///
    /// - Parameter ledger: of this month, with the accounts that may close pools, and the closings of the last count.
    public init(of policy: CompiledPolicy, ledger: SpendLedgerStatus, _ count: Count, in context: GateContext) {
        guard let budget = policy.spec?.budget, budget.chargesRunning, let zone = policy.budgetZone else { return }
        let (now, totals) = (context.now, context.commitments.ledger(of: policy))
        let earlier = Dictionary(grouping: ledger.closings) { $0.of }
        let known = ledger.scopes(budget.division)
        // A pool without a price appears to cost nothing, which must not reopen its scope.
        let unpriced = Set(context.commitments.unpricedScopes(budget.division, totals))
        var scopes = totals.scopes(of: .closable, per: budget.division).union(known.filter { earlier[$0.title] != nil })
        scopes.formUnion(unpriced)
        let wording = ClosingText(policy: policy, currency: budget.currency)
        for scope in scopes.filter(\.hasOwner).sorted() {
            let outlook = ScopeOutlook(scope, of: policy, budget, zone, totals, ledger, count, context)
            for amount in outlook.amounts {
                var closing = earlier[scope.title]?.first { $0.isFor(amount.window) } ?? BudgetClosing()
                (closing.window, closing.of, closing.until) = (
                    amount.window.kind.rawValue, scope.title, amount.window.end
                )
                switch count {
                case .current: closing.updateFromCurrentLedger(amount, outlook, isPriced: !unpriced.contains(scope))
                case .stalled: closing.keep(under: amount.limit, at: now)
                }
                // Keeping the record of a warning prevents a duplicate warning when the nodes come back.
                guard closing.at != nil || closing.warnedAt != nil else { continue }
                closing.message = closing.isClosed ? wording.closed(closing) : wording.expected(closing)
                all.append(closing)
                if closing.isClosed { closed[scope] = closing }
            }
        }
        all.sort { ($0.order, $0.window, $0.of ?? "") < ($1.order, $1.window, $1.of ?? "") }
        all = Array(all.prefix(BudgetClosing.maximumKept))
    }
}

extension BudgetClosing {
    fileprivate var order: Int64 { isClosed ? .min : at?.microseconds ?? .max }
}
