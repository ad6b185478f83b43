import InterlockAPI
import JSON
import KubeCore

/// The effect of a request on the GPUs of one workload. A workload that is changed both directly and through its
/// autoscaler has a single instance.
///
/// This is a class because every policy keeps a copy of each change.
final class WorkloadChange: Sendable {
    /// A size before and after the change.
    struct Sizes: Sendable {
        var before: WorkloadSize
        var after: WorkloadSize

        var growth: (hourly: Money, gpuUnits: Int) { after.growth(from: before) }
    }

    /// The change under which the plan shows this workload.
    let change: TargetChange
    /// The least and the most that it can make the cluster run.
    let least: Sizes
    let most: Sizes
    /// Whether the least rises by more than the most. The plan is about the one that rises more.
    let isAboutLeast: Bool
    /// Whether the workload may need more GPUs outside pools, more expensive GPUs, or more time. Only such changes need
    /// a price.
    let raises: Bool
    /// Whether it can need more on some machines. Unlike `raises`, this is also true if a pool pays, or the machines cost the same.
    let mayGrow: Bool
    /// Whether its owner restores what the change takes away.
    let isRestored: Bool
    /// Whether only a rollback changes the existing workload in this way.
    let isInRollback: Bool
    /// Whether it is deleted without its pods.
    let isOrphaning: Bool
    /// Whether it has waited in a queue, and starts or moves to another one.
    let isLeavingQueue: Bool
    /// How long it may run, before and after the change; nil for what lasts.
    let durationBefore: DurationString?
    let duration: DurationString?
    /// How long the totals count it, before and after the change.
    let timeBefore: WorkloadTime
    let timeAfter: WorkloadTime
    /// Whether a schedule starts its pods, which then outlast a change of the schedule.
    let isScheduled: Bool
    /// Its LocalQueue, and whether it waits there after the change.
    let queue: String?
    let isWaiting: Bool
    /// The workload and its pods as they are observed; nil if they count nothing yet.
    let present: NamespaceSums.Workload?
    let surplusPods: NamespaceWorkloads.SurplusPods?
    /// The pods that the new size has, and that exist beyond the old one, such as those of an earlier revision with more GPUs.
    let keptPods: Int
    /// For a schedule with overlaps: the GPUs of a missed run, which Kubernetes can start just before the next one.
    let lateRunGPUs: Int
    /// The GPUs of its largest pod that is not terminating, outside of pools.
    let largestPodGPUs: Int
    let rankedPods: [RankedPods]
    /// Its earlier pods with its new maximum, if a tool changes both in separate writes. A rollback passes through this size.
    let betweenWrites: WorkloadSize?
    /// The time for which its schedule can run it, before and after the change; nil if it may run all the time.
    let dutyBefore: Duty?
    let duty: Duty?
    /// The workload's current entry in the ledger.
    let counted: CountedWorkload?
    /// Its smallest size before the recent increases without approval; nil if the change counts alone.
    let start: WorkloadStep?
    let window: DurationString
    let scaler: WorkloadScaler?
    /// Set if the pools of its pods are too small for the change.
    let shortage: PoolShortage?
    let lease: PlannedLease?
    /// Thousandths of its cost that remain when its lease has ended; nil without a lease.
    let lastingShare: Int?

    var before: WorkloadSize { isAboutLeast ? least.before : most.before }
    var after: WorkloadSize { isAboutLeast ? least.after : most.after }

