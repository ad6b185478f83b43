import InterlockAPI
import JSON
import KubeCore

/// The unfinished pods of one namespace under their owners, each priced by its node.
struct OwnerTree: Sendable {
    /// Pods with one template.
    struct Pods: Sendable {
        let template: PodTemplate
        var count: Int = 0
        /// Without the pods on a pool's nodes, for which the pool pays.
        var amount: WorkloadAmount = .zero
    }

    struct Branch: Sendable {
        var parent: WorkloadID?
        var children: [WorkloadID] = []
        var labels: [String: String]?
        /// Its own pods, without those of its children.
        var pods: [Pods] = []
        /// What these pods hold on the nodes of each pool.
        var gpuUnitsOnPools: [ObjectKey: Int] = [:]
        var unknown: UnknownAmount = UnknownAmount()
        /// The queue in which its pods wait, if all of them do.
        var queue: String?
        var shape: WorkloadShape?
        var startedAt: Timestamp?
    }

    let namespace: String
    let branches: [WorkloadID: Branch]
    /// Sorted, because pools pay for the workloads that come first.
    let roots: [WorkloadID]
    /// The unfinished ones.
    let rollouts: [WorkloadID: RolloutProgress]
    /// Without those that have ended.
    let raised: [WorkloadID: RaisedWorkload]
    /// What its pods hold on the nodes of each pool.
    let gpuUnitsOnPools: [ObjectKey: Int]
    /// Nil if they depend on the room that other namespaces leave in pools.
    private var fixedSums: NamespaceSums?

    init(_ workloads: NamespaceWorkloads, in namespace: String, raised all: [RaisedWorkload], pricing: PodPricing) {
        let raised = Dictionary(all.filter { $0.endedAt == nil }.map { ($0.id, $0) }) { _, last in last }
        var builder = Builder(workloads: workloads, namespace: namespace, raised: raised, pricing: pricing)
        builder.addPods()
        builder.addShapes()
        var pools: PoolRoom = pricing.pools
        self.namespace = namespace
        self.raised = raised
        branches = builder.branches
        rollouts = builder.branches.compactMapValues(builder.rollout)
        roots = builder.branches.filter { $0.value.parent == nil }.keys.sorted()
        gpuUnitsOnPools = builder.branches.values.reduce(into: [:]) {
            $0.merge($1.gpuUnitsOnPools, uniquingKeysWith: +)
        }
        let dependsOnRoom: Bool =
            raised.values.contains { $0.pool != nil }
            || builder.branches.values.contains { branch in
                branch.shape?.podSets.contains { pools.dependsOnRoom($0.placement, in: namespace) } == true
            }
        if !dependsOnRoom { fixedSums = NamespaceSums(self, &pools, prices: pricing.prices) }
    }

    /// - Parameter pools: loses the room that these workloads take.
    func sums(_ pools: inout PoolRoom, prices: PriceTable) -> NamespaceSums {
        fixedSums ?? NamespaceSums(self, &pools, prices: prices)
    }

    /// What the pods of a workload hold on the nodes of each pool.
    func gpuUnitsOnPools(of id: WorkloadID) -> [ObjectKey: Int] {
        guard let branch = branches[id] else { return [:] }
        return branch.children.reduce(branch.gpuUnitsOnPools) {
            $0.merging(gpuUnitsOnPools(of: $1), uniquingKeysWith: +)
        }
    }
}

private struct Builder {
    let workloads: NamespaceWorkloads
    let namespace: String
    let raised: [WorkloadID: RaisedWorkload]
    var pricing: PodPricing
    var branches: [WorkloadID: OwnerTree.Branch] = [:]

    private struct Group: Hashable {
        let branch: WorkloadID
        let template: ObjectIdentifier
    }

    private struct Sum {
        var pods: OwnerTree.Pods
        /// Those whose node is not known.
        var unplaced: Int = 0
        var gpuUnitsOnPools: [ObjectKey: Int] = [:]
        var unknown: UnknownAmount = UnknownAmount()
        var queue: String?
        var labels: [String: String]
    }

