import InterlockAPI
import JSON
import KubeCore

/// Keeps apart what several agents have added to one workload, so that the halt or the budget of one ends only its own replicas.
///
/// The shares are stacked on the size to which the entry's ending returns. Interlock does not see the writes of people, so whatever
/// has disappeared is taken from the top.
extension CountedWorkload {
    private static let mostShares: Int = 16

    var sizeField: String { kind == .job ? "parallelism" : "replicas" }

    private var base: Int { size(in: .object(ending?.patch ?? [:])) ?? 0 }

    func size(in spec: JSONValue?) -> Int? { spec?[sizeField]?.integerValue.map { Int(Int32(clamping: $0)) } }

    private func addedReplicas(in spec: JSONValue?) -> Int { max(0, (size(in: spec) ?? 1) - base) }

    /// The size without what the last agent has added; nil if that agent has added everything, or if it is unknown.
    var sizeBelowLastShare: Int? {
        let size: Int = base + Array(shares.dropLast()).replicas
        return size > 0 || (ending?.isCreated != true && ending?.patch[sizeField] != nil) ? size : nil
    }

    /// Whether an end at this size would remove replicas of another agent.
    package func hasShares(above patch: JSONObject, besides agent: String?) -> Bool {
        shares.indices.contains {
            shares[$0].agent != agent && shares[$0].replicas > 0
                && Array(shares[...$0]).replicas > addedReplicas(in: .object(patch))
        }
    }

    /// Call it for the new entry of an increase, once that has its agent and its ending.
    mutating func addShare(of workload: WorkloadChange) {
        let last: WorkloadEnding? = workload.earlierEnding
        guard let earlier = workload.counted, earlier.agent != nil, earlier.isReleased != true,
            last != nil || (earlier.ending == nil && earlier.uid == uid), last?.isCreated == ending?.isCreated
        else { return }
        let (before, after) = (addedReplicas(in: workload.change.before), addedReplicas(in: workload.change.after))
        shares = earlier.shares.isEmpty ? [AgentShare(of: earlier, max(1, before))] : earlier.shares
        // What cannot be taken back has a share without replicas, so that a halt still lists it.
        for index in shares.indices where last == nil { shares[index].replicas = 0 }
        lowerShares(to: workload.change.before)
        // The order matters only for whose replicas go first, so agents that take turns give it up.
        let place: Int? = shares.lastIndex { $0.agent == agent }
        if let place, place == shares.count - 1 || shares.count >= Self.mostShares {
            shares[place].replicas += max(0, after - before)
        } else {
            shares.append(AgentShare(of: self, max(0, after - before)))
        }
        if shares.allSatisfy({ $0.agent == agent }) { shares = [] }
    }

    /// An agent that scales the workload down gives up its own replicas first.
    mutating func lowerShare(of agent: String?, by change: TargetChange, beside leases: inout [WorkloadLease]) {
        guard !shares.isEmpty, addedReplicas(in: change.after) < addedReplicas(in: change.before) else { return }
        lowerShares(to: change.before)
        remove(shares.replicas - addedReplicas(in: change.after), of: [agent], beside: &leases)
        lowerShares(to: change.after)
    }

    /// Removes the replicas that a spec no longer has.
    mutating func lowerShares(to spec: JSONValue?) {
        var noLeases: [WorkloadLease] = []
        remove(shares.replicas - addedReplicas(in: spec), of: shares.map(\.agent), beside: &noLeases)
    }

    /// Removes replicas of some agents from the top. The leases above them then return to a size without those.
    mutating func remove(_ count: Int = .max, of agents: [String?], beside leases: inout [WorkloadLease]) {
        var rest: Int = count
        for index in shares.indices.reversed()
        where rest > 0 && shares[index].replicas > 0 && agents.contains(shares[index].agent) {
            let removed: Int = min(rest, shares[index].replicas)
            shares[index].replicas -= removed
            rest -= removed
            let bottom: Int = base + Array(shares[...index]).replicas
            for (place, lease) in leases.enumerated() where lease.isOn(self) && lease.endedAt == nil {
                guard let level = size(in: .object(lease.ending.patch)), level > bottom else { continue }
                leases[place].ending.patch[sizeField] = max(bottom, level - removed).json
            }
            // The first share also says who created the workload.
            if shares[index].replicas == 0, index > 0 || ending?.isCreated != true { shares.remove(at: index) }
        }
    }

