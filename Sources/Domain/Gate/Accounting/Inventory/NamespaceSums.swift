import InterlockAPI
import KubeCore

/// What the workloads of one namespace count toward limits.
///
/// A workload counts with its pods, plus the estimate of the pods that it can still add. Pods are therefore the floor of
/// every total, and no definition can hide them.
struct NamespaceSums: Sendable {
    /// One workload with everything that it owns.
    struct Workload: Sendable {
        var whole: WorkloadAmount = .zero
        var pods: WorkloadAmount = .zero
        var hasPods: Bool = false
        /// Its largest size by its definition, as if it had no pods yet; nil if it has no such estimate.
        var estimate: WorkloadAmount?
        /// For a CronJob: the part of that estimate which none of its scheduled runs uses now.
        var idle: WorkloadAmount = .zero
        var pool: ObjectKey?
        var gpusOnPool: Int = 0
        var time: WorkloadTime = .lasting
        var isWaiting: Bool = false
        /// The place of its share; nil unless it is a top owner.
        var place: Int?
    }

    private(set) var shares: [WorkloadShare] = []
    private(set) var workloads: [WorkloadID: Workload] = [:]

    /// What a branch passes to its owner.
    private struct Subtree {
        var workload: Workload = Workload()
        var pods: [OwnerTree.Pods] = []
        var kinds: Set<TargetKind> = []
        var labels: [String: String]?
        var unknown: UnknownAmount = UnknownAmount()
        var time: WorkloadTime?
        var queue: String?
        /// Whether a part of it does not wait in a queue.
        var isActive: Bool = false
        var payer: RaisedWorkload?
    }

    init(_ tree: OwnerTree, _ pools: inout PoolRoom, prices: PriceTable) {
        var places: [WorkloadShare.Traits: Int] = [:]
        for root in tree.roots {
            let top = sum(root, in: tree, &pools, prices)
            let share = Self.share(of: top, titled: "\(root.kind.name) \(tree.namespace)/\(root.name)")
            // A share with a problem stays apart, so that a change of that workload can remove the problem.
            if share.unknown.isEmpty, let place = places[share.traits] {
                shares[place].whole += share.whole
                shares[place].pods += share.pods
                workloads[root]?.place = place
            } else {
                if share.unknown.isEmpty { places[share.traits] = shares.count }
                workloads[root]?.place = shares.count
                shares.append(share)
            }
        }
    }

    /// Takes a top owner out of the shares.
    mutating func remove(_ id: WorkloadID) {
        guard let workload = workloads[id], let place = workload.place else { return }
        shares[place].whole = shares[place].whole.beyond(workload.whole)
        shares[place].pods = shares[place].pods.beyond(workload.pods)
        shares[place].unknown = UnknownAmount()
    }

    /// Takes GPUs that a CronJob does not use now out of its share.
    ///
    /// - Returns: their own share; nil if there are none.
    mutating func removeIdleGPUs(of cronJob: WorkloadID, atMost run: WorkloadAmount) -> WorkloadShare? {
        guard let workload = workloads[cronJob], let place = workload.place else { return nil }
        let idle = WorkloadAmount(gpuUnits: min(run.gpuUnits, workload.idle.gpuUnits))
        guard idle != .zero else { return nil }
        workloads[cronJob]?.idle = workload.idle.beyond(idle)
        shares[place].whole = shares[place].whole.beyond(idle)
        return WorkloadShare(traits: shares[place].traits, whole: idle, pods: .zero, unknown: UnknownAmount())
    }

    /// Leaves out the pods that are terminating, and the extra pods of rollouts.
    mutating func removeSurplusPods(of objects: NamespaceWorkloads) {
        let shapes: [WorkloadID: WorkloadShape] = objects.shapes
        for (id, workload) in workloads {
            let beyondSpec: WorkloadAmount = workload.whole.beyond(workload.estimate ?? .zero)
            let size: Int = shapes[id]?.replicas?.most ?? .max
            guard let place = workload.place, beyondSpec != .zero,
                let pods = objects.surplusPods(of: id, growingFrom: size, to: size)
            else { continue }
            let surplus: WorkloadAmount = beyondSpec.atMost(workload.pods.part(pods.count, of: pods.all))
            workloads[id]?.whole = workload.whole.beyond(surplus)
            workloads[id]?.pods = workload.pods.beyond(surplus)
            shares[place].whole = shares[place].whole.beyond(surplus)
            shares[place].pods = shares[place].pods.beyond(surplus)
        }
    }

