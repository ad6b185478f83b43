import InterlockAPI
import JSON
import KubeCore

/// The GPUs that pods of a grant hold beyond the room of their workloads, as they do after a deletion or a scale-down.
struct LeavingPods {
    /// Pods with a brief grace period count only beyond the grant's size. Otherwise an agent could not replace a Job in a full grant.
    let gpus: Int
    /// The GPU units of the other pods, by whether the room of their workload includes them.
    private var slow: [WorkloadID: (within: Int, beyond: Int)] = [:]

    /// - Parameters:
    ///   - leases: of the grant, including the ended ones.
    ///   - stops: the latest scale-downs, whose pods the cache may not show as terminating yet.
    init(
        of leases: [WorkloadLease], under terms: Grant, in namespace: String, _ context: GateContext,
        after transitions: Set<PodTransition> = []
    ) {
        let own: [WorkloadID: [WorkloadLease]] = Dictionary(grouping: leases, by: \.id).filter {
            $0.value.last?.isForeign != true
        }
        var room: [WorkloadID: Int] = own.mapValues { leases in
            let open: [WorkloadLease] = leases.filter { $0.endedAt == nil && $0.isHeld != true }
            return open.reduce(0) { $0 + min($1.size?.gpus ?? 0, 1 << 20) } * Accelerators.unitsPerGPU
        }
        let runs: [PodCosts.Run: WorkloadAmount] =
            context.costs(apart: Set(own.keys), in: namespace, since: context.now)?.runs ?? [:]
        var brief: Int = 0
        for (run, amount) in runs.sorted(by: { $0.key.stopsWithin ?? .max > $1.key.stopsWithin ?? .max })
        where run.isRunning(at: context.now) {
            guard let lease = own[run.owner]?.last else { continue }
            let fillsRoom: Bool =
                run.stopsWithin == nil
                || Self.hasRoomForOldPods(lease, context.commitments.existing[namespace]?.workloads)
            let within: Int = fillsRoom ? min(amount.gpuUnits, room[run.owner] ?? 0) : 0
            room[run.owner]? -= within
            let stays: Bool =
                within < amount.gpuUnits && run.stopsWithin == nil
                && Self.keepsAllPods(lease, context.commitments.existing[namespace]?.workloads)
            guard stays || run.stopsWithin.map(Int.init) ?? lease.graceSeconds ?? 0 > RolloutProgress.briefGrace else {
                brief += amount.gpuUnits - within
                continue
            }
            slow[run.owner, default: (0, 0)].beyond += amount.gpuUnits - within
            if run.stopsWithin != nil { slow[run.owner]?.within += within }
        }
        for (id, recent) in Dictionary(grouping: transitions, by: { WorkloadID(.deployment, $0.name) }) {
            guard let size = own[id]?.last?.size, size.pods > 0 else { continue }
            let units: Int = min(size.gpus, 1 << 20) * Accelerators.unitsPerGPU / size.pods
            let seen: (within: Int, beyond: Int) = slow[id] ?? (0, 0)
            slow[id] = (seen.within, max(seen.beyond, units * recent.map(\.restored).reduce(0, +) - seen.within))
        }
        gpus =
            Accelerators.gpus(inUnits: slow.values.map(\.beyond).reduce(0, +))
            + max(0, Accelerators.gpus(inUnits: brief) - terms.gpus)
    }

    /// Whether it has no pod too many. Pods beyond its room are then larger than their template says, as after a change of a LimitRange.
    /// An operator may never remove such a pod.
    private static func keepsAllPods(_ lease: WorkloadLease, _ workloads: NamespaceWorkloads?) -> Bool {
        guard let workloads, lease.from != nil, lease.endedAt == nil, lease.isHeld != true else { return false }
        if ["ray.io", "kubeflow.org"].contains(lease.kind.group) { return true }
        let active: Int = workloads.pods.count { name, pod in
            pod.stopsWithin == nil && pod.until == nil
                && workloads.chain(from: WorkloadID(.pod, name), ownedBy: pod.owner) { $0 == lease.id }.last == lease.id
        }
        return active <= lease.size?.pods ?? 0
    }

    /// The room of a rollout includes its old pods. A StatefulSet and the strategy `Recreate` replace a pod only when it is gone.
    private static func hasRoomForOldPods(_ lease: WorkloadLease, _ workloads: NamespaceWorkloads?) -> Bool {
        if [.statefulSet, .pod].contains(lease.kind) || lease.size?.oldPodMilliGPUs != nil { return true }
        guard lease.kind == .deployment, let workloads else { return false }
        return !workloads.pods.values.contains {
            $0.stopsWithin == nil && $0.until == nil && $0.owner.flatMap(workloads.owner) == lease.id
        }
    }

    /// How a change moves its workload's terminating pods out of that workload's room, or into it if the result is negative.
    ///
    /// - Parameter growth: of its GPUs.
    func shift(by change: TargetChange, growth: Int) -> Int {
        guard let own = slow[WorkloadID(change.kind, change.target)] else { return 0 }
        if change.kind == .statefulSet { return -min(max(0, growth), own.beyond / Accelerators.unitsPerGPU) }
        return change.wakes || (change.changesTemplate && change.keepsOldPods)
            ? Accelerators.gpus(inUnits: own.within) : 0
    }
}

extension DecodedChange {
    /// The GPUs of the pods that it stops, and that Kubernetes replaces while they are still terminating.
    var replacedGPUs: Int {
        let isRestored: Bool = change.podsRestoredWhileStopping > 0 && !change.changesTemplate
        return isRestored || change.isReplacedWhileStopping || change.isResumedWhileStopping ? restartedGPUs : 0
    }

    /// The GPUs of the pods that it can start without changing the size of their workload.
    var restartedGPUs: Int {
        guard let size = workload?.most.before, change.before != nil else { return 0 }
        if change.through != nil {
            return change.raisedReplicas == nil ? 0 : size.gpus
        }
        if change.operation == .delete {
            let isReplaced: Bool =
                change.kind == .pod && change.state.owner != nil && change.state.owner != .statefulSet
            return isReplaced && PodView(["status": change.state.status ?? [:]]).isWorking ? size.gpus : 0
        }
        // Kueue resumes a Job that has quota.
        if waitsInQueue, change.before?["suspend"] == false { return size.gpus }
        // The size of an autoscaled workload is its maximum.
        let growth: Int = (change.after?["replicas"].podCount ?? 0) - (change.before?["replicas"].podCount ?? 0)
        let added: Int = max(growth, change.podsRestoredWhileStopping)
        return change.mostReplicas != nil && added > 0
            ? (size.gpus + max(1, size.pods) - 1) / max(1, size.pods) * min(added, size.pods) : 0
    }
}