    /// A lease whose agent has no replicas left becomes that of the agent whose replicas it still ends.
    func handOver(_ leases: inout [WorkloadLease]) {
        guard ending != nil,
            let (heir, heirsUser) = (shares.last.map { ($0.agent, $0.user) } ?? agent.map { ($0, user) })
        else { return }
        for index in leases.indices where leases[index].name == name && leases[index].agent != heir {
            let lease: WorkloadLease = leases[index]
            guard lease.id == id, lease.isOn(self), lease.endedAt == nil, lease.policy == nil, lease.isRevoked != true,
                lease.ending.isCreated != true, !shares.contains(where: { $0.agent == lease.agent })
            else { continue }
            (leases[index].agent, leases[index].user) = (heir, heirsUser)
            (leases[index].task, leases[index].endsWithTask) = (nil, nil)
        }
    }

    /// The entry with only what some agents have added; nil if that is nothing. As under a lease, a workload stops as a whole
    /// with the agent that created it.
    func part(where isEnded: (AgentShare) -> Bool) -> CountedWorkload? {
        guard let first = shares.first else { return self }
        let own: [AgentShare] = shares.filter(isEnded)
        if own.isEmpty { return nil }
        if own == shares || (ending?.isCreated == true && isEnded(first)) { return self }
        var (part, lowering) = (self, WorkloadEnding())
        let all: Int = base + shares.replicas
        lowering.patch = [sizeField: (all - own.replicas).json]
        lowering.sizes = ending?.sizes.filter { $0.key == "/" + sizeField } ?? [:]
        (lowering.knownAt, lowering.isDisguised) = (ending?.knownAt, ending?.isDisguised)
        (part.shares, part.ending) = (own, own.replicas > 0 && ending != nil ? lowering : nil)
        return part
    }

    /// What exhausted budgets end of it; nil if that is nothing. The budget of one agent must not end what another has added.
    package func part(chargedTo scopes: [SpendScope]) -> CountedWorkload? {
        func isCharged(_ name: String?) -> Bool {
            scopes.contains { $0.counts(namespace: namespace, agent: name, task: name == agent ? task : nil) }
        }
        return !shares.isEmpty || isCharged(agent) ? part { isCharged($0.agent) } : nil
    }

    /// The ending for a budget's lease; nil if nothing is left of it. If the shares or the budgets have changed since its notice,
    /// it keeps only the replicas of its own agent, and the others get their own notice afterward.
    package func ending(announcedBy lease: WorkloadLease, chargedTo scopes: [SpendScope]) -> WorkloadEnding? {
        guard let due = part(chargedTo: scopes), WorkloadLease(due).agent == lease.agent else { return nil }
        let ending: WorkloadEnding? =
            due.ending?.patch == lease.ending.patch ? due.ending : part { $0.agent == lease.agent }?.ending
        return ending?.patch == lease.ending.patch ? lease.ending : ending
    }
}

extension WorkloadList {
    /// Updates the shares from a reading of the workload, unless an admission has changed the entry since. An agent without any
    /// stops paying for the others.
    mutating func followShares(of entry: CountedWorkload, spec: JSONValue?, at now: Timestamp) {
        // Only when a budget's end is complete does it say whose replicas are gone.
        guard entries.contains(entry),
            !leases.contains(where: {
                $0.policy != nil && $0.endedAt == nil && $0.until ?? now <= now && $0.isOn(entry)
            })
        else { return }
        var next: CountedWorkload = entry
        next.lowerShares(to: spec)
        if let last = next.shares.last, !next.shares.contains(where: { $0.agent == entry.agent }) {
            (next.agent, next.user, next.task, next.taskUID, next.change) = (last.agent, last.user, nil, nil, nil)
        }
        if next.shares.isEmpty { next.dropEnding() }
        if next.shares.allSatisfy({ $0.agent == next.agent }) { next.shares = [] }
        next.handOver(&leases)
        replace(entry, by: next, at: now.withoutFraction)
    }
}

extension AgentShare {
    fileprivate init(of entry: CountedWorkload, _ count: Int) {
        self.init()
        (agent, user, replicas) = (entry.agent, entry.user, count)
    }
}

extension [AgentShare] {
    var replicas: Int { reduce(0) { $0 + Int(Int32(clamping: $1.replicas)) } }
}
