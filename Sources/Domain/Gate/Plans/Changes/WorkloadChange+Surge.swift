import JSON
import KubeCore

/// The GPUs that a workload takes while its old and new pods run together.
extension WorkloadChange {
    /// The GPUs outside of pools that its replacement pods take for a while, or for good if the new pods never become ready.
    var surgeGPUs: Int {
        if change.isReplacedWhileStopping || change.isResumedWhileStopping { return most.before.gpusOutside }
        if let undoSurgeGPUs { return undoSurgeGPUs }
        // A Deployment can start new pods beside those that the totals take for them.
        let kept: Int = change.kind == .deployment && keptPods > 0 ? Int(clamping: countedGPUs.kept) : 0
        return most.after.gpusOutside(ofPods: change.surgePods) + lastingSurplusGPUs + restoredGPUs + gpusOfLargerPods
            + kept + lateRunGPUs
    }

    /// For the return to a revision that still runs, which starts only the missing pods. Nil if it needs the room of any rollout.
    private var undoSurgeGPUs: Int? {
        guard change.isUndoWithinRollout else { return nil }
        let (kept, outdated): ([PodView], [PodView]) = change.podsByTemplate
        let missing: Int = max(0, (change.after?["replicas"].podCount ?? 0) - kept.count)
        guard missing > 0, change.keepsOldPods else {
            // A Deployment removes unready pods first. Otherwise, it replaces its outdated ones in steps.
            let isDirect: Bool = missing == 0 || (kept.allSatisfy(\.isReady) && !outdated.contains(where: \.isReady))
            return isDirect || most.after.gpusOutside <= most.before.gpusOutside ? 0 : nil
        }
        let held: Int128 = present?.pods.value(of: .count(.gpus)) ?? 0
        return max(0, Int(clamping: held - countedGPUs.after) + most.after.gpusOutside(ofPods: missing))
    }

    /// Whether it can start the GPUs of a schedule. The totals have them already, but a person may have given their room to others.
    var advancesSchedule: Bool { most.after.gpusOutside > 0 && change.canStartRun }

    /// For more replicas within the range of an autoscaler: the GPUs of that range that stay unused. Nil for any other change.
    var unusedRangeGPUs: Int? {
        guard change.through == nil, most.after.gpus > 0, let to = change.raisedReplicas else { return nil }
        return most.after.gpusOutside(ofPods: max(0, most.after.pods - to))
    }

    /// The most that it takes beyond its new size while a rollback restores the earlier template and replicas.
    var rollbackSurgeGPUs: Int {
        let (old, new) = (most.before, most.after)
        guard change.before?["replicas"] != nil, old.pods > 0 else { return 0 }
        let removed: Int = old.gpusOutside(ofPods: max(0, old.pods - new.pods))
        // The removed pods return, and a Deployment does not wait until their predecessors are gone.
        let returning: Int = removed * (change.kind != .statefulSet && change.hasSlowPods ? 2 : 1)
        guard change.changesTemplate, new.pods > 0, change.kind == .deployment,
            change.before?[path: "strategy", "type"] != "Recreate"
        else { return returning }
        let sizes: [Int] = [old, new].map { $0.gpusOutside(ofPods: 1) }.sorted()
        let strategy = RolloutStrategy(of: .deployment, change.before, replicas: old.pods)
        let surge: Int = change.keepsOldPods ? old.pods : min(old.pods, strategy.surge + strategy.overlap)
        return max(0, old.pods * sizes[1] + surge * sizes[0] + removed - new.gpusOutside)
    }

