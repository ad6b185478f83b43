import KubeCore

/// Whether the scheduler can place new pods without stopping others, in whichever order and on whichever nodes it does that.
struct Placement {
    /// In a larger set of nodes, the scheduler compares the victims of only a sample, which can lack the placeholders.
    private static let comparedNodes: Int = 100

    private let loads: NodeLoads
    private let starting: [RankedPods]

    /// - Parameter starting: all pods that are about to start.
    init(of starting: [RankedPods], _ loads: NodeLoads) {
        self.loads = loads
        self.starting = starting.map { ranked in
            // Unlike its template, the running pods of a workload include injected sidecars. An operator's pods can differ.
            guard let workload = ranked.workload, Neighbors.podOwners.contains(workload.kind) else { return ranked }
            var pods: RankedPods = ranked
            for pod in loads.pods(of: workload, in: ranked.namespace).values {
                pods.demand.resources.merge(pod.resources.filter { !$0.key.contains("/") }, uniquingKeysWith: max)
            }
            return pods
        }
    }

    /// How many running pods can be stopped for one of the starting sets; 0 if all its pods find room.
    func victims(ofSet index: Int) -> Int {
        let pods: RankedPods = starting[index]
        let keys: [String] = Array(pods.demand.topologyKeys)
        let suitable: [(key: String, value: NodeLoads.Offer)] = loads.offers.lazy.filter { $1.suits(pods, named: $0) }
        // Interlock cannot tell which domain is left to the pods, so each of them must do.
        let domains: [[String?]: [(key: String, value: NodeLoads.Offer)]] = Dictionary(grouping: suitable) {
            name, offer in
            keys.map { $0 == NodeLabels.hostname ? name : offer.labels[$0] }
        }
        // Pods that avoid each other need a node each, and a pod of another set can keep them off a whole node.
        let perNode: Int = pods.avoids(pods.labels, in: pods.namespace) ? 1 : pods.count
        let sizes: [Int?] = starting.map { rival in
            pods.avoids(rival.labels, in: rival.namespace) || rival.avoids(pods.labels, in: pods.namespace)
                ? nil : pods.demand.places(takenBy: rival.demand)
        }
        return domains.values.reduce(0) { $0 + victims(ofSet: index, on: $1, perNode: perNode, sizes: sizes) }
    }

    /// - Parameter sizes: for each starting set, the places that one of its pods takes; nil if it takes the whole node.
    private func victims(
        ofSet index: Int, on nodes: [(key: String, value: NodeLoads.Offer)], perNode: Int, sizes: [Int?]
    ) -> Int {
        let pods: RankedPods = starting[index]
        // With so many places, the other nodes need no visit, wherever the other sets go.
        let enough: Int = starting.indices.reduce(0) {
            $0 + starting[$1].count * ($1 == index ? 1 : sizes[$1] ?? perNode)
        }
        var (places, victims): (Int, Int) = (0, 0)
        // For each other set, the most places that one of its pods can take away.
        var taken: [Int: Int] = [:]
        for (name, offer) in nodes {
            let room = NodeRoom(
                offer, loads.occupants[name] ?? [:], for: pods, isExpendable: loads.isExpendable,
                usingPlaceholders: nodes.count <= Self.comparedNodes)
            let usable: Int = sizes.contains(nil) ? min(room.places, perNode) : room.places
            var left: Int = room.places
            for (other, rival) in starting.enumerated() where other != index && offer.suits(rival, named: name) {
                let each: Int = min(room.places, sizes[other] ?? .max)
                taken[other] = max(taken[other] ?? 0, min(each, usable))
                left -= each * rival.count
            }
            places += usable
            if places >= enough { return 0 }
            if left < perNode { victims += room.victims }
        }
        return taken.reduce(places) { $0 - $1.value * starting[$1.key].count } < pods.count ? victims : 0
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

    init(
        _ offer: NodeLoads.Offer, _ occupants: [ObjectKey: NodeLoads.Occupant], for pods: RankedPods,
        isExpendable: (NodeLoads.Occupant) -> Bool, usingPlaceholders: Bool
    ) {
        // Terminating pods hold their room too, because the scheduler does not wait for them.
        let held: [(pod: NodeLoads.Occupant, repels: Bool)] = occupants.compactMap { key, pod in
            usingPlaceholders && isExpendable(pod) && pod.priority < pods.priority.value
                ? nil : (pod, pod.repels(pods, from: key.namespace))
        }
        let holders: [NodeLoads.Occupant] = held.map(\.pod)
        let repelling: [NodeLoads.Occupant] = held.filter(\.repels).map(\.pod)
        let lower: [NodeLoads.Occupant] = holders.filter { $0.priority < pods.priority.value }
        let requests: [String: Int] = pods.demand.resources
        var free: [String: Int] = offer.resources
        for (name, amount) in holders.lazy.flatMap(\.resources) { free[name, default: 0] -= amount }
        // The host ports of the running pods are unknown.
        let isBlocked: Bool = !repelling.isEmpty || (pods.demand.hasHostPort && !holders.isEmpty)
        let fitting: Int = isBlocked ? 0 : max(0, requests.map { (free[$0.key] ?? 0) / $0.value }.min() ?? 0)
        let lacking: [String: Int] = requests.mapValues { $0 * (fitting + 1) }.filter { free[$0.key] ?? 0 < $0.value }
        let makesRoom: Bool =
            lacking.allSatisfy { name, amount in
                lower.reduce(free[name] ?? 0) { $0 + ($1.resources[name] ?? 0) } >= amount
            } && !repelling.contains { $0.priority >= pods.priority.value && !$0.isTerminating }
        let inTheWay: Int = held.count { pod, repels in
            pod.priority < pods.priority.value && !pod.isTerminating && !isExpendable(pod)
                && (pods.demand.hasHostPort || repels
                    || pod.resources.keys.contains { lacking[$0] != nil })
        }
        (places, victims) = (fitting, makesRoom ? inTheWay : 0)
    }
}
