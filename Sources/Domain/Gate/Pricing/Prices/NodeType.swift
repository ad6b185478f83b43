import InterlockAPI

/// All that decides the price of one node. Each value is nil if it is not known.
package struct NodeType: Sendable, Hashable {
    var instanceType: String?
    var gpuClass: String?
    /// Whole devices, however they are shared.
    var gpus: Int?
    var capacityType: CapacityType
    var region: String?

    package init(instanceType: String?, gpuClass: String?, gpus: Int?, capacityType: CapacityType, region: String?) {
        self.instanceType = instanceType
        self.gpuClass = gpuClass
        self.gpus = gpus.map { min(max(1, $0), 1 << 20) }
        self.capacityType = capacityType
        self.region = region
    }

    init(_ machine: NodeMachine, _ hardware: NodeHardware) {
        self.init(
            instanceType: machine.evidence.instanceType, gpuClass: hardware.gpuClass, gpus: hardware.gpus,
            capacityType: machine.capacityType, region: machine.region)
    }

    /// A pool of one such node, for its price.
    package var spec: GPUNodePoolSpec {
        var spec = GPUNodePoolSpec()
        spec.region = region ?? ""
        // Without the number of GPUs, a price for each GPU says nothing.
        return spec.with(
            nodes: 1, of: instanceType, gpuClass: gpus == nil ? "" : gpuClass ?? "", gpusPerNode: gpus ?? 1,
            capacityType: capacityType)
    }

    /// For messages.
    var title: String { (instanceType ?? gpuClass)?.shown ?? "a node of an unknown type" }
}
