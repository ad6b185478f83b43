import JSON

/// A result that a revision of an agent needs before its first session.
public struct RequiredEvaluation: SchemaObject {
    public var suite = ""
    public var minScore: FixedDecimal?
    public var riskClasses: [RiskClass] = []
    public var signers: [Signer] = []
    public var job: JSONObject?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "suite", \.suite, "Name of the evaluation.", .pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"),
            .maximumLength(40)),
        .optional("minScore", \.minScore, "Lowest score that passes. Without it, any score passes."),
        .collection(
            "riskClasses", \.riskClasses, "Risk classes of the agents that need it. Default: all.", .setItems,
            .maximumItems(3)),
        .collection(
            "signers", \.signers, "Keys that may sign results, such as those of a CI system.", .maximumItems(16),
            .itemsByKey(["principal", "publicKey"])),
        .optional(
            "job", \.job,
            "Spec of a Job that evaluates the revision, instead of a signed result. It writes its score as the last word to /dev/termination-log."
        ),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.signers) != has(self.job)", message: "set either signers or job")
    ]
}
