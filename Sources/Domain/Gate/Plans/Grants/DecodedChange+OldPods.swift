import InterlockAPI
import JSON
import KubeCore

/// A spec does not show the pods of earlier specs, which take room in a grant for as long as they run.
extension DecodedChange {
    /// Whether pods that the new spec does not describe can keep running: the Jobs of a CronJob, or those that a rollout has not
    /// replaced. For a deletion or a scale-down, Kubernetes stops the pods without waiting for anything.
    var keepsOldPods: Bool {
        guard let status = change.state.status, change.before != nil else { return false }
        if change.kind == .cronJob { return change.runningJobs > 0 }
        guard let existing = status["replicas"].podCount, existing > 0, change.after?["replicas"] != 0 else {
            return false
        }
        let isUnseen: Bool = status["observedGeneration"]?.integerValue != nil && !change.state.isStatusCurrent
        return change.changesTemplate || isUnseen || status["updatedReplicas"].podCount ?? 0 < existing
    }

    /// The most GPUs at any time of the rollout that it starts.
    ///
    /// - Parameter size: that of the new spec.
    func peakGPUs(at size: LeasedSize) -> Int {
        guard case let surge = change.surgePods, surge > 0, size.pods > 0, let before = workload?.most.before.gpus
        else {
            return size.gpus
        }
        return min(before + size.gpus, max(before, size.gpus) + (size.gpus * surge + size.pods - 1) / size.pods)
    }
}

extension GateInput {
    /// The room that a workload takes now; nil if that has no limit.
    ///
    /// - Parameter earlier: the size that its lease has.
    package func leasedSize(after earlier: LeasedSize?) -> LeasedSize? {
        changes.first?.keepsOldPods == true ? leasedSize?.combined(with: earlier, by: max) : leasedSize
    }
}
