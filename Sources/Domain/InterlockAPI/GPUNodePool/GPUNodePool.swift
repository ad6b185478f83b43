import KubeCore

/// A pool of GPU nodes.
public struct GPUNodePool: CustomResource {
    public var metadata: ObjectMeta
    public var spec: GPUNodePoolSpec
    public var status: GPUNodePoolStatus

    public init(metadata: ObjectMeta, spec: GPUNodePoolSpec, status: GPUNodePoolStatus = GPUNodePoolStatus()) {
        self.metadata = metadata
        self.spec = spec.withinBounds
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("GPUNodePool", plural: "gpunodepools", isNamespaced: true), singular: "gpunodepool",
        shortNames: ["gpool"],
        description: """
            A pool of GPU nodes. Only the admitted spec in status.admitted reaches the provider. If spec differs from \
            it, the difference is a pending change that is subject to policies and approvals.
            """,
        columns: [
            .init("Class", ".spec['gpuClass','gpuClasses']", "GPU class of the nodes, or their classes."),
            .init(
                "Want", ".spec['replicas','initialReplicas']", type: "integer",
                "Nodes or GPUs that the spec requests. Empty if only tasks set the number."),
            .init("Admitted", ".status.replicas", type: "integer", "Nodes or GPUs that Interlock admitted."),
            .init("Ready", ".status.readyReplicas", type: "integer", "Nodes or GPUs that are ready."),
            .init("Cost/h", ".status.hourlyCost", "Hourly cost of the existing nodes."),
            .init(
                "State", ".status.conditions[?(@.type==\"Ready\")].reason", "Reason of the Ready condition."),
            .init("Impact", ".status.plan.impact", "Impact of the pending change."),
            .init("Needs", ".status.needs", "Approvers who are still required."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
            .init("Floor", ".spec.floor", type: "integer", wide: true, "Minimum size of the pool."),
            .init("Region", ".spec.region", wide: true, "Region of the nodes."),
            .init("Capacity", ".spec.capacityType", wide: true, "Capacity type of the nodes."),
            .init("Unit", ".spec.sizeIn", wide: true, "Unit of the sizes. Empty for nodes."),
            .init("Delta/h", ".status.plan.cost.hourlyDelta", wide: true, "Hourly cost that the pending change adds."),
            .init("Digest", ".status.plan.digest", wide: true, "Digest of the pending plan."),
            .init("Message", ".status.message", wide: true, "Why the pool is in this state."),
        ],
        scale: .init(specReplicasPath: ".spec.replicas", statusReplicasPath: ".status.replicas"))
}
