/// Places new pods on the nodes of a cluster, to see whether the scheduler would have to stop others.
struct Placement {
    let loads: NodeLoads
    private let nodes: [(key: String, value: NodeLoads.Offer)]
    private var rooms: [String: NodeRoom] = [:]

    init(_ loads: NodeLoads) { (self.loads, nodes) = (loads, loads.offers.sorted { $0.key < $1.key }) }

    /// - Returns: how many running pods can be stopped for those that find no room.
    mutating func place(_ count: Int, of ranked: RankedPods, in namespace: String) -> Int {
        var (pods, missing, victims): (RankedPods, Int, Int) = (ranked, count, 0)
        // Unlike its template, the running pods of a workload include injected sidecars. An operator's pods can differ.
        if let workload = pods.workload, Neighbors.podOwners.contains(workload.kind) {
            for pod in loads.pods(of: workload, in: namespace).values {
                pods.demand.resources.merge(pod.resources.filter { !$0.key.contains("/") }, uniquingKeysWith: max)
            }
        }
        for (name, offer) in nodes where missing > 0 && offer.suits(pods, named: name) {
            var room: NodeRoom = rooms[name] ?? NodeRoom(offer, Array((loads.occupants[name] ?? [:]).values))
            let placed: Int = room.place(missing, of: pods)
            if placed < missing { victims += room.victims(of: pods) }
            // Interlock cannot tell which nodes are left to confined pods, so each of them must do.
            if !pods.demand.isConfined { (missing, rooms[name]) = (missing - placed, room) }
        }
        return missing > 0 ? victims : 0
    }
}

/// What new pods can take of a node without stopping any work.
private struct NodeRoom {
    private let holders: [NodeLoads.Occupant]
    private var free: [String: Int]

    init(_ offer: NodeLoads.Offer, _ occupants: [NodeLoads.Occupant]) {
        // A negative priority marks pods that exist to give way. The scheduler does not wait for other terminating pods.
        holders = occupants.filter { $0.priority >= 0 }
        free = offer.resources
        for (name, amount) in holders.lazy.flatMap(\.resources) { free[name, default: 0] -= amount }
    }

    /// - Returns: how many of the pods are certain to find room.
    mutating func place(_ count: Int, of pods: RankedPods) -> Int {
        guard !holders.contains(where: { $0.avoidsOthers || pods.conflictsWithOthers }) else { return 0 }
        let requests: [String: Int] = pods.demand.resources
        let placed: Int = max(0, requests.reduce(count) { min($0, (free[$1.key] ?? 0) / max(1, $1.value)) })
        free.merge(requests.mapValues { -$0 * placed }, uniquingKeysWith: +)
        return placed
    }

    /// The running pods that can be in the way of one more pod. The scheduler stops none if even all of them would not make room.
    func victims(of pods: RankedPods) -> Int {
        let lower: [NodeLoads.Occupant] = holders.filter { $0.priority < pods.priority.value }
        let lacking: [String: Int] = pods.demand.resources.filter { free[$0.key] ?? 0 < $0.value }
        let makesRoom: Bool = lacking.allSatisfy { name, amount in
            lower.reduce(free[name] ?? 0) { $0 + ($1.resources[name] ?? 0) } >= amount
        }
        guard makesRoom else { return 0 }
        return lower.count { pod in
            !pod.isTerminating
                && (pods.conflictsWithOthers || pod.avoidsOthers || pod.resources.keys.contains { lacking[$0] != nil })
        }
    }
}
