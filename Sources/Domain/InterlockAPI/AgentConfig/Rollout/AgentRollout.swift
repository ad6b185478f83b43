import JSON
import KubeCore

/// How an agent's sessions move to a new revision, one share after the other.
public struct AgentRollout: SchemaObject {
    public var steps: [RolloutStep] = []
    public var analysis: RolloutAnalysis?

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection(
            "steps", \.steps,
            "Steps of the rollout, in order. After the last step, every new session gets the new revision.",
            .atomicItems, .maximumItems(32)),
        .optional(
            "analysis", \.analysis,
            "Metrics of the new revision. Interlock rolls the revision back if they are outside their limits."),
    ]
}

/// A new share of the sessions, or a pause.
public struct RolloutStep: SchemaObject {
    public var setWeight: Int?
    public var pause: RolloutPause?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "setWeight", \.setWeight, "Percentage of new sessions that get the new revision.", .minimum(0),
            .maximum(100)),
        .optional("pause", \.pause, "Pause before the next step."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule("has(self.setWeight) != has(self.pause)", message: "a step has either setWeight or pause")
    ]

    /// Objects from before rollouts were available may have a number instead of a step.
    public init(json: JSONValue) throws(DecodingFailure) {
        self.init()
        if let weight = json.integerValue {
            setWeight = Int(Swift.min(Swift.max(weight, 0), 100))
            return
        }
        guard case .object(let object) = json else {
            throw DecodingFailure(field: "", message: "expected an object, found \(json.typeName)")
        }
        for field in Self.fields { try field.decode(object, &self) }
    }
}

/// A pause between two shares.
public struct RolloutPause: SchemaObject {
    public var duration: DurationString?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional(
            "duration", \.duration,
            "Length of the pause. If unset, the rollout waits until a user runs interlock agent promote.")
    ]
}

/// Metrics that decide whether a rollout continues.
public struct RolloutAnalysis: SchemaObject {
    public static let defaultInterval = DurationString.minutes(1)
    package static let defaultNoDataTimeout: DurationString = .hours(1)

    public var metrics: [RolloutMetric] = []
    public var interval = Self.defaultInterval
    public var failureLimit = 0
    package var noDataTimeout: DurationString?

    public init() {}

    public static let fields: [Field<Self>] = [
        .collection("metrics", \.metrics, "Metrics, each with its limits.", .itemsByKey(["name"]), .maximumItems(16)),
        .defaulted(
            "interval", \.interval, to: defaultInterval, "Time between two measurements. At least 10s."),
        .defaulted(
            "failureLimit", \.failureLimit, to: 0,
            """
            Interlock rolls the revision back when a metric is outside its limits in more than this number of \
            measurements.
            """,
            .minimum(0), .maximum(1000)),
        .optional(
            "noDataTimeout", \.noDataTimeout,
            "Interlock rolls the revision back when a metric has had no value for this long. Default: 1h."),
    ]
}

/// A value of the new revision, and its limits.
public struct RolloutMetric: SchemaObject {
    public var name = ""
    public var prometheus = PrometheusQuery()
    public var min: FixedDecimal?
    public var max: FixedDecimal?
    public var noWorseThan: Percentage?
    public var better = BetterValue.lower
    public var slack: FixedDecimal?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the metric.", .minimumLength(1), .maximumLength(63)),
        .required(
            "prometheus", \.prometheus,
            "Prometheus query for the value. $revision in the query becomes the name of the revision. Without data, the rollout waits."
        ),
        .optional("min", \.min, "Lowest value that passes."),
        .optional("max", \.max, "Highest value that passes."),
        .optional(
            "noWorseThan", \.noWorseThan,
            "How much worse than the stable revision the value may be, as in 10%. The query needs $revision."),
        .defaulted("better", \.better, to: .lower, "For noWorseThan: whether lower or higher values are better."),
        .optional(
            "slack", \.slack, "For noWorseThan: a difference that always passes, for values near zero.",
            .pattern(FixedDecimal.nonNegativePattern)),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.min) || has(self.max) || has(self.noWorseThan)", message: "a metric needs min, max or noWorseThan"
        ),
        SchemaRule(
            "!has(self.min) || !has(self.max) || double(self.min) <= double(self.max)",
            message: "min must not be higher than max"),
        SchemaRule(
            "!has(self.noWorseThan) || self.prometheus.query.contains('$revision')",
            message: "noWorseThan compares two revisions, so the query needs $revision"),
        SchemaRule("!has(self.slack) || has(self.noWorseThan)", message: "slack needs noWorseThan"),
    ]
}
