import KubeCore

/// A change that a policy denied, or would have denied with `Enforce`.
public struct PolicyDenial: SchemaObject {
    /// The oldest denials of a policy beyond this number are removed.
    public static let maximumKept = 20

    public var at: Timestamp?
    public var kind = ""
    public var namespace = ""
    public var name = ""
    public var rule = ""
    public var decision = Decision.deny
    public var enforcement = Enforcement.enforce
    public var message = ""
    public var plan: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional("at", \.at, "When the policy denied the change."),
        .required("kind", \.kind, "Kind of the object: AgentTask, or the kind of the edited object."),
        .required("namespace", \.namespace, "Namespace of the object."),
        .required("name", \.name, "Name of the object."),
        .required("rule", \.rule, "Rule of the policy."),
        .required("decision", \.decision, "Decision of the rule."),
        .required("enforcement", \.enforcement, "Enforcement of the policy. Only Enforce blocks a change."),
        .required("message", \.message, "Why the rule denied the change."),
        .optional("plan", \.plan, "Digest of the plan."),
    ]
}
