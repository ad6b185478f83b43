import KubeCore

/// The treatment of applied changes when a later change or a check fails.
public enum OnFailure: String, SchemaEnum {
    /// Restores the previous values.
    case rollback = "Rollback"
    /// Keeps the applied changes and stops the task.
    case hold = "Hold"
}

/// The requested changes and the reason for them.
public struct AgentTaskSpec: SchemaObject {
    public var agent = ""
    public var objective = ""
    public var justification = ""
    public var context: [ContextReference] = []
    public var changes: [TaskChange] = []
    package var writes: [RequestedWrite] = []
    public var bounds: TaskBounds?
    public var lease: DurationString?
    package var grant: Grant?
    public var sandbox: SandboxRequest?
    public var verify: [Verification] = []
    public var onFailure = OnFailure.hold
    public var deadline: DurationString?
    public var suspend = false

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "agent", \.agent,
            "AgentConfig in this namespace. Its risk class, owner and enabled field apply to the task.",
            .minimumLength(1), .maximumLength(253)),
        .required(
            "objective", \.objective, "Purpose of the change, in one sentence.", .minimumLength(1), .maximumLength(1024)
        ),
        .required(
            "justification", \.justification, "Why the change is necessary now.", .minimumLength(1),
            .maximumLength(4096)),
        .collection(
            "context", \.context, "Sources of the decision, such as prompts, tickets and dashboards.",
            .maximumItems(32),
            .itemsByKey(["name"])),
        .collection(
            "changes", \.changes,
            "Changes of the task, in order. A change with dependsOn waits for the changes that it names. Without changes, the task waits until its agent proposes some.",
            .maximumItems(50), .itemsByKey(["name"])),
        .collection(
            "writes", \.writes,
            """
            Instead of changes: writes that the requester makes itself after the task is admitted. Each is \
            allowed once. Interlock and interlock submit set this field.
            """,
            .maximumItems(RequestedWrite.maximumInTask), .itemsByKey(["name"])),
        .optional("bounds", \.bounds, "Limits for this task. They apply in addition to all policies."),
        .optional(
            "lease", \.lease,
            "How long the change lasts. A pool then reverts to its own spec. A workload returns to its earlier size, or stops if the task created it."
        ),
        .optional(
            "grant", \.grant,
            "Instead of changes: a time and an amount within which the requester works on its own objects without approvals."
        ),
        .optional(
            "sandbox", \.sandbox, "Sandbox in which the agent works on the task. It exists until the task has ended."),
        .collection(
            "verify", \.verify,
            "Checks after all changes. The task succeeds when all of them have passed.",
            .maximumItems(16), .itemsByKey(["name"])),
        .defaulted(
            "onFailure", \.onFailure, to: .hold,
            """
            Handling of applied changes when a later change or a check fails. Hold keeps them. Rollback restores \
            the earlier values.
            """
        ),
        .optional(
            "deadline", \.deadline, "The task fails if it has not ended this long after the last edit of its spec."),
        .defaulted("suspend", \.suspend, to: false, "Pauses the task until the value is false again."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "!has(self.changes) || self.changes.all(c, !has(c.dependsOn) || c.dependsOn.all(d, self.changes.exists(o, o.name == d)))",
            message: "dependsOn names a change that is not in this task"),
        SchemaRule(
            "!has(self.writes) || !(has(self.changes) || has(self.lease) || has(self.sandbox) || has(self.verify) || self.onFailure == 'Rollback')",
            message: "a task with writes has no changes, lease, sandbox, checks or rollback"),
        SchemaRule(
            "!has(self.grant) || !(has(self.changes) || has(self.writes) || has(self.lease) || has(self.sandbox) || has(self.verify))",
            message: "a task with a grant has no changes, writes, lease, sandbox or checks"),
    ]
}

/// A source of the decision behind a task.
public struct ContextReference: SchemaObject {
    public var name = ""
    public var digest: String?
    public var uri: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the source.", .minimumLength(1), .maximumLength(63)),
        .optional(
            "digest", \.digest, "SHA-256 digest of the content: sha256: and 64 hexadecimal digits.",
            .pattern("^sha256:[0-9a-f]{64}$"), .maximumLength(71)),
        .optional("uri", \.uri, "URI of the source.", .maximumLength(2048)),
    ]
}

/// The limits that a task sets for itself.
public struct TaskBounds: SchemaObject {
    public var maxHourlyIncrease: Money?
    public var maxTotal: Money?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "maxHourlyIncrease", \.maxHourlyIncrease, "Maximum that the plan may add to the hourly cost.",
            .pattern(Money.nonNegativePattern)),
        .optional(
            "maxTotal", \.maxTotal, "Maximum for the plan's worst-case cost.",
            .pattern(Money.nonNegativePattern)),
    ]
}

/// Interlock creates the task of a direct write, and has to fill in fields that the agent never wrote.
extension AgentTaskSpec {
    package static let noJustification: String = "(A direct write has no justification.)"

    /// Nil if Interlock wrote it, so that nobody quotes it as the agent's words.
    package var statedObjective: String? { objective == writes.first?.title ? nil : objective }
    package var statedJustification: String? { justification == Self.noJustification ? nil : justification }
}

extension RequestedWrite {
    /// `Update Deployment web`.
    package var title: String {
        "\(verb == .connect ? "Connect to" : verb.rawValue) \(target.kind.name) \(target.name)"
    }
}
