/// Existing nodes of a pool that are alike in everything that decides their price.
public struct MachineGroup: SchemaObject {
    public var nodes: Int = 0
    public var instanceType: String?
    /// Empty if no PriceBook lists the instance type.
    public var gpuClass: String = ""
    public var gpusPerNode: Int = 1
    public var capacityType: CapacityType = .onDemand
    public var region: String = ""
    public var zone: String?
    public var isDraining: Bool = false

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("nodes", \.nodes, "Number of nodes."),
        .optional("instanceType", \.instanceType, "Their instance type."),
        .required("gpuClass", \.gpuClass, "Their GPU class. Empty if no PriceBook lists the instance type."),
        .required("gpusPerNode", \.gpusPerNode, "Number of GPUs in each node."),
        .required("capacityType", \.capacityType, "Their capacity type."),
        .required("region", \.region, "Their region."),
        .optional("zone", \.zone, "Their zone."),
        .required("draining", \.isDraining, "Whether the provider is removing them."),
    ]

    /// A pool of exactly these nodes, for their price.
    public func spec(in pool: GPUNodePoolSpec) -> GPUNodePoolSpec {
        var spec = pool.with(
            nodes: nodes, of: instanceType, gpuClass: gpuClass, gpusPerNode: gpusPerNode, capacityType: capacityType)
        spec.region = region
        return spec
    }
}
