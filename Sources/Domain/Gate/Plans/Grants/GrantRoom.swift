import InterlockAPI
import JSON
import KubeCore

/// What the workloads of a grant take of its ceilings.
///
/// Work that waits in a queue takes nothing. Kueue could start all of it at once, so Interlock keeps inactive what does not fit.
struct GrantRoom {
    typealias Excess = (resource: String, found: Int, limit: Int)

    /// How one change fits.
    struct Fit: Sendable {
        var excess: [Excess] = []
        /// The GPUs of the grant while old and new pods run together, if only these exceed its size.
        var surge: Int?
    }

    private(set) var used: LeasedSize = LeasedSize()
    /// A task runs its Jobs one at a time, so only the largest counts. The key nil stands for the task that is being planned.
    private var largestJobs: [String?: LeasedSize] = [:]
    let leaving: LeavingPods
    private let terms: Grant
    private let leases: [WorkloadLease]
    private let namespace: String
    /// Places in `leases`, in the order of their admission.
    private var started: [Int] = []
    private(set) var waiting: [Int] = []
    /// The names of the request's changes that give an autoscaler other metrics.
    private var retuned: Set<String> = []

    init(
        of grant: GrantStatus, in namespace: String, _ leases: [WorkloadLease], _ context: GateContext,
        after transitions: Set<PodTransition> = []
    ) {
        (terms, self.leases, self.namespace) = (grant.terms, leases, namespace)
        let counted: [WorkloadLease] = leases.indices.map { leases[$0].beyondRetry(among: leases[($0 + 1)...]) }
        let own: [Int] = leases.indices.filter { leases[$0].grant == grant.id && leases[$0].endedAt == nil }
        let seen: [WorkloadID: NamespaceSums.Workload]? =
            own.contains { leases[$0].isQueued == true } ? context.workloads(of: .pod, in: namespace) : nil
        leaving = LeavingPods(
            of: counted.filter { $0.grant == grant.id }, under: grant.terms, in: namespace, context, after: transitions)
        used.gpus = leaving.gpus + context.gpus(replacedAfter: transitions, in: namespace, grant)
        for place in own {
            let lease: WorkloadLease = counted[place]
            // Until a workload has been read, the pods with its name can be those of the one that it replaces.
            let hasPods: Bool =
                seen?[lease.id]?.hasPods == true
                && (lease.from != nil || !leases[..<place].contains { $0.id == lease.id && $0.grant == grant.id })
            if lease.isHeld == true || (lease.isQueued == true && seen != nil && !hasPods) {
                waiting.append(place)
            } else {
                started.append(place)
                if lease.kind == .job, lease.writer != nil {
                    add(job: lease.size, of: lease.writer)
                } else {
                    used = used.combined(with: lease.size, by: +)
                }
            }
        }
    }

    /// The room for a request. An edited task is admitted again with the Jobs that it has.
    init(of grant: GrantStatus, for request: ChangeRequest, _ context: GateContext) {
        let others: [WorkloadLease] = context.commitments.leases.filter {
            $0.grant == grant.id
                && ($0.writer == nil || $0.writer != request.taskName || ($0.kind != .job && $0.from != nil))
        }
        // `add` counts the stops of the request itself.
        let earlier: [PodTransition] = request.changes.flatMap(\.state.otherTransitions).filter { transition in
            transition.restored > 0
                && !request.changes.contains {
                    transition.isAbout($0) && (transition.uid != nil || transition.generation == $0.state.generation)
                }
        }
        let objects: NamespaceWorkloads? = context.commitments.existing[request.namespace]?.workloads
        self.init(
            of: grant, in: request.namespace, others.map { $0.withAutoscalers(among: objects) }, context,
            after: Set(earlier))
        retuned = Set(request.changes.filter(\.changesScalingMetrics).map(\.name))
    }

