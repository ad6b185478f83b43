/// What a resource or a device class of pods is, in GPUs.
public struct DeviceFacts: SchemaObject {
    public var name = ""
    public var gpus = FixedDecimal.zero

    public init() {}

    public init(name: String, gpus: FixedDecimal) {
        self.name = name
        self.gpus = gpus
    }

    public static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Extended resource, such as nvidia.com/gpu.shared, or name of a DeviceClass.",
            .minimumLength(1), .maximumLength(317)),
        .required(
            "gpus", \.gpus, "GPUs that one unit represents: 0 for a network card, 0.25 for a quarter of a GPU.",
            .pattern(FixedDecimal.nonNegativePattern)),
    ]
}
