import Gate
import InterlockAPI
import KubeCore

/// The pools of a namespace.
enum PoolList {
    static let shape = Shape<[GPUNodePool]>([
        .list("pools", "The pools of your namespace.", of: Shape(sizes + machines + money)) { $0.map(Pool.init) }
    ])

    private struct Pool: Sendable {
        let pool: GPUNodePool

        var status: GPUNodePoolStatus { pool.status }
        var spec: GPUNodePoolSpec { status.admitted ?? pool.spec }
        /// A pool that was never admitted has nothing, whatever its spec wants.
        var size: Int { status.admitted?.desiredReplicas ?? 0 }
    }

    private typealias Member = Shape<Pool>.Member

    private static let sizes: [Member] = [
        .always("name", "Name of the pool.") { $0.pool.metadata.name },
        .optional("state", "Reason of its Ready condition.") { $0.status.conditions[ConditionType.ready]?.reason },
        .always("admitted", "False while it waits for its first admission.") { $0.status.admitted != nil },
        .always("replicas", "Admitted size with leases. A change sets this field.") { $0.size },
        .always("floor", "Minimum size.") { $0.spec.floor },
        .optional("ceiling", "Maximum size.") { $0.spec.ceiling },
        .optional("sizeIn", "GPUs if sizes count GPUs instead of nodes.") { $0.spec.countsGPUs ? PoolUnit.gpus : nil },
        .optional("nodes", "Admitted nodes.") { $0.spec.countsGPUs ? nil : $0.size },
        .optional("gpus", "Admitted GPUs, with sizeIn.") { $0.spec.countsGPUs ? $0.size : nil },
        .optional("existingNodes", "Nodes that exist.") { $0.status.nodes },
        .optional("existingGPUs", "GPUs that exist.") { $0.spec.countsGPUs ? $0.status.existingSize : nil },
        Member.list("leases", "Its active leases.", of: lease) { $0.status.activeLeases }.unlessEmpty,
    ]

    private static let machines: [Member] = [
        .always("region", "Region of the nodes.") { $0.spec.region },
        .optional("provider", "Provider of the nodes.") {
            ProviderKind.allCases.first(where: $0.spec.provider.has)?.rawValue
        },
        .optional("governs", "The provider's object that it governs.") { $0.spec.referenceTitle },
        .optional("gpuClass", "Class of its GPUs, if there is one.") { $0.spec.onlyGPUClass },
        .optional("instanceType", "Its instance type, if there is one.") { $0.spec.instanceType },
        .optional("gpusPerNode", "GPUs of each node.") { $0.spec.countsGPUs ? nil : $0.spec.gpusPerNode },
        .optional("gpuClasses", "For mixed pools.") { $0.spec.isMixed ? $0.spec.allGPUClasses : nil },
        .optional("instanceTypes", "For mixed pools.") { $0.spec.isMixed ? $0.spec.allInstanceTypes : nil },
        .optional("capacityTypes", "For mixed pools.") { $0.spec.isMixed ? $0.spec.allCapacityTypes : nil },
    ]

    private static let money: [Member] = [
        .optional("currency", "Currency of the costs.") { $0.status.currency },
        .optional("hourlyCost", "At the admitted size.") { $0.status.admittedHourlyCost },
        .optional("existingHourlyCost", "Cost of existing nodes.") {
            $0.status.nodes == nil ? nil : $0.status.hourlyCost
        },
    ]

    private static let lease = Shape<ActiveLease>([
        .always("task", "Its task, as namespace/name.") { $0.task },
        .always("replicas", "Minimum size while it lasts.") { $0.replicas },
        .optional("until", "When it ends.") { $0.until },
    ])
}
