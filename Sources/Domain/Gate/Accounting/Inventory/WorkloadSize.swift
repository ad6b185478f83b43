import InterlockAPI
import JSON
import KubeCore

/// The GPUs of all pods of a workload, who pays for them, and what they cost.
struct WorkloadSize: Sendable, Hashable {
    /// Pods that can run only on the nodes of some pools.
    struct BoundPods: Sendable, Hashable {
        let pools: [ObjectKey]
        let set: PodSet
        let pod: Accelerators
    }

    /// The pods that have accelerators or take GPU machines, without those that can run only on a pool.
    private(set) var pods: Int = 0
    /// In the units of `Accelerators.unitsPerGPU`.
    private var gpuUnits: Int = 0
    private var gpuUnitsOnPool: Int = 0
    private var gpuUnitsOutside: Int = 0
    /// The pools on which its pods run; if pod sets differ in this, those of the first.
    private(set) var pools: [ObjectKey] = []
    private(set) var boundPods: [BoundPods] = []
    /// Whether some of its pods may run outside of pools. Otherwise pools pay for all, and their sizes limit them.
    private(set) var isUnbound: Bool = false
    /// Whether its pods have accelerators, or may have some.
    private(set) var hasAccelerators: Bool = false
    /// Outside of pools; without the pods whose price is missing.
    private(set) var hourly: Money = .zero
    /// Why it may have more GPUs, and what to do.
    private(set) var unknownGPUs: String?
    /// The same for the GPUs outside of pools.
    private(set) var unknownOutside: String?
    private(set) var unknownPrice: String?
    /// Whether no PriceBook could make its GPUs known.
    private(set) var isUncountable: Bool = false
    /// Nil unless its pods can launch nodes.
    private(set) var nodes: NodePacking?
    /// The part of `hourly` for the room that stays free on those nodes.
    private var unusedHourly: Money = .zero
    private var selections: [NodeSelection] = []
    /// What the price assumes.
    private(set) var assumption: String?
    /// What the pods ask for that the pool which they name does not have.
    private(set) var contradiction: String?
    /// What the pods have to select to run on the pool that they name.
    private(set) var missingLabel: String?

    /// Of no workload.
    init() {}

    /// - Parameters:
    ///   - copies: the number of workloads with this shape.
    ///   - named: the pool that the change of a Job names.
    init(
        of shape: WorkloadShape?, _ bound: WorkloadShape.Bound = .most, copies: Int = 1, in namespace: String,
        on named: ObjectKey? = nil, _ pools: PoolRoom, prices: PriceTable
    ) {
        guard let shape else { return }
        if let reason = shape.unknown {
            (hasAccelerators, isUnbound, isUncountable) = (true, true, true)
            (unknownGPUs, unknownOutside) = (reason, reason)
        }
        for var set in shape.podSets
        where set.mayCost || named != nil || pools.launchesAccelerators(set, prices: prices) {
            set.count = min(shape.count(of: set, bound) * copies, 1 << 20)
            if bound != .most { set.unlimited = nil }
            let key = named ?? pools.pool(selectedBy: set.placement, in: namespace)
            add(set, in: namespace, on: key, isNamed: named != nil, pools, prices)
        }
    }

    private mutating func add(
        _ set: PodSet, in namespace: String, on key: ObjectKey?, isNamed: Bool, _ pools: PoolRoom, _ prices: PriceTable
    ) {
        let spec = key.flatMap(pools.spec)
        let gpuClass = spec?.onlyGPUClass ?? prices.onlyClass(for: set.placement)
        let pod = set.devices.accelerators(claims: set.claims, prices: prices, gpuClass: gpuClass)
        let own = min(pod.total, 1 << 30) * set.count
        var paid: Int = 0
        var binding: [ObjectKey] = []
        var reach: PodReach?
        if let key, let spec, fits(set, pod, on: key, spec, isNamed: isNamed, prices) {
            if self.pools.isEmpty { self.pools = [key] }
            if pools.binds(set.placement, to: key, spec) { binding = [key] }
            // Unless the pods provably run on the pool, the pool covers no more GPUs than it has available.
            let room = key == pool ? pools.room(in: key) * Accelerators.unitsPerGPU - gpuUnitsOnPool : 0
            paid = binding.isEmpty ? min(own, max(0, room)) : own
            if key == pool { gpuUnitsOnPool += paid }
            if own > paid { reach = pools.reach(of: set, pod, prices: prices) }
        } else {
            reach = pools.reach(of: set, pod, prices: prices)
            binding = reach.map(pools.pools(confining:)) ?? []
            // Pods that only ask for hardware have not chosen the pool of another namespace, which other policies may
            // limit. They must not escape their own limits because no other machine fits at the moment.
            if binding.contains(where: { $0.namespace != namespace }), set.placement.selection.isOnlyAboutHardware {
                binding = []
            }
            if self.pools.isEmpty { self.pools = binding }
            if !binding.isEmpty, binding == self.pools { gpuUnitsOnPool += own }
        }
        guard
            !pod.isNothing || prices.hasOnlyGPUMachines(at: set.placement)
                || pools.launchesAccelerators(set, prices: prices)
        else { return }
        hasAccelerators = hasAccelerators || !pod.isNothing
        gpuUnits += own
        let unknown = set.unlimited ?? (set.count > 0 ? pod.unknown : nil)
        unknownGPUs = unknownGPUs ?? unknown
        guard binding.isEmpty else { return boundPods.append(BoundPods(pools: binding, set: set, pod: pod)) }
        isUnbound = true
        isUncountable = isUncountable || set.unlimited != nil
        unknownOutside = unknownOutside ?? unknown
        pods += set.count
        gpuUnitsOutside += own - paid
        guard set.count > 0, own > paid || pod.isNothing else { return }
        switch prices.hourly(of: pod, set.requests, pods: set.count, at: set.placement, within: reach) {
        case .success(let price):
            hourly = hourly + (paid == 0 ? price.hourly : price.hourly.scaled(by: Int64(own - paid), over: Int64(own)))
            assumption = assumption ?? price.assumption
            nodes = nodes ?? price.nodes
            guard let packing = price.nodes else { return }
            if packing.overrun(at: hourly) > nodes?.overrun(at: hourly) ?? .zero { nodes = packing }
            if paid == 0, packing.hourly(ofPods: set.count) == price.hourly {
                unusedHourly = unusedHourly + price.hourly - packing.share(ofPods: set.count)
            }
            selections.append(set.placement.selection)
        case .failure(let problem): unknownPrice = unknownPrice ?? problem.message
        }
    }

