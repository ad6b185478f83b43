import KubeCore

/// The progress of an agent's newest revision.
public enum RolloutPhase: String, SchemaEnum {
    /// No session gets the revision before it has passed its evaluations.
    case evaluating = "Evaluating"
    /// Some new sessions get the revision.
    case progressing = "Progressing"
    /// A person has to continue the rollout.
    case paused = "Paused"
    /// All new sessions get the revision.
    case completed = "Completed"
    /// No session gets the revision.
    case rolledBack = "RolledBack"
}

/// The revisions of an agent and the sessions that get them.
public struct AgentRolloutStatus: SchemaObject {
    /// Older entries are removed.
    public static let maximumShares = 32
    /// A release waits if its `spec.rollout` has more versions than this.
    public static let maximumGuards = 4

    public var phase = RolloutPhase.completed
    public var serving = ""
    public var since: Timestamp?
    public var revision = ""
    public var content = ""
    public var step = 0
    public var startedAt: Timestamp?
    public var stepAt: Timestamp?
    public var message: String?
    public var shares: [RevisionShare] = []
    public var rolledBack: [String] = []
    public var metrics: [RolloutMetricStatus] = []
    public var evaluations: [EvaluationStatus] = []
    public var command: String?
    public var riskClass: RiskClass?
    public var required: [String] = []
    public var guards: [AgentRollout] = []
    public var failed: [FailedContent] = []
    public var previous: PreviousRevision?

    public init() {}

    /// The share that is published and that no session has yet; nil if `serving` is the last one.
    public var announced: RevisionShare? {
        guard let last = shares.last, !serving.isEmpty, last.summary != serving else { return nil }
        return last
    }

    public static let fields: [Field<Self>] = [
        .required("phase", \.phase, "Progress of the newest revision."),
        .collection(
            "serving", \.serving, "Revisions that new sessions receive, by name suffix, with their percentages."),
        .optional("since", \.since, "When new sessions started to receive these revisions."),
        .required("revision", \.revision, "ConfigMap with the newest revision."),
        .collection("content", \.content, "Digest of the model, prompt, tools and retrieval indexes of the revision."),
        .observed("step", \.step, "Number of completed steps."),
        .optional("startedAt", \.startedAt, "When the rollout of the revision began."),
        .optional("stepAt", \.stepAt, "When the current step began."),
        .optional("message", \.message, "What the rollout waits for, or why it ended."),
        .collection(
            "shares", \.shares, "Which new sessions got which revision, latest last.", .atomicItems,
            .maximumItems(maximumShares)),
        .collection(
            "rolledBack", \.rolledBack, "Revisions that were rolled back. Their sessions get the stable revision.",
            .atomicItems),
        .collection("metrics", \.metrics, "Last measurement of each metric.", .itemsByKey(["name"])),
        .collection(
            "evaluations", \.evaluations, "Evaluations that the revision needs before its first session.",
            .itemsByKey(["name"])),
        .optional("command", \.command, "Last value of the annotation interlock.dev/rollout that was read."),
        .optional(
            "riskClass", \.riskClass, "Risk class in effect. A higher class takes effect when its release is complete."),
        .collection(
            "required", \.required,
            "Evaluations that were required at any time since the stable revision. New content requires all of them.",
            .atomicItems),
        .collection(
            "guards", \.guards,
            "Other values of spec.rollout since the stable revision. New content must pass all of them.",
            .atomicItems, .maximumItems(maximumGuards)),
        .collection(
            "failed", \.failed, "Contents that were rolled back, latest first. Only a retry releases them again.",
            .atomicItems, .maximumItems(FailedContent.maximumKept)),
        .optional("previous", \.previous, "Revision that interlock rollback restores after a rollout."),
    ]
}

/// The revisions that new sessions get from a point in time on.
public struct RevisionShare: SchemaObject {
    public var from: Timestamp?
    public var stable = ""
    public var canary: String?
    public var weight = 0

    public init() {}

    public init(from: Timestamp, stable: String, canary: String? = nil, weight: Int = 0) {
        (self.from, self.stable, self.canary, self.weight) = (from, stable, canary, weight)
    }

    /// The revisions by the end of their names, with their percentages.
    public var summary: String {
        guard let canary, weight > 0 else { return String(stable.suffix(10)) }
        return "\(stable.suffix(10)) \(100 - weight)%, \(canary.suffix(10)) \(weight)%"
    }

    public static let fields: [Field<Self>] = [
        .optional("from", \.from, "Sessions that begin at this time or later have this share."),
        .required("stable", \.stable, "ConfigMap with the stable revision."),
        .optional("canary", \.canary, "ConfigMap with the new revision."),
        .observed("weight", \.weight, "Percentage of sessions that get the new revision."),
    ]
}

/// The measurements of one metric of a rollout.
public struct RolloutMetricStatus: SchemaObject {
    public var name = ""
    public var phase = CheckPhase.pending
    public var value: String?
    public var stableValue: String?
    public var failures = 0
    public var measuredAt: Timestamp?
    package var unknownSince: Timestamp?
    public var message: String?

    public init() {}

    public init(name: String) { self.name = name }

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the metric."),
        .required("phase", \.phase, "Whether the last value was within the limits."),
        .optional("value", \.value, "Last value of the new revision."),
        .optional("stableValue", \.stableValue, "Value of the stable revision at that time."),
        .observed("failures", \.failures, "Number of measurements outside the limits."),
        .optional("measuredAt", \.measuredAt, "Time of the last measurement, with or without a value."),
        .optional("unknownSince", \.unknownSince, "Since when the metric could not be evaluated."),
        .optional("message", \.message, "Why the metric has this phase."),
    ]
}
