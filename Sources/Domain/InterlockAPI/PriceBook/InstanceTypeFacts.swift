/// The GPUs of an instance type.
public struct InstanceTypeFacts: SchemaObject {
    public var name = ""
    public var gpuClass = ""
    public var gpus = 1
    /// The name of the GPU in labels of the provider's nodes, such as `h100`.
    public var gpuName: String?
    /// The resource under which nodes offer the GPUs, such as `aws.amazon.com/neuron`.
    public var resource: String?
    package var cpus: Int?
    package var memoryGiB: Int?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the instance type.", .minimumLength(1), .maximumLength(63)),
        .required("gpuClass", \.gpuClass, "Class of its GPUs.", .minimumLength(1), .maximumLength(63)),
        .required("gpus", \.gpus, "Number of its GPUs.", .minimum(1), .maximum(64)),
        .optional(
            "gpuName", \.gpuName, "Name of the GPU in labels of the provider's nodes, such as h100.", .minimumLength(1),
            .maximumLength(63)),
        .optional(
            "resource", \.resource,
            "Resource under which its nodes offer the GPUs, such as aws.amazon.com/neuron. Default: the one of the class's vendor.",
            .maximumLength(317), .pattern("^[a-z0-9]([-a-z0-9.]*[a-z0-9])?/[A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?$")),
        .optional(
            "cpus", \.cpus, "Number of its CPUs, for the share that a pod uses. Built in for AWS.",
            .minimum(1), .maximum(4096)),
        .optional(
            "memoryGiB", \.memoryGiB, "Its memory in GiB, for the share that a pod uses. Built in for AWS.",
            .minimum(1), .maximum(1_048_576)),
    ]
}
