import InterlockAPI
import KubeCore

/// The order in which the nodes of a pool are removed. Plans and removals both use it.
///
/// Empty nodes come first, then those that were announced or approved, then nodes that were never admitted, then nodes that
/// came with a lease that ends. Among equals, the node that loses the least work comes first.
struct RemovalOrder: Sendable {
    /// Why a node exists. The earlier cases have the weaker claim to stay.
    private enum Origin: Int {
        case neverAdmitted, leased
        /// It looks older than the lease, but the pool has no room for it without that lease. This also covers a difference
        /// between the clocks of the API server and the controller.
        case keptByLease
        case admitted
    }

    private struct Candidate {
        let machine: Fleet.Machine
        /// Nil if its pods are unknown.
        let work: [Work]?
        /// What decides before the loss does.
        let standing: [Int]
    }

    private let machines: [Fleet.Machine]
    private let terms: RemovalTerms
    /// The size that the pool falls to.
    private let size: Int
    private var origins: [String: Origin] = [:]
    private let now: Timestamp

    /// - Parameters:
    ///   - admitted: the size that is admitted now.
    ///   - size: the size after the removal.
    init(_ machines: [Fleet.Machine], admitted: Int, fallingTo size: Int, terms: RemovalTerms, at now: Timestamp) {
        self.machines = machines
        self.terms = terms
        self.size = size
        self.now = now
        var filled = 0
        for machine in machines.sorted(by: { ($0.created, $0.name) < ($1.created, $1.name) }) {
            filled += machine.size
            let highest = terms.history.filter { $0.at.map { $0 >= machine.created } ?? true }.map(\.from)
                .reduce(admitted, max)
            if filled > highest {
                origins[machine.uid] = .neverAdmitted
            } else if let since = terms.leasedSince, filled > size {
                origins[machine.uid] = machine.isCreated(since: since) ? .leased : .keptByLease
            } else if let since = terms.leasedSince, machine.created > since {
                // A node of the lease's own second may be older than the lease, and the pool has room for it without one.
                origins[machine.uid] = .leased
            }
        }
    }

    /// The machines, starting with the first to be removed.
    ///
    /// - Parameters:
    ///   - earlier: the nodes that were leaving, by UID. Only an empty node comes before one that has its notice, so that no
    ///     second notice follows the first.
    ///   - isSettled: whether the earlier choice stands, because the pods of the other nodes were not read.
    func sorted(with pods: [String: NodePods], after earlier: [String: LeavingNode], isSettled: Bool = false)
        -> [Fleet.Machine]
    {
        // If older work runs on a new node, that node may replace a lost one, and its age does not show whose it is.
        let hasMovedWork: Bool = machines.contains {
            origins[$0.uid] == .leased && seniority(of: $0.pods(in: pods)) > 0
        }
        let candidates = machines.map { machine in
            var origin: Origin = origins[machine.uid] ?? .admitted
            if hasMovedWork, origin == .admitted, terms.leasedSince.map(machine.isCreated) == true { origin = .leased }
            let (pods, before) = (machine.pods(in: pods), earlier[machine.uid])
            let (wasChosen, isEvictable) = (before?.isChosen == true, machine.obstacle(among: pods) == nil)
            let standing: [Int] = [
                isSettled && wasChosen ? 0 : 1, machine.isFree(pods) ? 0 : 1,
                before?.noticeUntil.map { Int(clamping: $0.microseconds) } ?? .max,
                isEvictable && terms.approval.covers(machine, pods) ? 0 : 1,
                origin.rawValue, origin == .leased ? seniority(of: pods) : 0, wasChosen ? 0 : 1, isEvictable ? 0 : 1,
            ]
            return Candidate(machine: machine, work: pods.work, standing: standing)
        }
        var first = rank(candidates, lost: [])
        // A job that loses one node is lost on all, so its other nodes cost nothing more.
        let lost = first.removeSurplus(over: size).flatMap { $0.pods(in: pods).pods }.map(\.owner)
        return rank(candidates, lost: Set(lost))
    }

    /// By how many seconds the oldest job on a node is older than the lease that ends.
    private func seniority(of pods: NodePods) -> Int {
        guard let since = terms.leasedSince, let begun = pods.pods.compactMap(\.jobStarted).min() else { return 0 }
        return max(0, Int(clamping: (since.withoutFraction - begun).components.seconds))
    }

