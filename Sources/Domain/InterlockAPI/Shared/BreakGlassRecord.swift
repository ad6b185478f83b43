import KubeCore

/// A change that a break-glass approval admitted.
public struct BreakGlassRecord: SchemaObject {
    public var by = ""
    public var person: String?
    /// Nil if no requester could be identified.
    public var requester: String?
    public var at: Timestamp?
    public var digest = ""
    public var policy = ""
    public var justification = ""
    public var rules: [String] = []
    public var reviewBy: Timestamp?
    public var reviewed: BreakGlassReview?
    public var remindedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("by", \.by, "API server user who used break-glass."),
        .optional("person", \.person, "Person with this name, from the identities of a policy."),
        .optional("requester", \.requester, "User who requested the change. Empty if unknown."),
        .optional("at", \.at, "When Interlock admitted the change."),
        .required("digest", \.digest, "Digest of the admitted plan."),
        .required("policy", \.policy, "GuardPolicy that allows the break-glass."),
        .required("justification", \.justification, "Justification of the user."),
        .collection(
            "rules", \.rules, "Rules that did not apply: missing approvals and freezes.",
            .atomicItems),
        .optional("reviewBy", \.reviewBy, "Deadline for the review by another user."),
        .optional("reviewed", \.reviewed, "Review of the change. Empty until another user approves the plan."),
        .optional("remindedAt", \.remindedAt, "When Interlock last reported that the review is overdue."),
    ]
}

/// The later approval of a change that used break-glass.
public struct BreakGlassReview: SchemaObject {
    public var by = ""
    public var at: Timestamp?
    public var justification: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("by", \.by, "Person who reviewed the change."),
        .optional("at", \.at, "When Interlock first saw the review."),
        .optional("justification", \.justification, "Justification of the reviewer."),
    ]
}