    /// Adds the next change of a request; nil if that takes no room.
    mutating func add(_ decoded: DecodedChange, _ kinds: WorkloadKinds) -> Fit? {
        guard decoded.change.state.isGranted else { return nil }
        // An accepted excess must not grow with each restart.
        if leaving.gpus > 0, used.gpus > terms.gpus, decoded.restartedGPUs > 0 {
            // The room of an autoscaled workload already includes its new pods.
            let added: Int = decoded.change.before?["replicas"] == nil ? decoded.restartedGPUs : 0
            return Fit(excess: [("GPUs", used.gpus + added, terms.gpus)])
        }
        let size: LeasedSize? = decoded.change.state.lease == nil ? nil : LeasedSize(of: decoded, kinds)
        guard size != nil || decoded.replacedGPUs > 0 else { return nil }
        let earlier: Int = used.gpus
        let own: LeasedSize? = started.first { isReplaced(leases[$0], by: decoded.change) }.flatMap { leases[$0].size }
        // Only an approver gives a rollout room beyond the size. The grant may be too full for another reason, such as an autoscaler.
        let surges: Bool = size.map { decoded.peak(at: $0, after: own).gpus > $0.gpus } ?? false
        let limit: Int = surges || decoded.replacedGPUs > 0 ? terms.gpus : max(earlier, terms.gpus)
        let excess: [Excess] = size.map { take($0, for: decoded) } ?? []
        // The later changes of the request do not wait until the pods that this one stops are gone.
        if stopsSlowly(decoded.change) { used.gpus = max(used.gpus, earlier) }
        used.gpus += decoded.replacedGPUs
        return Fit(excess: excess, surge: excess.isEmpty && used.gpus > limit ? used.gpus : nil)
    }

    private func stopsSlowly(_ change: TargetChange) -> Bool {
        change.hasSlowPods
            || leases.contains {
                $0.isAbout(change, in: namespace) && $0.graceSeconds ?? 0 > RolloutProgress.briefGrace
            }
    }

    /// - Returns: the ceilings that the workload exceeds with its new size.
    private mutating func take(_ size: LeasedSize, for change: DecodedChange) -> [Excess] {
        guard !change.waitsInQueue else { return excess(of: size, over: LeasedSize()) }
        var before: LeasedSize = used
        if change.change.operation == .run, change.change.direct == nil {
            add(job: size, of: nil)
            return excess(of: used, over: before)
        }
        let own: LeasedSize? = started.first { isReplaced(leases[$0], by: change.change) }.flatMap { leases[$0].size }
        let shift: Int = leaving.shift(by: change.change, growth: size.gpus - (own?.gpus ?? 0))
        var others: LeasedSize = used.combined(with: own, by: -)
        others.gpus += min(0, shift)
        // A LimitRange's default was lowered since the lease was read, and the running pods keep what they have.
        if let own, own.oldPodMilliGPUs == nil, let now = change.workload?.most.before, now.pods == own.pods,
            size.pods > own.pods, !change.change.changesTemplate
        {
            others.gpus += max(0, own.gpus - now.gpus)
        }
        used = others.combined(with: change.peak(at: size, after: own), by: +)
        used.gpus += max(0, shift)
        var allowed: LeasedSize = before
        // An autoscaler that starts pods during a rollout also widens its surge.
        if change.change.raisedReplicas != nil || change.needsMoreGPUs, used.gpus > others.gpus + size.gpus {
            allowed.gpus = 0
        }
        let passing: [Excess] = excess(of: used, over: allowed)
        // A person can accept a rollout beyond the ceiling, which must not become room for a larger spec.
        if own?.oldPodMilliGPUs != nil { before.gpus = others.gpus + (change.workload?.most.before.gpus ?? 0) }
        // The lease may already have the size of a raised default, which nobody has admitted.
        if change.change.state.containerDefaults.isNew { before.gpus = others.gpus }
        // A grant that is already too full lets its workloads stay as they are, but none of them can grow into that excess.
        if change.needsMoreGPUs || (size.gpus > 0 && retuned.contains(change.change.stepName)) { before.gpus = 0 }
        let lasting: [Excess] = excess(of: others.combined(with: size, by: +), over: before)
        // A person's autoscaler can have a range beyond the grant, which is no room for the agent.
        if lasting.isEmpty, let replicas = change.change.raisedReplicas, size.pods > 0 {
            let found: Int =
                others.gpus + (min(size.gpus, 1 << 20) * min(replicas, size.pods) + size.pods - 1) / size.pods
            if size.gpus > 0, found > terms.gpus { return [("GPUs", found, terms.gpus)] }
        }
        return lasting.isEmpty && change.change.through != nil ? passing : lasting
    }

    /// Of two attempts to create one name, as after a timeout, only one can succeed.
    private func isReplaced(_ lease: WorkloadLease, by change: TargetChange) -> Bool {
        lease.isAbout(change, in: namespace)
            || (change.direct?.verb == .create && lease.from == nil && lease.writer == nil
                && lease.id == WorkloadID(change.kind, change.target))
    }