    /// Whether the pods can run on a pool. Notes why not.
    private mutating func fits(
        _ set: PodSet, _ pod: Accelerators, on key: ObjectKey, _ spec: GPUNodePoolSpec, isNamed: Bool,
        _ prices: PriceTable
    ) -> Bool {
        let mismatch =
            set.placement.contradiction(with: key, spec, prices: prices)
            ?? pod.foreignResource(besidesAny: prices.resources(of: spec))
        contradiction = contradiction ?? mismatch
        if isNamed { missingLabel = missingLabel ?? set.placement.missingLabel(for: spec) }
        return mismatch == nil
    }

    var leasedNodes: LeasedNodes {
        var leased = LeasedNodes()
        let terms: Set<[[LabelTest]]> = Set(selections.map(\.terms))
        let tests: [String] = terms.joined().joined().map { "\($0.key) \($0.test) \($0.values.sorted())" }.sorted()
        leased.selection = String(ContentDigest.sha256(tests.json).suffix(8))
        leased.hourly = terms.count == 1 ? hourly - unusedHourly : hourly
        (leased.nodeHourly, leased.overrun) = (nodes?.hourly ?? .zero, nodes?.overrun(at: hourly) ?? .zero)
        return leased
    }

    /// The first of `pools`.
    var pool: ObjectKey? { pools.first }

    /// Whole ones, rounded up.
    var gpus: Int { Accelerators.gpus(inUnits: gpuUnits) }

    var gpusOnPool: Int { Accelerators.gpus(inUnits: gpuUnitsOnPool) }

    /// Those that count toward limits.
    var gpusOutside: Int { Accelerators.gpus(inUnits: gpuUnitsOutside) }

    /// Why the cost outside of pools is not known.
    var problem: String? { unknownOutside ?? unknownPrice }

    /// The same with a lower cost, if the pods are known to cost less than the estimate.
    func costing(atMost paid: Money?) -> WorkloadSize {
        var size = self
        size.hourly = min(hourly, paid ?? hourly)
        return size
    }

    /// The same if the pods beyond an earlier size find no room on the nodes of that size.
    func onNewNodes(after earlier: WorkloadSize) -> WorkloadSize {
        guard let nodes, pods > earlier.pods else { return self }
        var size = self
        size.hourly = max(hourly, earlier.hourly + nodes.hourly(ofPods: pods - earlier.pods))
        return size
    }

    /// What it adds to another size: first the cost, then the GPU units.
    func growth(from other: WorkloadSize) -> (hourly: Money, gpuUnits: Int) {
        (hourly - other.hourly, gpuUnitsOutside - other.gpuUnitsOutside)
    }

    func exceeds(_ other: WorkloadSize) -> Bool { gpuUnitsOutside > other.gpuUnitsOutside || hourly > other.hourly }

    /// The cost of the GPUs on the pool, from the hourly cost of one of its nodes.
    func hourlyOnPool(node: Money, gpusPerNode: Int) -> Money {
        node.scaled(
            by: Int64(gpuUnitsOnPool), over: Int64(min(max(1, gpusPerNode), 1 << 20) * Accelerators.unitsPerGPU))
    }
}

extension WorkloadSize {
    /// Of so many of its pods.
    func gpusOutside(ofPods count: Int) -> Int { pods > 0 ? (gpusOutside * count + pods - 1) / pods : 0 }
}