    /// - Parameter changes: of the workload, the direct one first. Not empty.
    init(
        _ changes: [TargetChange], counted: CountedWorkload?, present: NamespaceSums.Workload?,
        of request: ChangeRequest, _ pools: PoolRoom, in context: GateContext
    ) {
        let change = changes[0]
        let lease: PlannedLease? = change.state.lease
        let changes: [TargetChange] = changes.map { lease?.judged($0) ?? $0 }
        var (old, new) = Self.shapes(of: changes, context.policies.workloadKinds)
        let mayGrow =
            Self.mayGrow(from: old, to: new, changes)
            || Self.takesMoreGPUNodes(from: old, to: new, in: request.namespace, pools, context.prices)
        self.mayGrow = mayGrow
        let id = WorkloadID(change.kind, change.target)
        let priorities: [PodPriority] = (new?.podSets ?? []).map {
            context.priority(of: $0, of: id, in: request.namespace)
        }
        if priorities.contains(where: context.commitments.nodeLoads.classes.outranksOthers) {
            let whole = Self.shapes(of: changes, context.policies.workloadKinds, withAllRequests: true)
            rankedPods = whole.after?.rankedPods(beyond: whole.before, through: change, of: request, in: context) ?? []
        } else {
            rankedPods = []
        }
        isRestored = !mayGrow && change.state.owner != nil && old != new
        isOrphaning = change.isOrphaning
        isInRollback = request.restores(change)
        if isRestored || isOrphaning { new = old }
        // No limit holds waiting work in full, so leaving its queue adds all of it.
        isLeavingQueue = old.map { $0.isWaiting && new?.leavesQueue(of: $0) == true } ?? false
        if isLeavingQueue { old = WorkloadShape() }
        // Other selectors can move the pods to dearer nodes without raising the estimate, which is an upper bound.
        let isMoved = present?.hasPods == true && old?.podSets.map(\.placement) != new?.podSets.map(\.placement)
        let paid: Money? = isMoved && mayGrow ? present?.whole.hourly : nil
        func sizes(_ bound: WorkloadShape.Bound) -> Sizes {
            let pool = change.pool.map { ObjectKey(namespace: request.namespace, name: $0) }
            let before = WorkloadSize(of: old, bound, in: request.namespace, on: pool, pools, prices: context.prices)
            let after = WorkloadSize(of: new, bound, in: request.namespace, on: pool, pools, prices: context.prices)
            // A workload that pays less than whole nodes shares them with other pods.
            let hasNeighbors: Bool = present.map { $0.hasPods && $0.whole.hourly < before.hourly } ?? false
            return Sizes(
                before: before.costing(atMost: paid), after: hasNeighbors ? after.onNewNodes(after: before) : after)
        }
        let (least, most) = (sizes(.least), sizes(.most))
        shortage =
            most.after.boundPods.isEmpty
            ? nil
            : PoolShortage(
                of: change, in: request.namespace, sizes: most, current: sizes(.current).before,
                replicas: new?.replicas?.most, pools, in: context)
        let isAboutLeast = most.after.problem == nil && least.after.exceeds(least.before) && least.growth > most.growth
        let isLonger = new?.outlasts(old) == true && most.after.hourly > .zero
        let raises =
            mayGrow
            && (most.after.problem != nil || most.after.exceeds(most.before) || least.after.exceeds(least.before)
                || isLonger)
        let window = StepSum.window(for: change, of: request, in: context)
        (self.change, self.counted, self.least, self.most) = (change, counted, least, most)
        (self.isAboutLeast, self.raises, self.window) = (isAboutLeast, raises, window)
        (durationBefore, duration) = (old?.deadline, new?.deadline)
        let declared = WorkloadTime(deadline: old?.deadline, duty: old?.duty)
        let observed =
            counted?.isObserved == true || counted == nil ? present?.time : counted?.until.map(WorkloadTime.until)
        let running: WorkloadTime? = lease?.start != .renewed && present?.time.leaseEnd != nil ? present?.time : nil
        timeBefore = running ?? (old?.deadline == nil ? declared : observed ?? declared)
        let unleased = raises || new?.duty != nil ? WorkloadTime(deadline: new?.deadline, duty: new?.duty) : timeBefore
        self.lease = lease
        let share: Int? = lease.map { $0.lastingShare(of: change, most) }
        lastingShare = share
        let leaseEnd: Timestamp? = lease.map {
            ($0.start == .continued ? present?.time.leaseEnd : nil) ?? context.now + $0.length.duration
        }
        timeAfter = unleased.leased(until: leaseEnd, lastingShare: share)
        isScheduled = old?.isScheduled == true
        queue = (new ?? old)?.queue
        isWaiting = (new?.mayCost == true ? new : old)?.isWaiting == true
        let isCountedAnew: Bool = lease?.start == .renewed && change.through == nil
        self.present = isCountedAnew || (isLeavingQueue && present?.hasPods == false) ? nil : present
        // Within the range of an autoscaler, more replicas raise nothing, but they still start pods.
        let startsPods: Bool =
            raises || change.after?["replicas"].podCount ?? 0 > change.before?["replicas"].podCount ?? 0
            || change.state.minReplicasAfter ?? 0 > change.state.replicas ?? .max || change.leavesRecreate
        let enlargesPods: Bool =
            change.changesTemplate && change.before?["replicas"] == change.after?["replicas"]
            && old?.replicas?.most == new?.replicas?.most && most.after.gpusOutside > most.before.gpusOutside
        // The run that a suspension has left takes the place of the next one.
        let resumesRun: Bool =
            !change.runningJobs.isEmpty && old?.podSets.isEmpty == true && new?.overlappingStarts == nil
        keptPods =
            resumesRun
            ? most.after.pods
            : enlargesPods ? context.earlierPods(of: change, asLargeAs: most.after, in: request.namespace, pools) : 0
        if let starts = new?.overlappingStarts, starts.deadline != nil, change.canStartRun {
            lateRunGPUs = most.after.gpusOutside / (starts.runs + change.runningJobs.count)
        } else {
            lateRunGPUs = 0
        }
        let neighbors: NamespaceWorkloads? =
            startsPods && present?.hasPods == true
            ? context.commitments.existing[request.namespace]?.workloads : nil
        surplusPods = neighbors?.surplusPods(
            of: WorkloadID(change.kind, change.target), growingFrom: most.before.pods, to: most.after.pods)
        let isRolling: Bool = change.widenedRollout != nil || change.podsAddedBelowPartition > 0
        largestPodGPUs =
            isRolling && present?.hasPods == true ? context.podGPUs(of: id, in: request.namespace, pools).max() ?? 0 : 0
        let crosses: Bool =
            changes.count > 1 && change.direct != nil && !request.isApprovedRollback && old?.podSets != new?.podSets
            && new?.replicas?.most ?? 0 > old?.replicas?.most ?? .max
        betweenWrites =
            crosses
            ? WorkloadSize(
                of: old?.scaled(least: nil, most: new?.replicas?.most), in: request.namespace, pools,
                prices: context.prices) : nil
        dutyBefore = old?.duty
        duty = new?.duty
        let before: WorkloadSize = (isAboutLeast ? least : most).before
        let steps: History? = counted?.unapproved.history.within(window, at: context.now).filter {
            ($0.subject == .minimumSize) == isAboutLeast
                && ($0.gpusBefore < before.gpusOutside || $0.hourlyBefore < before.hourly)
        }
        start = raises ? steps?.sum.map { WorkloadStep($0) } : nil
        scaler = changes.first { $0.through != nil }.flatMap { Self.scaler(of: $0, in: request) }
    }

