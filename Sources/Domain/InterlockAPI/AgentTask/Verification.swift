import JSON
import KubeCore

/// A check after a change: a value that must be within limits, or an object for which an expression must be true.
public struct Verification: SchemaObject {
    public var name = ""
    public var prometheus: PrometheusQuery?
    public var object: ObjectCheck?
    public var job: JobCheck?
    public var min: FixedDecimal?
    public var max: FixedDecimal?
    public var noWorseThan: Percentage?
    public var better = BetterValue.lower
    public var slack: FixedDecimal?
    public var period: DurationString?
    public var timeout: DurationString?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the check. It is unique in the task.", .minimumLength(1), .maximumLength(63)),
        .optional(
            "prometheus", \.prometheus,
            "Prometheus query for the value. A query without data neither passes nor fails the check."),
        .optional("object", \.object, "Object for which an expression must be true, instead of a query."),
        .optional("job", \.job, "Job that must complete, instead of a query. Only allowed in tasks."),
        .optional("min", \.min, "Lowest value that passes."),
        .optional("max", \.max, "Highest value that passes."),
        .optional(
            "noWorseThan", \.noWorseThan,
            "How much worse than before the change the value may be, as in 10%. Interlock measures the value before the change."
        ),
        .defaulted("better", \.better, to: .lower, "For noWorseThan: whether lower or higher values are better."),
        .optional(
            "slack", \.slack, "For noWorseThan: a difference that always passes, for values near zero.",
            .pattern(FixedDecimal.nonNegativePattern)),
        .optional("for", \.period, "How long the value must stay within the limits. Maximum: 24h."),
        .optional(
            "timeout", \.timeout,
            "The check fails if it has not passed after this time. Default: 10m longer than for. Maximum: 48h."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "[has(self.prometheus), has(self.object), has(self.job)].filter(s, s).size() == 1",
            message: "set either prometheus, object or job"),
        SchemaRule(
            "has(self.prometheus) == (has(self.min) || has(self.max) || has(self.noWorseThan))",
            message: "a query needs min, max or noWorseThan; an object or a Job takes none of them"),
        SchemaRule(
            "!has(self.min) || !has(self.max) || double(self.min) <= double(self.max)",
            message: "min must not be higher than max"),
        SchemaRule("!has(self.slack) || has(self.noWorseThan)", message: "slack needs noWorseThan"),
    ]
}

/// The direction in which a value gets better.
public enum BetterValue: String, SchemaEnum {
    /// As with latencies, errors and costs.
    case lower = "Lower"
    /// As with throughput.
    case higher = "Higher"
}

/// A query to the controller's Prometheus server.
public struct PrometheusQuery: SchemaObject {
    public var address = ""
    public var query = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "address", \.address,
            "URL of the Prometheus server. It must be the controller's own, which is also the default.",
            .minimumLength(1), .maximumLength(2048)),
        .required(
            "query", \.query, "PromQL expression that returns one value.", .minimumLength(1), .maximumLength(4096)),
    ]
}

/// An object in the task's namespace, or one without a namespace, and what must be true for it.
public struct ObjectCheck: SchemaObject {
    public var apiVersion = ""
    public var kind = ""
    public var name = ""
    public var expression = ""

    public init() {}

    public static let fields: [Field<Self>] = [
        .required(
            "apiVersion", \.apiVersion, "API version of the object, such as apps/v1.", .minimumLength(1),
            .maximumLength(253)),
        .required(
            "kind", \.kind, "Kind of the object. Secrets are not allowed.", .minimumLength(1), .maximumLength(63)),
        .required("name", \.name, "Name of the object.", .minimumLength(1), .maximumLength(253)),
        .required(
            "expression", \.expression, "CEL expression over object, such as object.status.readyReplicas >= 2.",
            .minimumLength(1), .maximumLength(1024)),
    ]
}

/// A Job that checks the result of a change.
public struct JobCheck: SchemaObject {
    public var spec = JSONObject()
    public var pool: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("spec", \.spec, "Spec of the Job."),
        .optional("pool", \.pool, "GPUNodePool whose nodes run the Job.", .minimumLength(1), .maximumLength(253)),
    ]
}
