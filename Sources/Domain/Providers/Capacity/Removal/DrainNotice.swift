import Gate
import InterlockAPI
import KubeCore

/// Decides how long the work on a node keeps running after it was told of the drain.
struct DrainNotice: Sendable {
    /// How long a pending request to keep a node delays its drain. A node is paused once, because an agent could otherwise
    /// keep it with one request after the other.
    static let longestPause: Duration = .seconds(900)
    /// How long a controller that was down at the end of a pause gets to decide on the request.
    private static let afterOutage: Duration = .seconds(60)

    let spec: GPUNodePoolSpec
    let terms: RemovalTerms
    /// Set if the node is still admitted.
    let end: ForeseenEnd?
    let now: Timestamp

    private var stated: Duration? { spec.removal?.notice?.duration }
    private var full: Duration { stated ?? GPUNodePoolSpec.defaultNotice }

    /// The notice that the pods of a node need.
    func length(for pods: NodePods, on machine: Fleet.Machine) -> Duration {
        if let stated { return stated }
        if end == nil, terms.approval.covers(machine, pods) { return .zero }
        guard let end, let work = pods.work, work.allSatisfy({ isLeased($0, on: machine) }) else { return full }
        return end.notice
    }

    /// Whether the work came with the lease that ends, and so has agreed to its short notice. Other teams have not.
    private func isLeased(_ work: Work, on machine: Fleet.Machine) -> Bool {
        guard let since = end?.leasedSince else { return false }
        if work.isIncidental { return true }
        // A provider that chooses its nodes does not report their age in every case.
        return (machine.isCreated(since: since) || !spec.isDrainedByInterlock)
            && work.owner.namespace == terms.namespace
            && work.begun.map { $0 >= since.withoutFraction } ?? spec.isDrainedByInterlock
    }

    /// Starts the notice again if work has arrived that did not get it.
    ///
    /// The taint keeps other pods away, so this is work that was placed just before the taint, or that tolerates it. It
    /// happens once, because such pods could otherwise keep the node for ever.
    func renew(_ node: inout LeavingNode, _ machine: Fleet.Machine, _ pods: NodePods, after earlier: LeavingNode) {
        node.isNoticeRenewed = earlier.isNoticeRenewed
        // An earlier release has not recorded whom it told.
        let isRecorded = !earlier.work.isEmpty || earlier.podCount == nil
        guard isRecorded, node.isNoticeRenewed != true, let until = node.noticeUntil, until < now + full else { return }
        let hasArrived = (pods.work ?? []).prefix(LeavingNode.maximumPods).contains { work in
            !earlier.work.contains(where: work.listed.isSame) && !work.isIncidental && !isLeased(work, on: machine)
                && !terms.approval.covers(work, on: machine)
        }
        guard hasArrived else { return }
        node.noticeUntil = now + full
        node.isNoticeRenewed = true
    }

    /// Sets the time of the drain: after the notice, after the end of the admission, and after a pause.
    ///
    /// - Parameter request: the pending request that would keep the node; nil if there is none.
    func schedule(_ node: inout LeavingNode, keptBy request: KeepRequest?, after earlier: LeavingNode?) {
        // An end that is overdue has not happened, so the node must not be due either.
        let due = max(node.noticeUntil ?? now, end.map { max($0.at, now + .seconds(1)) } ?? node.noticeUntil ?? now)
        node.drainAt = due
        node.pausedUntil = earlier?.pausedUntil
        guard let request else { return }
        var until = node.pausedUntil ?? max(due, now) + Self.longestPause
        if until + Self.afterOutage < now, earlier?.heldBy == nil { until = now + Self.afterOutage }
        node.pausedUntil = until
        node.pausedBy = until > now ? request.title : nil
        node.drainAt = max(due, until)
    }
}
