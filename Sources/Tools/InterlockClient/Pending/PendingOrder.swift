import InterlockAPI
import KubeCore
import Summaries

/// What decides the place of a waiting object in a list.
package struct PendingRank: Sendable {
    package let kind: String
    package let key: ObjectKey
    package let impact: Impact
    /// Zero for a change without GPUs, and nil if the cost is unknown.
    package let hourlyDelta: Money?
    package let since: Timestamp?

    /// Nil if the object does not wait for approval.
    init?(of object: GuardedObject, _ summary: PlanSummary?) {
        guard object.isWaiting, let impact = object.plan?.impact else { return nil }
        self.impact = impact
        kind = object.kind.kind
        key = object.metadata.key
        hourlyDelta = summary.flatMap { $0.cost?.hourlyDelta ?? ($0.unknownCost == nil ? Money.zero : nil) }
        since = object.since
    }
}

package enum PendingOrder: String, Sendable, CaseIterable {
    /// The longest wait first.
    case age
    /// The highest hourly cost first. An unknown price counts as the highest.
    case cost
    /// The highest impact first, and then as by cost.
    case danger

    package func sorted(_ items: [PendingItem]) -> [PendingItem] { items.sorted { puts($0.rank, before: $1.rank) } }

    func puts(_ left: PendingRank, before right: PendingRank) -> Bool {
        if self == .danger, left.impact != right.impact { return left.impact > right.impact }
        if self != .age, left.hourlyDelta != right.hourlyDelta {
            guard let one = left.hourlyDelta else { return true }
            guard let other = right.hourlyDelta else { return false }
            return one > other
        }
        let (one, other) = (left.since?.microseconds ?? .min, right.since?.microseconds ?? .min)
        if one != other { return one < other }
        return (left.key, left.kind) < (right.key, right.kind)
    }
}
