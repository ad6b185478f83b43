import KubeCore

/// What agents have written directly under a policy, in bounded space.
package struct WriteStatistics: SchemaObject {
    package static let maximumCounts: Int = 400
    package static let maximumRecent: Int = 40

    package var counts: [WriteCount] = []
    package var recent: [StoppedWrite] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .collection(
            "counts", \.counts,
            "Writes in the last 31 days. If there are too many entries, older ones lose their details.",
            .maximumItems(maximumCounts), .atomicItems),
        .collection(
            "recent", \.recent, "Latest writes that were not allowed, or would not have been.",
            .maximumItems(maximumRecent),
            .atomicItems),
    ]
}

/// The verdict on a direct write.
package enum WriteOutcome: String, SchemaEnum {
    case allowed = "Allowed"
    /// It passed because a person had approved it.
    case approved = "Approved"
    case approvalNeeded = "ApprovalNeeded"
    case denied = "Denied"
    /// Interlock could not decide.
    case undecided = "Undecided"
}

/// The number of similar writes of one day.
package struct WriteCount: SchemaObject {
    package var day: String = ""
    package var user: String?
    package var namespace: String?
    package var action: String?
    package var outcome: WriteOutcome = .allowed
    package var isAudited: Bool = false
    package var count: Int = 0

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("day", \.day, "Day in UTC, as 2026-12-28."),
        .optional("user", \.user, "User who made the write."),
        .optional("namespace", \.namespace, "Namespace of the targets."),
        .optional("action", \.action, "Routine operation, or else the verb."),
        .required("outcome", \.outcome, "Verdict on the writes."),
        .required(
            "audited", \.isAudited,
            "True if the writes were allowed despite the verdict, because the policy is not enforced."),
        .required("count", \.count, "Number of writes."),
    ]
}

/// A write that was not allowed, or would not have been.
package struct StoppedWrite: SchemaObject {
    package var at: Timestamp?
    package var user: String = ""
    package var namespace: String = ""
    package var summary: String = ""
    package var outcome: WriteOutcome = .denied
    package var isAudited: Bool = false
    package var reason: String = ""

    package init() {}

    package static let fields: [Field<Self>] = [
        .optional("at", \.at, "When the agent last tried it."),
        .required("user", \.user, "User who made the write."),
        .required("namespace", \.namespace, "Namespace of the target."),
        .required("summary", \.summary, "What the write does, and what it costs."),
        .required("outcome", \.outcome, "Verdict on the write."),
        .required("audited", \.isAudited, "True if the write passed, because the policy is not enforced."),
        .required("reason", \.reason, "Why it was not allowed."),
    ]
}
