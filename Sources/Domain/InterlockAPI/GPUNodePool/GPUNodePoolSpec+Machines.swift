import Text

/// What the size of a pool counts.
public enum PoolUnit: String, SchemaEnum {
    case nodes = "Nodes"
    case gpus = "GPUs"
}

/// The machines that a pool can have, whether it names one kind or lists several.
extension GPUNodePoolSpec {
    public var allGPUClasses: [String] { gpuClasses.isEmpty ? [gpuClass] : gpuClasses }

    public var allInstanceTypes: [String] {
        instanceTypes.isEmpty ? [instanceType].compactMap(\.self) : instanceTypes
    }

    public var allCapacityTypes: [CapacityType] { capacityTypes.isEmpty ? [capacityType] : capacityTypes }

    /// Whether `replicas`, `floor`, `ceiling`, leases and scale-downs count GPUs instead of nodes.
    public var countsGPUs: Bool { sizeIn == .gpus }

    /// Whether `gpuClass`, `instanceType`, `gpusPerNode` and `capacityType` do not describe every node. The PriceBooks
    /// then say which machines the pool can have.
    public var isMixed: Bool {
        countsGPUs || !instanceTypes.isEmpty || !gpuClasses.isEmpty || !capacityTypes.isEmpty
    }

    /// The most GPUs in one unit of the pool's size.
    public var gpusPerUnit: Int { countsGPUs ? 1 : max(1, gpusPerNode) }

    /// How much of the pool's size these nodes take.
    public func size(of group: MachineGroup) -> Int {
        let nodes = min(max(0, group.nodes), Int(Int32.max))
        return countsGPUs ? nodes * min(max(1, group.gpusPerNode), 1 << 20) : nodes
    }

    /// A size of this pool for people: `2 nodes`, `16 GPUs`.
    public func sizeText(_ size: Int) -> String { NumberText.count(size, countsGPUs ? "GPU" : "node") }

    /// A pool of `nodes` machines of one kind, which is otherwise like this one.
    public func with(
        nodes: Int, of instanceType: String?, gpuClass: String, gpusPerNode: Int, capacityType: CapacityType
    ) -> GPUNodePoolSpec {
        var spec = self
        (spec.gpuClasses, spec.instanceTypes, spec.capacityTypes, spec.sizeIn) = ([], [], [], nil)
        (spec.replicas, spec.initialReplicas, spec.floor, spec.ceiling) = (max(0, nodes), nil, 0, nil)
        (spec.instanceType, spec.gpuClass) = (instanceType, gpuClass)
        (spec.gpusPerNode, spec.capacityType) = (gpusPerNode, capacityType)
        return spec
    }
}

extension GPUNodePoolSpec {
    /// The GPUs of the pool at this size. Sizes beyond any real cluster are clamped, so that sums cannot overflow.
    package func gpus(atSize size: Int) -> Int { min(max(0, size), Int(Int32.max)) * min(gpusPerUnit, 1 << 20) }
}