    /// Pods without a device can launch GPU nodes, which only the cluster tells. Without a price, their number decides.
    private static func takesMoreGPUNodes(
        from old: WorkloadShape?, to new: WorkloadShape?, in namespace: String, _ pools: PoolRoom, _ prices: PriceTable
    ) -> Bool {
        guard new?.mayCost == false else { return false }
        let (before, after) = (
            WorkloadSize(of: old, in: namespace, pools, prices: prices),
            WorkloadSize(of: new, in: namespace, pools, prices: prices)
        )
        return after.hourly > before.hourly || (after.unknownPrice != nil && after.pods > before.pods)
    }

    private static func scaler(of scaling: TargetChange, in request: ChangeRequest) -> WorkloadScaler? {
        guard let actor = request.changes.first(where: { $0.name == scaling.stepName }) else { return nil }
        var scaler = WorkloadScaler()
        scaler.apiVersion = actor.apiVersion ?? ""
        scaler.kind = actor.kind.name
        scaler.name = actor.target
        return scaler
    }

    var title: String { "\(change.kind.name) \(change.target)" }

    /// Unlike `raises`, this includes the GPUs that a pool pays for.
    var addsGPUs: Bool { raises || (mayGrow && most.after.gpus > most.before.gpus) }

    /// This also includes more replicas within the range of an autoscaler, which the totals have already.
    var startsGPUs: Bool { addsGPUs || unusedRangeGPUs != nil }