    private static func share(of top: Subtree, titled title: @autoclosure () -> String) -> WorkloadShare {
        var traits = WorkloadShare.Traits(
            kinds: top.kinds, labels: top.labels ?? [:], agent: top.payer?.agent, task: top.payer?.task,
            time: top.time ?? .lasting, queue: top.queue, isWaiting: top.workload.isWaiting)
        if top.queue != nil { traits.hourlyPerGPU = top.workload.whole.hourlyPerGPU }
        return WorkloadShare(
            traits: traits, whole: top.workload.whole, pods: top.workload.pods, unknown: top.unknown.about(title()))
    }

    private mutating func sum(_ id: WorkloadID, in tree: OwnerTree, _ pools: inout PoolRoom, _ prices: PriceTable)
        -> Subtree
    {
        guard let branch = tree.branches[id] else { return Subtree() }
        var own = Subtree(pods: branch.pods, labels: branch.labels, unknown: branch.unknown, queue: branch.queue)
        own.payer = tree.raised[id]
        for pods in branch.pods { own.workload.pods += pods.amount }
        own.workload.whole = own.workload.pods
        if !branch.pods.isEmpty {
            own.time = .lasting
            own.isActive = branch.queue == nil
        }
        let children: [(id: WorkloadID, subtree: Subtree)] = branch.children.sorted().map {
            ($0, sum($0, in: tree, &pools, prices))
        }
        for child in children { Self.add(child.subtree, to: &own) }
        if let shape = branch.shape { estimate(shape, of: id, branch, in: tree, &own, &pools, prices) }
        if id.kind == .cronJob { Self.add(runs: children, of: id, in: tree, to: &own.workload) }
        if id.kind == .pod, !branch.pods.isEmpty { own.workload.estimate = own.workload.pods }
        own.workload.hasPods = !own.pods.isEmpty
        own.workload.isWaiting = own.queue != nil && !own.isActive
        own.time = own.time?.leased(until: tree.raised[id]?.leaseEnd, lastingShare: tree.raised[id]?.lastingShare)
        own.workload.time = own.time ?? .lasting
        workloads[id] = own.workload
        return own
    }

    /// The estimate of a CronJob has only the runs of its present spec. Kubernetes starts those beside a person's run, whatever the
    /// concurrency policy. The Jobs that agents have started are no children of it, whatever their names.
    private static func add(
        runs: [(id: WorkloadID, subtree: Subtree)], of cronJob: WorkloadID, in tree: OwnerTree,
        to workload: inout Workload
    ) {
        guard let estimate = workload.estimate else { return }
        let starts: OverlappingStarts? = tree.branches[cronJob]?.shape?.overlappingStarts
        var (included, further): (WorkloadAmount, WorkloadAmount) = (.zero, .zero)
        for (job, subtree) in runs {
            let amount: WorkloadAmount = subtree.workload.whole
            let branch: OwnerTree.Branch? = tree.branches[job]
            let due: Timestamp? = cronJob.scheduledStart(ofJob: job.name)
            let delay: Int64 = branch?.startedAt.flatMap { start in due.map { start.second - $0.second } } ?? 0
            let isCurrent: Bool =
                starts.map { starts in
                    amount.gpuUnits <= estimate.gpuUnits / starts.runs
                        && branch?.shape.map { starts.include($0, delay: delay) } != false
                } ?? true
            if isCurrent, due != nil { included += amount } else { further += amount }
        }
        workload.idle = estimate.beyond(included)
        workload.whole = workload.whole.atLeast(estimate + further)
    }

    private static func add(_ child: Subtree, to own: inout Subtree) {
        own.workload.whole += child.workload.whole
        own.workload.pods += child.workload.pods
        own.pods += child.pods
        own.kinds.formUnion(child.kinds)
        own.labels = own.labels ?? child.labels
        own.unknown.add(child.unknown)
        own.time = child.time.map { own.time?.union($0) ?? $0 } ?? own.time
        own.queue = own.queue ?? child.queue
        own.isActive = own.isActive || child.isActive
        // Whoever scaled up a part of a workload last pays for all of it.
        if let payer = child.payer, payer.since > own.payer?.since ?? .min { own.payer = payer }
    }

