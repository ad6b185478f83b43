import InterlockAPI
import KubeCore

extension GPUNodePoolStatus {
    /// Records the size before `spec`, which `admittedBy` describes.
    mutating func recordStep(to spec: GPUNodePoolSpec, at now: Timestamp) {
        let isApproved: Bool = admittedBy?.isApproved == true
        let before: GPUNodePoolSpec = withoutLeases ?? spec
        guard isApproved || before.desiredReplicas != spec.desiredReplicas || before.floor != spec.floor else { return }
        let step = History.Step(at: now, lowest: before.desiredReplicas, highest: before.floor)
        unapproved.history.record([step], isApproved: isApproved)
    }
}

extension [ScaleRecord] {
    /// Records a change of the admitted size of a pool.
    public mutating func record(from before: Int, to after: Int, at now: Timestamp) {
        if before != after { history.record([History.Step(at: now, lowest: before, sizeAfter: after)]) }
    }
}