    /// Whether it postpones or removes the deadline of a run that no grant pays for.
    var outlastsDeadline: Bool {
        guard raises, !isScheduled, !change.state.isGranted, let durationBefore else { return false }
        return duration.map { $0 > durationBefore } ?? true
    }

    /// Why the cost of an increase is not known.
    var problem: String? {
        guard raises else { return nil }
        return after.unknownOutside.map { "the GPU count of \(title) is unknown: \($0)" }
            ?? after.unknownPrice.map { "\(title): \($0)" }
    }

    /// Whether the plan has its cost.
    var isPriced: Bool {
        // A change that only shrinks a workload of unknown size has neither a saving nor an increase to show.
        after.problem == nil && (raises || most.before.problem == nil)
            && (most.before.hourly > .zero || most.after.hourly > .zero)
    }

    /// Whether the increase is large, by the same rule as for pools: twice the GPUs, or four more pods. Every Job
    /// starts from zero, so only its pod count is considered.
    ///
    /// - Parameter earlierPods: those that the requester has recently added to other workloads without approval.
    func isSteep(after earlierPods: Int) -> Bool {
        guard raises else { return false }
        if after.unknownOutside != nil { return true }
        let added = after.pods - (start?.pods ?? before.pods)
        if added > 0, added + earlierPods >= 4 { return true }
        let doubles =
            after.gpusOutside > 0
            ? after.gpusOutside / 2 >= (start?.gpus ?? before.gpusOutside)
            : after.pods / 2 >= (start?.pods ?? before.pods)
        return doubles && change.operation != .run
    }

    /// For the plan: `8 → 320 GPUs`.
    var summary: String? {
        if isRestored, before.hasAccelerators, let owner = change.state.owner {
            return owner == .cronJob ? nil : "no GPU is freed, because its \(owner.name) recreates it"
        }
        guard !isOrphaning, before.hasAccelerators || after.hasAccelerators else { return nil }
        guard after.unknownGPUs == nil else { return "an unknown number of GPUs" }
        let old = before.unknownGPUs == nil && before.gpus != after.gpus ? "\(before.gpus) → " : ""
        var gpus = "\(old)\(after.gpus) \(after.gpus == 1 ? "GPU" : "GPUs")"
        if isAboutLeast { gpus = "at least \(gpus) of at most \(most.after.gpus)" }
        guard after.gpusOnPool > 0 else { return gpus }
        let part = after.gpusOutside == 0 ? "" : ", \(after.gpusOnPool) of them"
        return "\(gpus)\(part) on \(after.pools.poolTitle)\(shortageRemark)"
    }

    /// For the end of a summary; empty if all pods fit.
    var shortageRemark: String { shortage.map { " (\($0.summary))" } ?? "" }

    /// For the plan: `8 → 14 GPUs within 1h without approval, +41.28 USD per hour`.
    func sum(in currency: String?) -> String? {
        guard let start else { return nil }
        let gpus = "\(start.gpus) → \(after.gpusOutside) GPUs within \(window) without approval"
        guard isPriced, let currency, after.hourly > start.hourly else { return gpus }
        return "\(gpus), \((after.hourly - start.hourly).signedText) \(currency) per hour"
    }

    /// When the earliest step leaves the window.
    var sumChangesAt: Timestamp? { start?.step.end(of: window) }

    /// What the workload's history keeps about this change.
    func step(at now: Timestamp) -> History.Step {
        History.Step(
            subject: isAboutLeast ? .minimumSize : .size, at: now, lowest: before.pods, gpusBefore: before.gpusOutside,
            hourlyBefore: before.hourly)
    }
}

extension PlannedLease {
    fileprivate func lastingShare(of change: TargetChange, _ most: WorkloadChange.Sizes) -> Int {
        guard ending.isCreated != true else { return 0 }
        let (before, after) = (Int128(most.before.hourly.millionths), Int128(most.after.hourly.millionths))
        guard change.through == nil, let kept = ending.patch["replicas"]?.integerValue,
            let all = change.after?["replicas"]?.integerValue, all > 0
        else { return after > 0 ? Int(min(1_000, (before * 1_000 + after - 1) / after)) : 1_000 }
        return Int(min(1_000, (Int128(kept) * 1_000 + Int128(all) - 1) / Int128(all)))
    }
}
