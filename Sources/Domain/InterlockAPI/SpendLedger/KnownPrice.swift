/// The last price that the PriceBooks had for one kind of node.
public struct KnownPrice: SchemaObject {
    package static let maximumKept: Int = 1_024

    public var instanceType: String?
    public var gpuClass: String = ""
    public var gpusPerNode: Int = 1
    public var capacityType: CapacityType = .onDemand
    public var region: String = ""
    public var hourly: Money = .zero

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional("instanceType", \.instanceType, "Instance type of the node."),
        .required("gpuClass", \.gpuClass, "GPU class of the node."),
        .required("gpusPerNode", \.gpusPerNode, "Number of GPUs in the node."),
        .required("capacityType", \.capacityType, "Capacity type of the node."),
        .required("region", \.region, "Region of the node."),
        .required("hourly", \.hourly, "Price of one node per hour."),
    ]
}