    private func estimate(
        _ shape: WorkloadShape, of id: WorkloadID, _ branch: OwnerTree.Branch, in tree: OwnerTree, _ own: inout Subtree,
        _ pools: inout PoolRoom, _ prices: PriceTable
    ) {
        func size(of shape: WorkloadShape, _ pools: PoolRoom) -> WorkloadSize {
            WorkloadSize(of: shape, in: tree.namespace, on: tree.raised[id]?.pool, pools, prices: prices)
        }
        // A workload without a maximum grows whatever agents do, so it holds back no other change. Its pods count.
        var bounded = shape
        for index in bounded.podSets.indices { bounded.podSets[index].unlimited = nil }
        let all = size(of: bounded, pools)
        own.workload.estimate = WorkloadAmount(all)
        own.workload.pool = all.pool
        // A pool's size limits the pods that can run only there, so they take no room from the others.
        own.workload.gpusOnPool = all.isUnbound ? all.gpusOnPool : 0
        if id.kind == .pod {
            // The definition of a pod describes that pod alone, and not the objects that it owns.
            own.workload.whole += WorkloadAmount(all).beyond(branch.pods.reduce(.zero) { $0 + $1.amount })
        } else if own.pods.isEmpty {
            own.workload.whole = own.workload.whole.atLeast(WorkloadAmount(all))
        } else {
            let (rest, present) = bounded.split(by: own.pods)
            // The room that its pods hold in a pool is not there for those still to come.
            var others = pools
            let held = all.pool.flatMap { tree.gpuUnitsOnPools(of: id)[$0] } ?? 0
            others.take(Accelerators.gpus(inUnits: held), of: all.pool?.description)
            own.workload.whole = own.workload.whole.atLeast(present + WorkloadAmount(size(of: rest, others)))
        }
        if all.isUnbound { pools.take(all) }
        own.kinds.insert(id.kind)
        own.unknown.add(UnknownAmount(gpus: all.unknownOutside, price: all.unknownPrice))
        own.queue = shape.queue ?? own.queue
        own.isActive = own.isActive || !(shape.isWaiting || (!own.pods.isEmpty && own.queue != nil))
        // A Job that someone creates from a CronJob does not keep to the schedule.
        let outlastsSchedule = shape.duty != nil && own.time == .lasting
        own.time =
            outlastsSchedule
            ? .lasting : WorkloadTime(deadline: shape.deadline, duty: shape.duty, startedAt: branch.startedAt)
    }
}

extension WorkloadShape {
    /// The pods that are still to come, and the amount of those that exist already.
    ///
    /// A pod with other devices or selectors, such as one of an earlier revision, does not stand for a pod of the shape.
    fileprivate func split(by existing: [OwnerTree.Pods]) -> (rest: WorkloadShape, present: WorkloadAmount) {
        var rest = self
        var present = WorkloadAmount.zero
        var unused: [Int] = existing.map(\.count)
        rest.replicas = nil
        for (index, set) in podSets.enumerated() {
            var missing = count(of: set, .most)
            for (place, pods) in existing.enumerated() where missing > 0 && unused[place] > 0 {
                let actual = pods.template.set
                guard actual.devices == set.devices, actual.placement.selection.isWithin(set.placement.selection) else {
                    continue
                }
                let taken = min(missing, unused[place])
                present += pods.amount.part(taken, of: pods.count)
                missing -= taken
                unused[place] -= taken
            }
            rest.podSets[index].count = missing
        }
        return (rest, present)
    }
}

extension WorkloadAmount {
    var hourlyPerGPU: Money { hourly.scaled(by: Int64(Accelerators.unitsPerGPU), over: Int64(max(1, gpuUnits))) }
}

extension RaisedWorkload {
    var since: Int64 { from?.microseconds ?? 0 }
}

extension NodeSelection {
    /// Whether it has at least the conditions of another selection. Kueue and webhooks add conditions to pods.
    fileprivate func isWithin(_ other: NodeSelection) -> Bool {
        terms.allSatisfy { own in other.terms.contains { $0.allSatisfy(own.contains) } }
    }
}
