import KubeCore

/// The reserved and spent money of one budget in one period.
public struct SpendLedger: CustomResource {
    public var metadata: ObjectMeta
    public var spec: SpendLedgerSpec
    public var status: SpendLedgerStatus

    public init(metadata: ObjectMeta, spec: SpendLedgerSpec, status: SpendLedgerStatus = SpendLedgerStatus()) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("SpendLedger", plural: "spendledgers", isNamespaced: false), singular: "spendledger",
        shortNames: ["ledger"],
        description: """
            Reserved amounts and spend for one policy's budget in one period.
            """,
        columns: [
            .init("Policy", ".spec.policy", "Policy of the budget."),
            .init("Spent", ".status.spent", "Spend in the period."),
            .init(
                "Committed", ".status.committed",
                "Cost of the running nodes until the period ends or their pool closes."),
            .init("Forecast", ".status.forecast", "Expected total at the end of the period."),
            .init("Budget", ".status.budget", "Monthly amount of the budget."),
            .init("Left", ".status.left", "Amount that is neither spent nor committed."),
            .init("Currency", ".spec.currency", "Currency of the amounts."),
            .init("Reserved/h", ".status.reserved", wide: true, "Hourly cost that is admitted and not yet running."),
            .init(
                "Through", ".status.through", type: "date", wide: true,
                "Time since the running nodes were last counted."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
        ],
        // No reconciler sets the status of a new ledger.
        isObserved: false)
}

/// The budget and the period of a ledger.
public struct SpendLedgerSpec: SchemaObject {
    /// Nil for the ledger of all pools.
    public var policy: String?
    public var currency = ""
    public var start: Timestamp?
    public var end: Timestamp?
    public var timeZone: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "policy", \.policy, "GuardPolicy of the budget. If empty, the ledger covers all pools.",
            .minimumLength(1), .maximumLength(253)),
        .required("currency", \.currency, "Currency as an ISO 4217 code.", .pattern("^[A-Z]{3}$"), .maximumLength(3)),
        .optional("start", \.start, "Start of the period."),
        .optional("end", \.end, "End of the period."),
        .optional("timeZone", \.timeZone, "IANA time zone for the start of days. Default: UTC.", .maximumLength(64)),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "!has(self.start) || !has(self.end) || self.start < self.end", message: "end must be later than start"),
        SchemaRule(
            "self == oldSelf", message: "policy, currency and period of a ledger cannot change; create a new ledger"),
    ]
}