    mutating func addPods() {
        var sums: [Group: Sum] = [:]
        let hasSpecialPods = workloads.owners.contains { $0.kind == .pod } || raised.keys.contains { $0.kind == .pod }
        for (name, pod) in workloads.pods where pod.until == nil {
            let id = WorkloadID(.pod, name)
            // Most pods need no branch of their own, which keeps the tree small.
            let isSpecial = hasSpecialPods && (workloads.owners.contains(id) || raised[id] != nil)
            let group = Group(branch: isSpecial ? id : pod.owner ?? id, template: ObjectIdentifier(pod.template))
            let first = Sum(pods: OwnerTree.Pods(template: pod.template), queue: pod.queue, labels: pod.labels)
            add(pod, to: &sums[group, default: first])
        }
        for (group, var sum) in sums {
            if sum.unplaced > 0 {
                let size = pricing.estimate(of: sum.unplaced, like: sum.pods.template, in: namespace)
                sum.pods.amount += WorkloadAmount(size)
                sum.unknown.add(UnknownAmount(gpus: size.unknownOutside, price: size.unknownPrice))
            }
            var branch = branch(group.branch)
            branch.queue = branch.pods.isEmpty || branch.queue != nil ? sum.queue : nil
            branch.pods.append(sum.pods)
            branch.gpuUnitsOnPools.merge(sum.gpuUnitsOnPools, uniquingKeysWith: +)
            branch.unknown.add(sum.unknown)
            branch.labels = branch.labels ?? sum.labels
            branches[group.branch] = branch
        }
    }

    private mutating func add(_ pod: PodRecord, to sum: inout Sum) {
        sum.pods.count += 1
        if pod.queue == nil { sum.queue = nil }
        guard let node = pod.node, pricing.knows(node: node) else { return sum.unplaced += 1 }
        if let rest = pricing.rest(of: pod).last, rest.until == nil {
            sum.pods.amount += WorkloadAmount(gpuUnits: 0, hourly: rest.hourly)
        }
        guard let holding = pricing.holding(of: pod.template, on: node) else { return }
        let share = holding.share
        if let pool = holding.pool { return sum.gpuUnitsOnPools[pool, default: 0] += share.gpuUnits }
        sum.pods.amount += WorkloadAmount(gpuUnits: share.gpuUnits, hourly: share.hourly)
        // An upper bound is good enough for a limit.
        sum.unknown.add(UnknownAmount(gpus: share.unknownGPUs, price: share.hourly == .zero ? share.missingPrice : nil))
    }

    mutating func addShapes() {
        for (id, shape) in workloads.shapes {
            var branch = branch(id)
            branch.shape = shape
            branch.startedAt = workloads.objects[id]?.startedAt
            branches[id] = branch
        }
    }

    /// With the grace period of its pods, which can differ from that of the new template.
    func rollout(of branch: OwnerTree.Branch) -> RolloutProgress? {
        guard var rollout = branch.shape?.rollout else { return nil }
        let pods: [OwnerTree.Pods] = branch.children.flatMap { branches[$0]?.pods ?? [] }
        if rollout.kind == .deployment, rollout.spec[path: "strategy", "type"] != "Recreate",
            pods.contains(where: { $0.template.set.requests.graceSeconds > RolloutProgress.briefGrace })
        {
            rollout.hasSlowPods = true
        }
        return rollout
    }

    /// Creates it and its owners if necessary.
    private mutating func branch(_ id: WorkloadID) -> OwnerTree.Branch {
        if let known = branches[id] { return known }
        let chain = workloads.chain(from: id, ownedBy: workloads.owner(of: id)) { raised[$0]?.isCreated == true }
        var new = OwnerTree.Branch()
        new.labels = workloads.objects[id]?.labels
        if chain.count > 1 {
            _ = branch(chain[1])
            branches[chain[1]]?.children.append(id)
            new.parent = chain[1]
        }
        branches[id] = new
        return new
    }
}
