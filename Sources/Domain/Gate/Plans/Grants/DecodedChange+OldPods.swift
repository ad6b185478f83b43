import InterlockAPI
import JSON
import KubeCore

/// A spec does not show the pods of earlier specs, which take room in a grant for as long as they run.
extension DecodedChange {
    /// The most room that the workload can take until its old pods are gone: the Jobs of a CronJob, or those that a rollout has
    /// not replaced. `LeavingPods` counts the pods that a deletion or a scale-down stops.
    ///
    /// - Parameters:
    ///   - size: that of the new spec.
    ///   - earlier: the room that its lease has.
    func peak(at size: LeasedSize, after earlier: LeasedSize?) -> LeasedSize {
        guard let earlier, change.before != nil else { return size }
        if change.kind == .cronJob { return change.runningJobs.isEmpty ? size : size.combined(with: earlier, by: max) }
        // KubeRay ignores a change of the cluster in a RayJob that has started.
        if change.kind.name == "RayJob", size.pods > 0, change.staysUnsuspended {
            return size.combined(with: earlier, by: max)
        }
        guard size.pods > 0, isRollingOut(after: earlier) else { return size }
        let (pods, new) = (min(size.pods, 1 << 20), size.podMilliGPUs)
        let old: Int = min(earlier.oldPodMilliGPUs ?? earlier.podMilliGPUs, 1 << 30)
        let strategy = RolloutStrategy(of: change.kind, change.after, replicas: pods)
        if strategy.replacesPods, change.after?[path: "strategy", "type"] == "Recreate" { return size }
        // A Deployment also scales its old ReplicaSets up, and Argo Rollouts can run both revisions in full.
        let keepsOldCount: Bool = change.kind == .statefulSet && strategy.partition == 0
        let oldPods: Int = keepsOldCount ? min(pods, earlier.pods) : pods
        let surge: Int = change.kind.name == "Rollout" || change.keepsOldPods ? pods : min(strategy.surge, pods)
        var peak: LeasedSize = size
        peak.gpus = (oldPods * max(old, new) + (pods - oldPods) * new + surge * min(old, new) + 999) / 1_000
        // The pods of this spec are old ones for the next.
        peak.oldPodMilliGPUs = max(old, new)
        return peak
    }

    private func isRollingOut(after earlier: LeasedSize) -> Bool {
        guard change.after?["replicas"] != nil, earlier.gpus > 0 else { return false }
        if change.changesTemplate { return true }
        let status: JSONValue? = change.state.status
        if status?["observedGeneration"]?.integerValue != nil, !change.state.isStatusCurrent {
            return earlier.oldPodMilliGPUs != nil
        }
        return (status?["updatedReplicas"]).podCount ?? 0 < (status?["replicas"]).podCount ?? 0
    }
}

extension TargetChange {
    fileprivate var staysUnsuspended: Bool {
        before != nil && after != nil && !before.isSuspended && !after.isSuspended
    }

    /// Whether it gives a group of pods fewer GPUs each, or removes one, although Ray and Kubeflow replace no running pod.
    /// The spec would then no longer show the room that the workload takes.
    func hidesRunningGPUs(by prices: PriceTable) -> Bool {
        func groups(_ spec: JSONValue?) -> [String: JSONValue] {
            let roles: JSONValue? = spec?["pytorchReplicaSpecs"] ?? spec?["mpiReplicaSpecs"]
            var found: [String: JSONValue] = ["": spec?["headGroupSpec"] ?? [:]]
            for (name, role) in roles?.objectValue ?? [:] { found[name] = role }
            for group in spec?["workerGroupSpecs"]?.arrayValue ?? [] {
                found["/" + (group["groupName"]?.stringValue ?? "")] = group
            }
            return found
        }
        func units(_ group: JSONValue?) -> Int {
            PodDevices(pod: PodView.template(in: group).spec).accelerators(claims: [:], prices: prices, gpuClass: nil)
                .units.values.reduce(0, +)
        }
        guard staysUnsuspended else { return false }
        let later: [String: JSONValue] = groups(after)
        return groups(before).contains { name, group in
            let isEmpty: Bool = group["suspend"] == true || (group["replicas"] == 0 && group["minReplicas"] ?? 0 == 0)
            return !isEmpty && units(group) > units(later[name])
        }
    }
}

extension LeasedSize {
    fileprivate var podMilliGPUs: Int { min(gpus, 1 << 20) * 1_000 / max(1, pods) }
}

extension GateInput {
    /// The room that a workload takes now; nil if that has no limit.
    ///
    /// - Parameter earlier: the room that its lease has.
    package func leasedSize(after earlier: LeasedSize?) -> LeasedSize? {
        guard let size = leasedSize, var peak = changes.first?.peak(at: size, after: earlier) else { return nil }
        // Its admission knew more about the old pods.
        if let earlier, earlier.oldPodMilliGPUs != nil { peak.gpus = max(size.gpus, min(peak.gpus, earlier.gpus)) }
        return peak
    }
}
