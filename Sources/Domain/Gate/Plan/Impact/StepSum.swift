import InterlockAPI
import KubeCore

/// A change to a pool, combined with its recent unapproved changes. Many small steps must not avoid an approval that
/// one large step would require.
struct StepSum: Sendable {
    /// The cap on a window when its end is computed: one leap year.
    static let longestWindow: Duration = .seconds(366 * 86_400)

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
        guard window.milliseconds > 0 else { return nil }
        let recent = change.change.unapproved.filter { $0.at.map { context.now - $0 < window.duration } ?? true }
        let counted: [UnapprovedStep]
        var start = before
        if after.desiredReplicas > before.desiredReplicas {
            counted = recent.filter { $0.replicas < before.desiredReplicas }
            start.replicas = counted.map { max(0, $0.replicas) }.min()
        } else if after.desiredReplicas < before.desiredReplicas {
            counted = recent.filter { $0.floor > max(before.floor, after.desiredReplicas) }
            start.floor = counted.map(\.floor).max() ?? before.floor
            start.replicas = max(start.floor, before.desiredReplicas)
        } else {
            return nil
        }
        guard !counted.isEmpty else { return nil }
        self.start = start
        self.window = window
        self.after = after
        // The cap keeps a very long window from overflowing the timestamp.
        until = counted.compactMap(\.at).min().map { $0 + min(window.duration, StepSum.longestWindow) }
    }

    /// How long steps add up: the longest window of the policies that match.
    static func window(for change: TargetChange, of request: ChangeRequest, in context: GateContext) -> DurationString {
        context.policies.policies
            .filter { $0.enforcement == .enforce && $0.answer(for: change, of: request) != .no }
            .map { $0.spec?.bounds?.scaleWindow ?? PolicyBounds.defaultScaleWindow }.max()
            ?? PolicyBounds.defaultScaleWindow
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

extension GPUNodePoolStatus {
    /// Records the size before `spec`, which `admittedBy` describes. An approval resets the cumulative total, because
    /// the approved plan showed it.
    mutating func recordStep(to spec: GPUNodePoolSpec, at now: Timestamp) {
        if admittedBy?.isApproved == true { return unapproved.removeAll() }
        guard let before = withoutLeases, before.desiredReplicas != spec.desiredReplicas || before.floor != spec.floor
        else { return }
        unapproved.insert(UnapprovedStep(at: now, replicas: before.desiredReplicas, floor: before.floor), at: 0)
        // Merges the two oldest steps conservatively, so that truncating the history never allows more.
        while unapproved.count > UnapprovedStep.maximumKept {
            let oldest = unapproved.removeLast()
            let last = unapproved.count - 1
            unapproved[last].replicas = min(unapproved[last].replicas, oldest.replicas)
            unapproved[last].floor = max(unapproved[last].floor, oldest.floor)
        }
    }
}
