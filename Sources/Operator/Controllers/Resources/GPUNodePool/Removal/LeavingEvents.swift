import InterlockAPI
import KubeCore
import Providers

/// The events about nodes that are being removed from a pool.
enum LeavingEvents {
    static func between(_ before: GPUNodePoolStatus, _ after: GPUNodePoolStatus) -> [ResourceEvent] {
        var events: [ResourceEvent] = []
        let announced = before.leaving.filter { $0.drainAt != nil || $0.noticeUntil != nil }
        let new = after.leaving.filter { node in
            node.cause != nil && node.drainAt != nil
                && !announced.contains { earlier in
                    earlier.uid == node.uid && (node.noticeUntil ?? earlier.noticeUntil) == earlier.noticeUntil
                        && !node.resumes(after: earlier)
                }
        }
        for time in Set(new.compactMap(\.drainAt?.withoutFraction)).sorted() {
            let chosen = new.filter { $0.drainAt?.withoutFraction == time }
            let cause: String = chosen.first?.cause ?? ""
            let others = chosen.allSatisfy(\.isChosen) ? "" : ", or others that the provider chooses"
            let note = "scheduled to be drained at \(time): \(chosen.namesInBrief)\(others); \(cause)"
            events.append(ResourceEvent(EventReason.nodeLeaving, note))
        }
        let wasPaused = Set(before.leaving.filter { $0.pausedBy != nil }.map(\.uid))
        let paused = after.leaving.filter { $0.pausedBy != nil && !wasPaused.contains($0.uid) }
        if let note = paused.first?.pauseMessage(naming: paused.namesInBrief) {
            events.append(ResourceEvent(EventReason.drainPaused, note))
        }
        if let canceled = after.canceledDrains.first, canceled != before.canceledDrains.first {
            events.append(ResourceEvent(EventReason.drainCanceled, canceled.message))
        }
        if let blocked = after.conditions[ConditionType.nodesHeld], before.conditions[ConditionType.nodesHeld] == nil {
            events.append(ResourceEvent(EventReason.nodesHeld, blocked.message, isWarning: true))
        }
        if before.leaving.contains(where: { $0.reason != .draining }), after.leaving.isEmpty, let nodes = after.nodes,
            nodes < before.nodes ?? 0
        {
            let left = nodes.counted(one: "node remains", many: "nodes remain")
            events.append(ResourceEvent(EventReason.nodesRemoved, "node removal is complete; \(left)"))
        }
        return events
    }
}

extension GPUNodePoolStatus {
    /// What blocks the removal of nodes; nil if nothing does.
    var blockedMessage: String? {
        let blocked = leaving.filter { $0.heldBy != nil }
        guard !blocked.isEmpty else { return nil }
        let named = blocked.prefix(3).map { node in
            let cost = node.hourlyCost.map { " and costs \($0.text) \(currency.map { "\($0) " } ?? "")per hour" } ?? ""
            return "node \(node.name) cannot be removed\(cost): \(node.heldBy ?? "")"
        }
        return named.joined(separator: "; ")
            + (blocked.count > 3 ? "; \(blocked.count - 3) more nodes cannot be removed" : "")
    }

    /// When the next node's notice period ends; nil if no node is in its notice period.
    func noticeMessage(at now: Timestamp) -> String? {
        let next = leaving.filter { $0.drainAt ?? now > now }.min { $0.drainAt ?? now < $1.drainAt ?? now }
        return next?.pauseMessage(naming: next?.name ?? "")
            ?? next?.drainAt.map { "the drain begins at \($0.withoutFraction)" }
    }
}

extension LeavingNode {
    /// The time that a notice states; nil without a notice. It ignores a pause, which can end at any moment.
    var earliestDrain: Timestamp? { noticeUntil.map { max($0, admittedUntil ?? $0) } }

    /// Whether a pause has ended early, so that the time that was last announced no longer holds.
    func resumes(after earlier: LeavingNode?) -> Bool {
        guard let earlier, earlier.pausedBy != nil, pausedBy == nil, let old = earlier.drainAt, let drainAt else {
            return false
        }
        return drainAt < old
    }

    /// Nil unless a request pauses its drain.
    func pauseMessage(naming nodes: String) -> String? {
        guard let pausedBy, let drainAt else { return nil }
        return
            "the drain of \(nodes) is paused while \(pausedBy) is pending, until \(drainAt.withoutFraction) at the latest"
    }
}
