import Gate
import InterlockAPI
import KubeCore

/// Decides which nodes of a pool are removed, when, and what blocks that.
///
/// A busy node is drained only after an approval that listed it, or after a notice. Until then the choice can be cancelled,
/// because it is made again from the admitted size each time. Nodes of an earlier instance type are replaced one after the
/// other, so that their pods have somewhere to run.
package struct Departures: Sendable {
    /// The most nodes that are chosen at once, so that a status stays small. The next ones follow when these drain.
    static let maximumChosen: Int = 200
    /// The most other nodes whose pods are read.
    static let maximumWatched: Int = 16

    /// The time that the provider gets to report a failure, before the next node of an earlier type is drained.
    private static let pause: Duration = .seconds(30)

    private let fleet: Fleet
    private let spec: GPUNodePoolSpec
    private let terms: RemovalTerms
    private let isTemplateWritten: Bool
    private let earlier: [String: LeavingNode]
    private let now: Timestamp

    /// - Parameters:
    ///   - isTemplateWritten: whether a node that replaces another one would be of the admitted type.
    ///   - earlier: the result of the previous time.
    package init(
        of fleet: Fleet, admitted spec: GPUNodePoolSpec, terms: RemovalTerms, isTemplateWritten: Bool,
        after earlier: [LeavingNode], at now: Timestamp
    ) {
        self.fleet = fleet
        self.spec = spec
        self.terms = terms
        self.isTemplateWritten = isTemplateWritten
        self.earlier = Dictionary(earlier.filter { $0.isChosenByProvider != true }.map { ($0.uid, $0) }) { first, _ in
            first
        }
        self.now = now
    }

    /// The nodes whose pods `leaving(with:)` needs.
    package var nodesToRead: Set<String> {
        let candidates = isDecided ? staying.filter { wasChosen($0) || isRetiring($0) } : staying
        return Set((candidates + watched).compactMap(\.node))
    }

    /// The nodes that should leave. Those with a `drainAt` that has passed must be deleted.
    package func leaving(with pods: [String: NodePods]) -> [LeavingNode] {
        let chosenBefore = Set(staying.filter(wasChosen).map(\.uid))
        let lease = terms.leasedSince.map { (since: $0, sizeAfter: lowestSize) }
        let ranked = RemovalOrder(
            staying, admitted: spec.desiredReplicas, history: terms.history, lease: lease, at: now
        )
        .sorted(
            with: pods, settled: isDecided ? chosenBefore : [],
            notices: earlier.compactMapValues(\.noticeUntil),
            preferred: chosenBefore)
        var leaving = Array(chosen(among: ranked, pods).prefix(Self.maximumChosen))
        var isNext = leaving.isEmpty && isCalm
        let others = Set(watched.map(\.uid)).subtracting(leaving.map(\.uid))
        for machine in ranked + fleet.machines.filter({ !isStaying($0) }) where others.contains(machine.uid) {
            let pods = machine.pods(in: pods)
            // Where the new type cannot be had, the other old nodes keep their pods running.
            let mayGo = pods.isEmpty || !fleet.isFailing && (wasChosen(machine) || isNext && isEvictable(pods))
            if machine.state == .ofEarlierType, fleet.removesSurplus, isTemplateWritten, mayGo {
                let cause = DrainCause("the pool has a different instance type", remedy: "restore the previous type")
                leaving.append(removed(machine, .outdated, pods, cause: cause))
                isNext = false
            } else {
                leaving.append(followed(machine, pods))
            }
        }
        return leaving.sorted { ($0.since, $0.name) < ($1.since, $1.name) }
    }

    // MARK: Choosing

    private var staying: [Fleet.Machine] { fleet.machines.filter(isStaying) }

    /// A node that the provider replaces is no surplus: removing its empty replacement would start that again.
    private func isStaying(_ machine: Fleet.Machine) -> Bool {
        switch machine.state {
        case .current, .outdated, .ofEarlierType: true
        case .beingReplaced: spec.desiredReplicas <= 0
        case .draining: false
        }
    }

    private func isRetiring(_ machine: Fleet.Machine) -> Bool { terms.retiring.contains(machine.uid) }

    private var lowestSize: Int { max(0, min(spec.desiredReplicas, terms.foreseen?.size ?? .max)) }

    private var surplus: Int { fleet.removesSurplus ? max(0, staying.size - lowestSize) : 0 }

    private func chosen(among ranked: [Fleet.Machine], _ pods: [String: NodePods]) -> [LeavingNode] {
        guard fleet.removesSurplus else {
            // A write of the limit can fail for a moment. The notices that are running continue meanwhile.
            guard staying.size > lowestSize else { return [] }
            return ranked.compactMap { earlier[$0.uid] }.filter { $0.reason == .surplus }
        }
        var rest = ranked.filter { !isRetiring($0) }
        let idle = DrainCause("the pool's GPUs are idle", remedy: "use them")
        var chosen = ranked.filter(isRetiring).map { removed($0, .surplus, $0.pods(in: pods), cause: idle) }
        chosen += rest.removeSurplus(over: spec.desiredReplicas).map {
            removed($0, .surplus, $0.pods(in: pods), cause: terms.cause)
        }
        guard let end = terms.foreseen else { return chosen }
        return chosen
            + rest.removeSurplus(over: end.size).map {
                removed($0, .surplus, $0.pods(in: pods), cause: end.cause, before: end)
            }
    }

    /// Those that were listed before come first, so that none is forgotten while it exists.
    private var watched: [Fleet.Machine] {
        let all = fleet.machines.filter { $0.state != .current }
        let known = all.filter { earlier[$0.uid] != nil }
        return Array((known + all.filter { earlier[$0.uid] == nil }).prefix(Self.maximumWatched))
    }

    /// Whether no node is on its way in or out.
    private var isCalm: Bool {
        fleet.machines.allSatisfy { isStaying($0) && ($0.isReady || $0.state != .current) }
    }

    private func wasChosen(_ machine: Fleet.Machine) -> Bool { earlier[machine.uid]?.isChosen == true }

    /// Whether the earlier choice covers the surplus, so that the pods of the other nodes need not be read.
    private var isDecided: Bool { staying.filter { isSettled($0) || isRetiring($0) }.size >= surplus }

    /// Whether the choice needs no second look. When a notice ends, a node that has become empty can still take its place.
    private func isSettled(_ machine: Fleet.Machine) -> Bool {
        guard let node = earlier[machine.uid], let drainAt = node.drainAt, node.heldBy == nil else { return false }
        return drainAt > now || node.noticeUntil == nil
    }

    /// Whether a drain would end. Otherwise the old node would cost beside its replacement without an end.
    private func isEvictable(_ pods: NodePods) -> Bool { pods.obstacle == nil || spec.evictionDeadline != nil }

    // MARK: Describing

    private func entry(_ machine: Fleet.Machine, _ reason: LeavingReason, _ pods: NodePods) -> LeavingNode {
        LeavingNode(machine, reason, pods, since: earlier[machine.uid]?.since ?? now)
    }

    /// A node that Interlock removes.
    ///
    /// - Parameter end: set if the node is still admitted.
    private func removed(
        _ machine: Fleet.Machine, _ reason: LeavingReason, _ pods: NodePods, cause: DrainCause,
        before end: ForeseenEnd? = nil
    ) -> LeavingNode {
        var node = entry(machine, reason, pods)
        node.leave(because: cause)
        node.admittedUntil = end?.at
        // An end that is overdue has not happened, so the node must not be due either.
        let earliest = end.map { max($0.at, now + .seconds(1)) }
        if pods.isEmpty {
            node.drainAt = earliest ?? min(earlier[machine.uid]?.drainAt ?? now, now)
            return node
        }
        if let blocker = drainBlocker(in: pods) {
            // The notice starts when this ends. A notice without a drain after it would warn of nothing.
            node.heldBy = end == nil ? blocker : nil
            return node
        }
        let noticeUntil = earlier[machine.uid]?.noticeUntil ?? now + notice(for: machine, reason, before: end)
        let due = max(noticeUntil, earliest ?? noticeUntil)
        node.noticeUntil = noticeUntil
        node.drainAt = due
        if due <= now, let obstacle = pods.obstacle {
            // Deleting the machine could not be undone, and would not move the pod.
            node.heldBy = obstacle
            node.drainAt = spec.evictionDeadline.map { due + $0.duration }
        }
        return node
    }

    /// Why a busy node is not drained, whatever notice its pods had.
    private func drainBlocker(in pods: NodePods) -> String? {
        if spec.waitsForPods {
            return Self.remainder(of: pods).map { "\($0), and the pool waits for its pods to finish" }
        }
        if case .unknown = pods { return Self.remainder(of: pods) }
        return terms.halt
    }

    private func notice(for machine: Fleet.Machine, _ reason: LeavingReason, before end: ForeseenEnd?) -> Duration {
        let pause = reason == .outdated && earlier[machine.uid] != nil ? Self.pause : .zero
        if let stated = spec.removal?.notice { return max(stated.duration, pause) }
        let isRecent = terms.hasRecentApproval(at: now)
        if end == nil, terms.approved.contains(machine.name), isRecent || reason == .outdated { return pause }
        // A short lease has a short notice, but it must not shorten that of a node which ran before it.
        if let end, let since = end.leasedSince, machine.isCreated(since: since) { return end.notice }
        return GPUNodePoolSpec.defaultNotice
    }

    /// A node that leaves without Interlock, or whose turn has not come.
    private func followed(_ machine: Fleet.Machine, _ pods: NodePods) -> LeavingNode {
        guard case .draining(let since) = machine.state else {
            var node = entry(machine, .outdated, pods)
            let isStopped = fleet.isFailing && machine.state != .beingReplaced
            node.heldBy = pods.obstacle ?? (isStopped ? "the provider cannot provision its replacement" : nil)
            return node
        }
        var node = entry(machine, earlier[machine.uid]?.reason ?? .draining, pods)
        node.since = min(node.since, since)
        node.trigger = earlier[machine.uid]?.trigger
        node.cause = node.trigger ?? earlier[machine.uid]?.cause
        node.drainAt = since
        node.heldBy = pods.obstacle
        if node.heldBy == nil, now - since > spec.drainTime.duration {
            node.heldBy =
                Self.remainder(of: pods) ?? machine.message
                ?? "the provider has not removed it within \(spec.drainTime)"
        }
        return node
    }

    private static func remainder(of pods: NodePods) -> String? {
        if case .unknown(let reason) = pods { return "its pods are unknown (\(reason))" }
        return pods.pods.first.map { "pod \($0.key) has not terminated" }
    }
}

extension LeavingNode {
    /// Whether Interlock has chosen the node, and does not only report what its provider does.
    package var isChosen: Bool { cause != nil && isChosenByProvider != true }

    init(_ machine: Fleet.Machine, _ reason: LeavingReason, _ pods: NodePods, since: Timestamp) {
        self.init()
        name = machine.name
        uid = machine.uid
        self.reason = reason
        self.since = since
        self.pods = pods.pods.map(\.key.description).sorted().prefix(Self.maximumPods).map(\.self)
        podCount = pods.pods.isEmpty ? nil : pods.pods.count
    }
}

extension NodeRemoval {
    /// The error if it asks for what needs Interlock to choose the nodes.
    func error(whereChosenBy provider: String) -> String? {
        guard busyNodes != .drain || deadline != nil else { return nil }
        return
            "spec.removal supports only notice, because \(provider) chooses and drains the nodes; remove busyNodes and deadline"
    }
}
