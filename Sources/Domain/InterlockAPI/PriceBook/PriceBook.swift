import KubeCore

/// Hourly prices of GPU capacity.
public struct PriceBook: CustomResource {
    public var metadata: ObjectMeta
    public var spec: PriceBookSpec
    public var status: PriceBookStatus

    public init(metadata: ObjectMeta, spec: PriceBookSpec, status: PriceBookStatus = PriceBookStatus()) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("PriceBook", plural: "pricebooks", isNamespaced: false), singular: "pricebook",
        shortNames: ["prices"],
        description: """
            Hourly prices by GPU class or instance type, region and capacity type. The most specific price \
            applies. Interlock does not admit a change without a known price.
            """,
        columns: [
            .init("Currency", ".spec.currency", "Currency of all prices."),
            .init("Prices", ".status.prices", type: "integer", "Number of prices."),
            .init("State", ".status.conditions[?(@.type==\"Ready\")].reason", "Reason of the Ready condition."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
        ])
}

/// Prices in one currency.
public struct PriceBookSpec: SchemaObject {
    public var currency = ""
    public var source: PriceSource?
    public var prices: [Price] = []
    public var instanceTypes: [InstanceTypeFacts] = []
    public var devices: [DeviceFacts] = []
    public var models: [ModelPrice] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "currency", \.currency, "Currency of all prices, as an ISO 4217 code such as USD.", .pattern("^[A-Z]{3}$"),
            .maximumLength(3)),
        .optional("source", \.source, "Where the prices came from. Informational only."),
        .collection("prices", \.prices, "Hourly prices.", .maximumItems(4096), .atomicItems),
        .collection(
            "instanceTypes", \.instanceTypes,
            """
            GPUs of each instance type. If a provider creates a pool's nodes, the pool's GPU class and number of \
            GPUs must match this list.
            """,
            .maximumItems(1024), .itemsByKey(["name"])),
        .collection(
            "devices", \.devices,
            """
            GPU equivalents of pod resources and device classes, for those that Interlock does not know and for \
            shared GPUs.
            """,
            .maximumItems(256), .itemsByKey(["name"])),
        .collection(
            "models", \.models,
            "Prices of language models, for the tokens that agents report. The longest matching name applies.",
            .maximumItems(1024), .itemsByKey(["model"])),
    ]
}

/// Whether the prices are valid.
public struct PriceBookStatus: SchemaObject {
    public var observedGeneration = 0
    public var prices: Int?
    public var conditions: [Condition] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .observed("observedGeneration", \.observedGeneration, "Generation of the spec that this status describes."),
        .optional("prices", \.prices, "Number of prices."),
        .collection("conditions", \.conditions, "Conditions: Ready, Stalled.", .itemsByKey(["type"])),
    ]
}
