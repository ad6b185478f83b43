import InterlockAPI
import KubeCore

/// A denial that ends automatically, or when something other than the request is edited. The request is held until
/// then.
public struct TemporaryDenial: Sendable, Hashable {
    /// When the denial ends automatically; nil if an edit has to end it, or if the end is unknown.
    public var until: Timestamp?

    public init(until: Timestamp?) {
        self.until = until
    }

    /// The beginning of a held task's message.
    package var beginning: String { "held" + (until.map { " until \($0)" } ?? "") }

    /// Nil if a rule denies the request itself.
    ///
    /// These causes are temporary: a freeze, a halt, an invalid policy, another workload of unknown size, and a missing
    /// price for the existing pool. Bounds and budgets are permanent, even though a budget renews: a request from last
    /// month must not automatically spend this month's budget.
    public init?(_ assessment: Assessment, of request: ChangeRequest, in context: GateContext) {
        let denials = assessment.verdict.rules.filter { $0.decision == .deny }
        let isUnpriced = Self.isUnpricedAnyway(request, context)
        var until: [Timestamp?] = []
        for denial in denials {
            // Without prices every budget is unknown, too.
            if isUnpriced, denial.isAboutPrices {
                until.append(nil)
                continue
            }
            let policy = context.policies.policies.first { $0.name == denial.policy }
            let isUnusable = policy.map { Self.isUnusable($0, context.prices) } ?? false
            switch denial.kind {
            case .freeze:
                guard let ends = policy?.freezes.compactMap({ $0.end(at: context.now) }), !ends.isEmpty else {
                    return nil
                }
                until += ends.map { end -> Timestamp? in if case .at(let time) = end { time } else { nil } }
            case .halt, .invalidPolicy, .unknownWorkload: until.append(nil)
            case _ where isUnusable && denial.isAboutPrices: until.append(nil)
            default: return nil
            }
        }
        guard !until.isEmpty else { return nil }
        let known = until.compactMap(\.self)
        self.until = known.count == until.count ? known.max() : nil
    }

    private static func isUnusable(_ policy: CompiledPolicy, _ prices: PriceTable) -> Bool {
        if !policy.problems.isEmpty { return true }
        guard let currency = policy.spec?.budget?.currency, let known = prices.currency else { return false }
        return currency != known
    }

    /// Whether the existing pool has no price, either. Then the PriceBook has to be corrected, and not the request.
    private static func isUnpricedAnyway(_ request: ChangeRequest, _ context: GateContext) -> Bool {
        let prices = context.prices
        if prices.books.isEmpty || prices.problem != nil { return true }
        var isUnpriced = false
        for change in request.changes.map(DecodedChange.init) {
            guard case .pool(let before, let after?) = change.content, case .failure = prices.hourly(of: after) else {
                continue
            }
            guard var node = before, node.hasSameNodes(as: after) else { return false }
            node.replicas = 1
            guard case .failure = prices.hourly(of: node) else { return false }
            isUnpriced = true
        }
        return isUnpriced
    }
}

extension RuleVerdict {
    fileprivate var isAboutPrices: Bool { kind == .price || kind.isBudget }
}

extension TemporaryDenial {
    package init?(_ assessment: Assessment, of input: GateInput) {
        self.init(assessment, of: input.asked, in: input.context)
    }
}
