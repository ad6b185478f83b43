import InterlockAPI
import KubeCore

/// The cost that a request incurs because nodes are not removed immediately: after a lease ends, and while they run
/// alongside their replacements.
struct RemovalCost: Sendable {
    /// The hourly cost of old nodes beside their replacements, in millionths.
    private(set) var overlap: Int128 = 0
    /// The cost of leased nodes between the end of the lease and the end of their drain.
    private(set) var afterLease: ExactAmount = .zero
    /// Why the cost has no limit; nil if it has one.
    private(set) var unlimited: String?
    private var assumptions: [String] = []

    init(of changes: [DecodedChange], isLease: Bool, prices: PriceTable) {
        for change in changes {
            guard case .pool(let before, let after?) = change.content else { continue }
            if var old = before, let replacement = change.replacement {
                old.replicas = replacement.most
                overlap += prices.knownMillionths(of: old)
            }
            var added: Int128? {
                prices.timeline.map { $0.knownMillionths(of: after) - $0.knownMillionths(of: before) }.max()
            }
            guard let time = after.removalTimeAfterLease else {
                let beginsToWait = before?.waitsForPods == false && after.desiredReplicas > 0
                if added ?? 0 > 0 || change.replacement != nil || beginsToWait {
                    unlimited = "\(change.title) keeps nodes until their pods have ended (removal.busyNodes: Wait)"
                }
                continue
            }
            guard isLease, after.hasMachines, let added = added, added > 0 else { continue }
            afterLease = afterLease + ExactAmount(rate: added, seconds: (time.milliseconds + 999) / 1_000)
            let exception =
                after.enforcedDrainTime == nil ? "; a pod that cannot be evicted keeps its node longer" : ""
            assumptions.append("with \(time) to remove the nodes of \(change.title)\(exception)")
        }
    }

    /// What the worst case assumes, or why there is none.
    var note: String? { unlimited ?? assumptions.first }
}