    /// What the old pods of a rollout take beyond the size of the new ones, as far as the totals do not have it.
    private var gpusOfLargerPods: Int {
        let (old, new) = (most.before, most.after)
        if change.kind == .statefulSet {
            // It creates the added ordinals before it replaces the others.
            let kept: Int =
                change.changesTemplate && new.pods > old.pods
                ? max(0, old.gpusOutside - new.gpusOutside(ofPods: old.pods)) : 0
            let earlierPod: Int = max(largestPodGPUs, old.gpusOutside(ofPods: 1))
            return kept + change.podsAddedBelowPartition * max(0, earlierPod - new.gpusOutside(ofPods: 1))
        }
        guard largestPodGPUs > new.gpusOutside(ofPods: 1), change.after?[path: "strategy", "type"] != "Recreate" else {
            return 0
        }
        // A Deployment also gives added replicas to its old ReplicaSets.
        let counted: Int = max(0, Int(clamping: present?.pods.value(of: .count(.gpus)) ?? 0) - old.gpusOutside)
        let extraPods: Int = max(0, RolloutProgress.pods(in: change.state.status) - old.pods)
        return max(0, largestPodGPUs * new.pods + new.gpusOutside(ofPods: extraPods) - new.gpusOutside - counted)
    }

    /// What the replacements of an autoscaler take beyond its maximum, which the totals have already.
    private var restoredGPUs: Int {
        guard change.podsRestoredWhileStopping > 0 else { return 0 }
        func gpus(_ spec: JSONValue?) -> Int { most.after.gpusOutside(ofPods: spec?["replicas"].podCount ?? 0) }
        // It can also take back an earlier scale-down whose pods still exist.
        let held: Int = max(gpus(change.before), Int(clamping: present?.pods.value(of: .count(.gpus)) ?? 0))
        let restored: Int = min(held, most.after.gpusOutside) - gpus(change.after)
        return max(0, restored - max(0, most.after.gpusOutside - held))
    }

    /// The totals leave them out, so that a person can approve the return to an earlier size.
    private var lastingSurplusGPUs: Int {
        guard let surplusPods, let held = present?.pods.value(of: .count(.gpus)) else { return 0 }
        // A scale-up from zero wakes an autoscaler, which then restores its minimum.
        let replicas: Int? = change.after?["replicas"].podCount.map { max($0, change.state.minReplicasAfter ?? 0) }
        let unused: Int = replicas.map { max(0, most.after.pods - $0) } ?? 0
        let pods: Int = surplusPods.surge + max(0, surplusPods.slow - unused)
        return Int(clamping: held * Int128(pods) / Int128(surplusPods.all))
    }
}

extension GateContext {
    /// The GPUs outside of pools of each pod of a Deployment or a StatefulSet that is not terminating. They can differ during a rollout.
    func podGPUs(of id: WorkloadID, in namespace: String, _ pools: PoolRoom, withTerminating: Bool = false) -> [Int] {
        guard let objects = commitments.existing[namespace]?.workloads else { return [] }
        let own: [PodRecord] = objects.pods.values.filter {
            $0.until == nil && (withTerminating || $0.stopsWithin == nil)
                && [$0.owner, $0.owner.flatMap(objects.owner)].contains(id)
        }
        return Dictionary(grouping: own, by: \.template.set).flatMap { set, pods -> [Int] in
            Array(repeating: min(size(ofPod: set, in: namespace, pools).gpusOutside, 1 << 20), count: pods.count)
        }
    }

    /// The pods from before an unfinished rollout that have at least the GPUs of one pod of this size.
    func earlierPods(of change: TargetChange, asLargeAs size: WorkloadSize, in namespace: String, _ pools: PoolRoom)
        -> Int
    {
        // A StatefulSet reuses the ordinal of a terminating pod.
        let gpus: [Int] = podGPUs(
            of: WorkloadID(change.kind, change.target), in: namespace, pools,
            withTerminating: change.kind == .statefulSet)
        let count: Int = gpus.count { $0 >= size.gpusOutside(ofPods: 1) }
        // If the pods of the present template are as large, a webhook adds GPUs, and will add them to the new ones too.
        let status: JSONValue? = change.state.status
        let hasSmaller: Bool =
            count < status?["replicas"].podCount ?? 0 || status?["updatedReplicas"].podCount ?? 0 == 0
        return hasSmaller ? min(size.pods, count) : 0
    }

    func size(ofPod set: PodSet, in namespace: String, _ pools: PoolRoom) -> WorkloadSize {
        var shape = WorkloadShape()
        shape.podSets = [set]
        return WorkloadSize(of: shape, in: namespace, pools, prices: prices)
    }
}
