import JSON

/// The decision of one rule.
public struct RuleVerdict: SchemaObject {
    public var policy = ""
    /// The name, for people. Programs decide by `kind`.
    public var rule = ""
    public var kind = RuleKind.expression
    public var decision = Decision.allow
    public var message = ""
    /// Nil in the statuses of earlier releases.
    package var code: String?
    package var values: JSONObject = [:]
    public var content: String?
    /// Known only where the verdict was made, and not compared: the same message about several changes is one verdict,
    /// with the place of the first.
    package var place = VerdictPlace()

    public init() {}

    package init(
        policy: String, rule: String, kind: RuleKind, decision: Decision, message: String,
        place: VerdictPlace = VerdictPlace()
    ) {
        self.policy = policy
        self.rule = rule
        self.kind = kind
        self.decision = decision
        self.message = message
        self.place = place
    }

    /// A verdict as releases without kinds stored it: it gets the kind of the built-in rule with this name.
    public init(policy: String, rule: String, decision: Decision, message: String, content: String? = nil) {
        self.init(policy: policy, rule: rule, kind: .expression, decision: decision, message: message)
        self.content = content
        deriveKind()
    }

    private var storedValues: JSONObject? {
        get { values.isEmpty ? nil : values }
        set { values = newValue ?? [:] }
    }

    package var name: RuleName { RuleName(policy: policy, rule: rule) }

    public static let fields: [Field<Self>] = [
        .required(
            "policy", \.policy,
            "GuardPolicy of the rule. baseline is the built-in policy, and task the task's own limits."),
        .required("rule", \.rule, "Rule of the policy."),
        .required("decision", \.decision, "Decision of the rule."),
        .observed("kind", \.kind, "Machine-readable type of the rule. Expression is a user-defined rule.")
            .ifMissing { $0.deriveKind() },
        .optional("code", \.code, "Why the rule decided this, for programs, such as TooManyGPUs."),
        .optional("values", \.storedValues, "Values that belong to the code, such as the limit."),
        .required("message", \.message, "Why the rule decided this, for people. Its wording can change."),
        .optional("content", \.content, "Digest of the required approvals, if the rule requires any."),
    ]

    public static func == (one: Self, other: Self) -> Bool {
        one.policy == other.policy && one.rule == other.rule && one.kind == other.kind
            && one.decision == other.decision && one.message == other.message && one.content == other.content
            && one.code == other.code
    }

    public func hash(into hasher: inout Hasher) {
        hasher.combine(policy)
        hasher.combine(rule)
        hasher.combine(message)
    }
}
