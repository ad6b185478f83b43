import KubeCore

/// One price. It applies to every value of a field that is not set.
public struct Price: SchemaObject {
    public var gpuClass: String?
    public var instanceType: String?
    public var region: String?
    public var capacityType: CapacityType?
    public var hourly = Money.zero
    public var from: Timestamp?
    public var until: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "gpuClass", \.gpuClass, "GPU class. The price is then for one GPU.", .minimumLength(1), .maximumLength(63)
        ),
        .optional(
            "instanceType", \.instanceType, "Instance type. The price is then for one node.", .minimumLength(1),
            .maximumLength(63)),
        .optional(
            "region", \.region, "Region in which the price applies. Default: all regions.", .minimumLength(1),
            .maximumLength(63)),
        .optional(
            "capacityType", \.capacityType, "Capacity type to which the price applies. Default: all capacity types."),
        .required("hourly", \.hourly, "Price per hour.", .pattern(Money.nonNegativePattern)),
        .optional("from", \.from, "When the price starts to apply. Default: no start."),
        .optional("until", \.until, "When the price stops applying (exclusive). Default: no end."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.gpuClass) != has(self.instanceType)",
            message: "set either gpuClass or instanceType"),
        SchemaRule(
            "!has(self.from) || !has(self.until) || self.from < self.until",
            message: "until must be later than from"),
    ]
}