    private mutating func add(job size: LeasedSize?, of task: String?) {
        let earlier: LeasedSize = largestJobs[task] ?? LeasedSize()
        largestJobs[task] = earlier.combined(with: size, by: max)
        used = used.combined(with: earlier, by: -).combined(with: largestJobs[task], by: +)
    }

    /// The leases, with those held that must not start yet.
    var withHolds: [WorkloadLease] {
        var (result, sum) = (leases, used)
        // What Kueue may already be starting keeps its turn.
        for place in waiting.filter({ leases[$0].isHeld != true }) + waiting.filter({ leases[$0].isHeld == true })
        where leases[place].dueAt == nil {
            let next: LeasedSize = sum.combined(with: leases[place].size, by: +)
            guard excess(of: next, over: sum).isEmpty else {
                (result[place].isHeld, result[place].isResumed) = (true, nil)
                continue
            }
            sum = next
            result[place].release()
        }
        return result
    }

    private func excess(of size: LeasedSize, over before: LeasedSize) -> [Excess] {
        let ceilings: [(String, KeyPath<LeasedSize, Int>, limit: Int, unit: Int)] = [
            ("GPUs", \.gpus, terms.gpus, 1), ("CPUs", \.milliCPUs, terms.mostCPUs, 1_000),
            ("GiB of memory", \.memoryMiB, terms.mostCPUs * Grant.memoryGiBPerCPU, 1_024),
            ("pods", \.pods, Grant.maximumPods, 1),
        ]
        return ceilings.compactMap { name, amount, limit, unit in
            let found: Int = size[keyPath: amount]
            return found > max(before[keyPath: amount], limit * unit) ? (name, (found + unit - 1) / unit, limit) : nil
        }
    }
}

extension WorkloadList {
    /// Holds and releases the queued work of a grant.
    package mutating func holdQueuedWork(of grant: GrantStatus, in namespace: String, _ snapshot: Snapshot) {
        if grant.isRunning(at: snapshot.now) {
            leases = GrantRoom(of: grant, in: namespace, leases, snapshot.context).withHolds
        }
    }
}

extension WorkloadLease {
    /// An unconfirmed creation needs only the room that a later attempt at its name lacks, because only one of them can exist.
    fileprivate func beyondRetry(among later: ArraySlice<WorkloadLease>) -> WorkloadLease {
        func isAttempt(_ lease: WorkloadLease) -> Bool {
            lease.id == id && lease.grant == grant && lease.writer == nil && lease.endedAt == nil
                && lease.isQueued != true
        }
        guard from == nil, isAttempt(self), let retry = later.last(where: isAttempt) else { return self }
        var rest: WorkloadLease = self
        rest.size = size?.combined(with: retry.size) { max(0, $0 - $1) }
        return rest
    }

    /// With the maximum of an autoscaler that a person has added or raised since the workload was last read.
    fileprivate func withAutoscalers(among objects: NamespaceWorkloads?) -> WorkloadLease {
        guard endedAt == nil, [.deployment, .statefulSet].contains(kind), let size, size.pods > 0,
            let most = objects?.scalers.values.filter({ $0.target == id }).map(\.replicas.upperBound).max(),
            most > size.pods
        else { return self }
        var scaled: WorkloadLease = self
        scaled.size = size.combined(with: nil) { amount, _ in min(amount, 1 << 40) * min(most, 1 << 20) / size.pods }
        return scaled
    }

    /// Returns a held workload to its queue.
    mutating func release() {
        if isHeld == true { (isHeld, isResumed, message) = (nil, true, nil) }
    }
}

extension DecodedChange {
    /// Whether the spec of an existing workload gets more GPUs.
    fileprivate var needsMoreGPUs: Bool {
        guard let sizes = workload?.most, change.before != nil, change.before != change.after else { return false }
        return sizes.after.gpus > sizes.before.gpus
    }

    /// The cache has no pods without GPUs, so it would not show when such a workload starts.
    var waitsInQueue: Bool {
        workload?.isWaiting == true && workload?.most.after.gpus ?? 0 > 0 && change.kind != .cronJob
    }
}

extension LeasedSize {
    func combined(with other: LeasedSize?, by combine: (Int, Int) -> Int) -> LeasedSize {
        var size = self
        for amount in [\LeasedSize.gpus, \.milliCPUs, \.memoryMiB, \.pods] {
            size[keyPath: amount] = combine(self[keyPath: amount], other?[keyPath: amount] ?? 0)
        }
        return size
    }
}
