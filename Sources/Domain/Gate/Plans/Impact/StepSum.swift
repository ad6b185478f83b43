import InterlockAPI
import KubeCore

/// A change to a pool, combined with its recent unapproved changes. Many small steps must not avoid an approval that
/// one large step would require.
struct StepSum: Sendable {
    /// The pool with the size from which the sum counts.
    let start: GPUNodePoolSpec
    /// When the earliest step leaves the window.
    let until: Timestamp?
    private let window: DurationString
    private let after: GPUNodePoolSpec

    /// Nil if the change counts alone.
    init?(_ change: DecodedChange, of request: ChangeRequest, in context: GateContext) {
        guard !change.change.unapproved.isEmpty, case .pool(let before?, let after?) = change.content else {
            return nil
        }
        let window = Self.window(for: change.change, of: request, in: context)
        let recent: History = change.change.unapproved.history.within(window, at: context.now)
        var start = before
        if after.desiredReplicas > before.desiredReplicas,
            let sum = recent.filter({ $0.lowest < before.desiredReplicas }).sum
        {
            start.replicas = max(0, sum.lowest)
            until = sum.end(of: window)
        } else if after.desiredReplicas < before.desiredReplicas,
            let sum = recent.filter({ $0.highest > max(before.floor, after.desiredReplicas) }).sum
        {
            start.floor = sum.highest
            start.replicas = max(start.floor, before.desiredReplicas)
            until = sum.end(of: window)
        } else {
            return nil
        }
        self.start = start
        self.window = window
        self.after = after
    }

    /// How long steps add up: the longest window of the policies that match. A short one applies only to the bounds of
    /// its policy, because adding a limit must not let more through.
    static func window(for change: TargetChange, of request: ChangeRequest, in context: GateContext) -> DurationString {
        context.policies.policies
            .filter { $0.enforcement == .enforce && $0.answer(for: change, of: request) != .no }
            .compactMap(\.content.bounds?.scaleWindow).reduce(PolicyBounds.defaultScaleWindow, max)
    }

    /// Whether the steps add nodes, and so cost.
    var isGrowth: Bool { after.desiredReplicas > start.desiredReplicas }

    /// For the plan: `3 → 8 nodes within 1h without approval, +4.02 USD per hour`.
    func summary(at prices: PriceTable) -> String {
        guard isGrowth else {
            return
                "from a minimum size of \(start.floor) to \(after.desiredReplicas) \(after.sizeUnit) within \(window) without approval"
        }
        let nodes =
            "\(start.desiredReplicas) → \(after.desiredReplicas) \(after.sizeUnit) within \(window) without approval"
        guard case .success(let old) = prices.hourly(of: start), case .success(let new) = prices.hourly(of: after),
            let currency = prices.currency
        else { return nodes }
        return "\(nodes), \((new - old).signedText) \(currency) per hour"
    }
}