    /// A job on several nodes frees as many of them as must go, so its loss is shared among that many.
    private func rank(_ candidates: [Candidate], lost: Set<WorkOwner>) -> [Fleet.Machine] {
        var spans: [WorkOwner: Int] = [:]
        var losses: [WorkOwner: Loss] = [:]
        for work in candidates.flatMap({ $0.work ?? [] }) where work.owner.stopsAsWhole {
            spans[work.owner, default: 0] += 1
            losses[work.owner] = losses[work.owner] ?? work.loss(at: now)
        }
        let surplus = machines.size - size
        let ranked = candidates.map { candidate in
            let machine = candidate.machine
            let needed = (surplus + max(1, machine.size) - 1) / max(1, machine.size)
            let loss = candidate.work?.reduce(Loss()) { sum, work in
                let span = spans[work.owner] ?? 1
                if span > 1, lost.contains(work.owner) { return sum }
                return sum.adding(losses[work.owner] ?? work.loss(at: now), sharedBy: min(span, needed))
            }
            // Among equals, the nodes of one job stay together.
            let job = candidate.work?.first { spans[$0.owner] ?? 1 > 1 }?.owner.sortKey ?? ""
            let age = Int(clamping: (now - machine.created).components.seconds)
            return (
                machine: machine, standing: candidate.standing,
                rest: (loss ?? .unknown, job, machine.state == .current ? 1 : 0, machine.size, age, machine.name)
            )
        }
        return ranked.sorted {
            $0.standing == $1.standing ? $0.rest < $1.rest : $0.standing.lexicographicallyPrecedes($1.standing)
        }.map(\.machine)
    }

    /// The worst that a provider can choose: the greatest loss first, and a second node of a job after all others.
    static func worstFirst(_ machines: [Fleet.Machine], with pods: [String: NodePods], at now: Timestamp)
        -> [Fleet.Machine]
    {
        let losses = machines.map { machine -> (machine: Fleet.Machine, work: [Work]?, loss: Loss) in
            let work: [Work]? = machine.pods(in: pods).work
            let loss: Loss? = work?.reduce(Loss()) { $0.adding($1.loss(at: now)) }
            return (machine, work, loss ?? .unknown)
        }
        let sorted = losses.sorted { $0.loss == $1.loss ? $0.machine.name < $1.machine.name : $0.loss > $1.loss }
        var lost: Set<WorkOwner> = []
        var adding: [Fleet.Machine] = []
        var others: [Fleet.Machine] = []
        for (machine, work, _) in sorted {
            let addsLoss = work?.contains { !$0.owner.stopsAsWhole || !lost.contains($0.owner) } ?? true
            if addsLoss { adding.append(machine) } else { others.append(machine) }
            lost.formUnion((work ?? []).map(\.owner))
        }
        return adding + others
    }
}

extension [Fleet.Machine] {
    /// How much of the pool's size they take.
    var size: Int { reduce(0) { $0 + $1.size } }

    /// Removes and returns the first machines that bring the rest down to `size`. It keeps those that a later, larger one
    /// makes needless.
    mutating func removeSurplus(over size: Int) -> [Fleet.Machine] {
        var chosen: [Fleet.Machine] = []
        var missing = self.size - Swift.max(0, size)
        for machine in self where missing > 0 {
            chosen.append(machine)
            missing -= machine.size
        }
        for index in chosen.indices.reversed() where chosen[index].size <= -missing {
            missing += chosen.remove(at: index).size
        }
        let uids = Set(chosen.map(\.uid))
        removeAll { uids.contains($0.uid) }
        return chosen
    }
}

extension Fleet.Machine {
    func pods(in pods: [String: NodePods]) -> NodePods {
        node.map { pods[$0] ?? .unknown("they were not read") } ?? .known([])
    }

    /// Whether it can be removed without a loss, and nobody has asked to keep it.
    func isFree(_ pods: NodePods) -> Bool { pods.isEmpty && !isProtected }

    /// Why it cannot be drained now; nil if all its pods may go.
    func obstacle(among pods: NodePods) -> String? {
        isProtected ? "it has the annotation \(KarpenterKey.doNotDisrupt)" : pods.obstacle
    }

    /// The API server records the creation in whole seconds.
    func isCreated(since time: Timestamp) -> Bool { created >= time.withoutFraction }
}
