import InterlockAPI
import KubeCore

/// The machines and pools on which workloads may run, and how many GPUs of the pools no workload has taken yet.
struct PoolRoom: Sendable {
    let commitments: Commitments
    /// The pools that a request changes; nil for one that it deletes.
    private var changed: [ObjectKey: GPUNodePoolSpec?] = [:]
    private var taken: [String: Int] = [:]
    /// Of the pools, including the changed ones.
    private var revision: Revision
    private let reads: MachineReads?
    /// Whether every pool has room for everything.
    var isEndless = false

    init(_ commitments: Commitments, notingIn reads: MachineReads? = nil) {
        self.commitments = commitments
        self.reads = reads
        revision = commitments.index.revision
    }

    mutating func assume(_ spec: GPUNodePoolSpec?, for key: ObjectKey) {
        changed[key] = .some(spec)
        revision = Revision()
    }

    /// - Parameter pool: as `namespace/name`.
    mutating func take(_ gpus: Int, of pool: String?) {
        if let pool { taken[pool] = min(taken[pool, default: 0] + min(max(0, gpus), 1 << 40), 1 << 40) }
    }

    /// Gives back what a workload has taken, because a request changes it.
    mutating func release(_ gpus: Int, of pool: ObjectKey?) {
        if let pool { taken[pool.description] = max(0, taken[pool.description, default: 0] - gpus) }
    }

    mutating func take(_ size: WorkloadSize) { take(size.gpusOnPool, of: size.pool?.description) }

    func spec(_ key: ObjectKey) -> GPUNodePoolSpec? {
        if let spec = changed[key] { return spec }
        return commitments[key].flatMap { $0.admitted ?? $0.reserved }
    }

    // MARK: Pools that pods name

    /// The pool that the pods name: by Interlock's labels, or by that of the object which the pool governs. This needs
    /// no knowledge of the cluster.
    func pool(selectedBy placement: PodPlacement, in namespace: String) -> ObjectKey? {
        placement.pool(forPodsIn: namespace) ?? placement.selectedSources.compactMap(pool(of:)).min()
    }

    private func pool(of source: NodeSource) -> ObjectKey? {
        (commitments.index.pools(of: source) + changed.keys).filter { self.source(of: $0) == source }.min()
    }

    private func source(of key: ObjectKey) -> NodeSource? {
        spec(key).flatMap { NodeSource($0.provider, in: key.namespace, nameOnNodes: commitments[key]?.nameOnNodes) }
    }

    /// Whether the pods that name a pool can run only there, so that the pool's size limits them.
    func binds(_ placement: PodPlacement, to key: ObjectKey, _ spec: GPUNodePoolSpec) -> Bool {
        if spec.provider.karpenter != nil { return placement.pool(forPodsIn: key.namespace) == key }
        return source(of: key).map(placement.selectedSources.contains) == true && limitsItsNodes(key)
    }

    /// Whether the size of a workload with these pods depends on the room that others have taken. That is so only if
    /// they name a pool that does not bind them.
    func dependsOnRoom(_ placement: PodPlacement, in namespace: String) -> Bool {
        guard let key = pool(selectedBy: placement, in: namespace), let spec = spec(key) else { return false }
        return !binds(placement, to: key, spec)
    }

    // MARK: The cluster

    /// Nil if the cluster is not known, or the pod has no single kind of accelerator.
    func reach(of set: PodSet, _ pod: Accelerators, prices: PriceTable) -> PodReach? {
        guard pod.units.count == 1 || (pod.isNothing && launchesAccelerators(set, prices: prices)) else { return nil }
        let (resource, units): (String?, Int) = pod.units.first.map { ($0.key, $0.value) } ?? (nil, 0)
        let requested: Set<String> = Set(set.devices.resources.keys).union([resource].compactMap(\.self))
        let demand = ClusterChoices.Demand(
            placement: set.placement, resource: resource, gpuUnits: units, requested: requested)
        let reach: PodReach? = reach(of: demand, prices: prices)
        reads?.note(reach, of: demand, in: self)
        return reach
    }

    /// Whether pods without a device select autoscaled accelerator nodes. Those of a DaemonSet launch none.
    func launchesAccelerators(_ set: PodSet, prices: PriceTable) -> Bool {
        set.unlimited == nil && (set.mayCost || !set.placement.selection.isOnlyAboutHardware)
            && commitments.machines.choices(beside: commitments.index.groups, at: prices)?.launchesOnlyAccelerators(
                for: set.placement.selection) == true
    }

    func reach(of demand: ClusterChoices.Demand, prices: PriceTable) -> PodReach? {
        commitments.machines.choices(beside: commitments.index.groups, at: prices)?.reach(of: demand)
    }

    /// The pools that govern every machine on which the pods can run, in order; empty if some machine has none.
    func pools(confining reach: PodReach) -> [ObjectKey] {
        guard reach.isComplete else { return [] }
        return reach.confinement.pools(at: revision) { pools(governingAll: reach.origins) }
    }

    private func pools(governingAll origins: Set<NodeOrigin>) -> [ObjectKey] {
        var keys: Set<ObjectKey> = []
        for origin in origins {
            var key: ObjectKey? = commitments.pool(governing: origin)
            // The request may create the pool, or an admitted task may be about to.
            if case .nodePool(let name)? = origin.source { key = pool(of: .nodePool(name)) ?? key }
            guard let key, keys.contains(key) || limitsItsNodes(key) else { return [] }
            keys.insert(key)
        }
        return keys.sorted()
    }

    /// An object with more nodes than are admitted may not be under Interlock's control yet. A group without a node
    /// here may be one of another cluster.
    private func limitsItsNodes(_ key: ObjectKey) -> Bool {
        guard let spec = spec(key) else { return false }
        if spec.provider.karpenter != nil { return true }
        guard let source = source(of: key),
            spec.provider.nodePool != nil || hasNodes(source)
        else { return false }
        return commitments[key]?.hasMoreNodes(than: spec) != true
    }

    private func hasNodes(_ source: NodeSource) -> Bool {
        let answer: Bool = commitments.machines.sources.contains(source)
        reads?.note(source, hasNodes: answer)
        return answer
    }

    // MARK: Room

    func gpus(of key: ObjectKey) -> Int { spec(key).map { Int(min(PoolCount.gpus.value(of: $0), 1 << 40)) } ?? 0 }

    func room(in key: ObjectKey) -> Int {
        isEndless ? 1 << 40 : max(0, gpus(of: key) - taken[key.description, default: 0])
    }
}
