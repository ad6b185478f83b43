/// Whether the scheduler can place new pods without stopping others, in whichever order and on whichever nodes it does that.
struct Placement {
    private let loads: NodeLoads
    private let starting: [RankedPods]

    /// - Parameter starting: all pods that are about to start, with their namespaces.
    init(of starting: [(pods: RankedPods, namespace: String)], _ loads: NodeLoads) {
        self.loads = loads
        self.starting = starting.map { ranked, namespace in
            // Unlike its template, the running pods of a workload include injected sidecars. An operator's pods can differ.
            guard let workload = ranked.workload, Neighbors.podOwners.contains(workload.kind) else { return ranked }
            var pods: RankedPods = ranked
            for pod in loads.pods(of: workload, in: namespace).values {
                pods.demand.resources.merge(pod.resources.filter { !$0.key.contains("/") }, uniquingKeysWith: max)
            }
            return pods
        }
    }

    /// How many running pods can be stopped for one of the starting sets; 0 if all its pods find room.
    func victims(ofSet index: Int) -> Int {
        let pods: RankedPods = starting[index]
        var (places, victims): (Int, Int) = (0, 0)
        // For each other set, the most places that one of its pods can take away.
        var taken: [Int: Int] = [:]
        // With so many places, the other nodes need no visit, wherever the other sets go.
        let enough: Int = starting.indices.reduce(0) {
            $0 + starting[$1].count * ($1 == index ? 1 : pods.demand.places(takenBy: starting[$1].demand))
        }
        for (name, offer) in loads.offers where offer.suits(pods, named: name) {
            let room = NodeRoom(offer, Array((loads.occupants[name] ?? [:]).values), for: pods)
            var left: Int = room.places
            for (other, rival) in starting.enumerated() where other != index && offer.suits(rival, named: name) {
                let each: Int = min(room.places, pods.demand.places(takenBy: rival.demand))
                taken[other] = max(taken[other] ?? 0, each)
                left -= each * rival.count
            }
            places += room.places
            if places >= enough, !pods.demand.isConfined { return 0 }
            if left < pods.count { victims += room.victims }
        }
        // Interlock cannot tell which nodes are left to confined pods, so each of them must do.
        let free: Int = taken.reduce(places) { $0 - $1.value * starting[$1.key].count }
        return pods.demand.isConfined || free < pods.count ? victims : 0
    }
}

extension PodDemand {
    /// How many such pods fewer can fit on a node beside the other one.
    fileprivate func places(takenBy other: PodDemand) -> Int {
        resources.map { ((other.resources[$0.key] ?? 0) + $0.value - 1) / $0.value }.max() ?? 0
    }
}

/// What one node has for new pods of one size.
private struct NodeRoom {
    /// How many of them fit without stopping any work.
    let places: Int
    /// The running pods that can be in the way of one more. The scheduler stops none if even all of them would not make room.
    let victims: Int

    init(_ offer: NodeLoads.Offer, _ occupants: [NodeLoads.Occupant], for pods: RankedPods) {
        // A negative priority marks pods that exist to give way. The scheduler does not wait for other terminating pods.
        let holders: [NodeLoads.Occupant] = occupants.filter { $0.priority >= 0 }
        let lower: [NodeLoads.Occupant] = holders.filter { $0.priority < pods.priority.value }
        let requests: [String: Int] = pods.demand.resources
        var free: [String: Int] = offer.resources
        for (name, amount) in holders.lazy.flatMap(\.resources) { free[name, default: 0] -= amount }
        // The host ports of the running pods are unknown.
        let isBlocked: Bool = holders.contains { pods.demand.hasHostPort || $0.repels(pods) }
        let fitting: Int = isBlocked ? 0 : max(0, requests.map { (free[$0.key] ?? 0) / $0.value }.min() ?? 0)
        let lacking: [String: Int] = requests.mapValues { $0 * (fitting + 1) }.filter { free[$0.key] ?? 0 < $0.value }
        let makesRoom: Bool =
            lacking.allSatisfy { name, amount in
                lower.reduce(free[name] ?? 0) { $0 + ($1.resources[name] ?? 0) } >= amount
            } && !holders.contains { $0.priority >= pods.priority.value && !$0.isTerminating && $0.repels(pods) }
        let inTheWay: Int = lower.count { pod in
            !pod.isTerminating
                && (pods.demand.hasHostPort || pod.repels(pods) || pod.resources.keys.contains { lacking[$0] != nil })
        }
        (places, victims) = (fitting, makesRoom ? inTheWay : 0)
    }
}
