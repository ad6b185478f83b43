import Gate
import InterlockAPI
import KubeCore

/// Finds the running work that a change of a pool would stop.
package struct EvictionSurvey: Sendable {
    private let pool: GPUNodePoolStatus
    private let before: GPUNodePoolSpec
    /// How much of the existing nodes can stay, in the unit of `before`.
    private let size: Int
    private let isChosenByProvider: Bool

    /// Nil if the change removes no node, whatever runs on them.
    ///
    /// - Parameters:
    ///   - before: the admitted spec without leases. The end of a lease is not this change's doing.
    ///   - after: nil for a deletion.
    package init?(from before: GPUNodePoolSpec, to after: GPUNodePoolSpec?, of pool: GPUNodePoolStatus) {
        guard before.hasMachines else { return nil }
        self.pool = pool
        self.before = before
        guard let after, after.hasSameTarget(as: before) else {
            // An object that was there before the pool keeps its nodes. Any other takes them with it.
            if before.isReference { return nil }
            (size, isChosenByProvider) = (0, true)
            return
        }
        if after.replacesNodes(of: before) {
            size = 0
            isChosenByProvider = !before.isKarpenterLimit || after.instanceType == before.instanceType
            return
        }
        // A lease of the pool's own lowers it to its floor, only later.
        let isLeased = after.lease != nil && after.lease != before.lease
        let wanted = isLeased ? min(after.floor, after.desiredReplicas) : after.desiredReplicas
        // The same number can mean GPUs now where it meant nodes.
        let largest = pool.machines.map(\.gpusPerNode).reduce(max(1, before.gpusPerNode), max)
        size = after.countsGPUs && !before.countsGPUs ? wanted / largest : wanted
        isChosenByProvider = !before.isKarpenterLimit
        guard size < before.desiredReplicas, !after.waitsForPods else { return nil }
    }

    /// The nodes whose pods `evictions(among:with:at:)` needs. Lowering an unused limit needs none.
    package func nodesToRead(among machines: [Fleet.Machine]) -> Set<String> {
        let staying = Self.staying(machines)
        return staying.size > size ? Set(staying.compactMap(\.node)) : []
    }

    /// Nil if only empty nodes would be removed.
    package func evictions(among machines: [Fleet.Machine], with pods: [String: NodePods], at now: Timestamp)
        -> PlannedEvictions?
    {
        let staying = Self.staying(machines)
        let lease = pool.activeLeases.compactMap(\.from).min().map { (since: $0, sizeAfter: before.desiredReplicas) }
        let admitted = pool.admitted?.desiredReplicas ?? before.desiredReplicas
        var rest = RemovalOrder(staying, admitted: admitted, history: pool.scaling, lease: lease, at: now)
            .sorted(with: pods)
        // These leave with or without the change.
        _ = rest.removeSurplus(over: before.desiredReplicas)
        if isChosenByProvider {
            rest.sort { $1.pods(in: pods).loss(at: now).lexicographicallyPrecedes($0.pods(in: pods).loss(at: now)) }
        }
        let busy = rest.removeSurplus(over: size).filter { !$0.pods(in: pods).isEmpty }
        guard !busy.isEmpty else { return nil }
        var evictions = PlannedEvictions()
        evictions.nodes = busy.count
        evictions.isChosenByProvider = isChosenByProvider ? true : nil
        var evicted: [(pod: NodePod, node: String)] = []
        for machine in busy {
            switch machine.pods(in: pods) {
            case .known(let known):
                evicted += known.map { ($0, machine.name) }
                evictions.nodeNames.append(machine.name)
            case .unknown(let reason):
                evictions.unknown = reason
                evictions.gpus += before.countsGPUs ? machine.size : max(1, before.gpusPerNode)
            }
        }
        evictions.nodeNames = Array(evictions.nodeNames.sorted().prefix(PlannedEvictions.maximumNames))
        evictions.list(evicted, at: now)
        return evictions
    }

    /// The worst case by the pool's status alone, for a caller that cannot see its machines.
    package func evictions(unknownBecause reason: String) -> PlannedEvictions? {
        let machines = pool.machines.filter { !$0.isDraining && $0.nodes > 0 }
        var surplus = min(machines.reduce(0) { $0 + before.size(of: $1) }, before.desiredReplicas) - size
        var evictions = PlannedEvictions()
        // The smallest machines make the most nodes.
        for group in machines.sorted(by: { $0.gpusPerNode < $1.gpusPerNode }) where surplus > 0 {
            let each = max(1, before.size(of: group) / min(group.nodes, Int(Int32.max)))
            let nodes = min(group.nodes, (surplus + each - 1) / each)
            evictions.nodes += nodes
            evictions.gpus += nodes * min(max(1, group.gpusPerNode), 1 << 20)
            surplus -= nodes * each
        }
        evictions.unknown = reason
        evictions.isChosenByProvider = isChosenByProvider ? true : nil
        return evictions.nodes > 0 ? evictions : nil
    }

    private static func staying(_ machines: [Fleet.Machine]) -> [Fleet.Machine] {
        machines.filter { !$0.isDraining && $0.state != .beingReplaced }
    }
}

extension PlannedEvictions {
    fileprivate mutating func list(_ evicted: [(pod: NodePod, node: String)], at now: Timestamp) {
        gpus += evicted.reduce(0) { $0 + $1.pod.gpus }
        namespaces = Array(Set(evicted.map(\.pod.key.namespace)).sorted().prefix(Self.maximumNames))
        // By values that time does not change, so that a waiting plan is not written again.
        let sorted = evicted.sorted {
            (-$0.pod.gpus, $0.pod.started ?? now, $0.pod.key.description)
                < (-$1.pod.gpus, $1.pod.started ?? now, $1.pod.key.description)
        }
        pods = sorted.prefix(Self.maximumPods).map { pod, node in
            var listed = EvictedPod()
            listed.namespace = pod.key.namespace
            listed.name = pod.key.name
            listed.node = node
            listed.gpus = pod.gpus
            listed.startedAt = pod.started
            return listed
        }
        omittedPods = evicted.count > pods.count ? evicted.count - pods.count : nil
    }
}

extension GPUNodePoolSpec {
    /// Whether both specs get their nodes from the same object of a provider.
    fileprivate func hasSameTarget(as other: GPUNodePoolSpec) -> Bool {
        if provider.karpenter != nil { return other.provider.karpenter != nil }
        if let own = provider.clusterAPI {
            return own.name == other.provider.clusterAPI?.name && own.kind == other.provider.clusterAPI?.kind
        }
        return isReference && referenceTitle == other.referenceTitle
    }
}
