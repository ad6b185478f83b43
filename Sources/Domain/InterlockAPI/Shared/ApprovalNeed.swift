/// The approvals that one rule, or one seat of its committee, requires.
public struct ApprovalNeed: SchemaObject {
    public var rule = ""
    public var seat: String?
    public var quorum = 1
    public var have = 0
    public var from = ""
    /// Nil in the statuses of earlier releases.
    package var names: [String]?
    public var obstacle: String?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("rule", \.rule, "Rule that requires the approvals, as policy/rule."),
        .optional("seat", \.seat, "Seat of the rule's committee. Empty if the rule has no committee."),
        .required("quorum", \.quorum, "Number of distinct approvers required."),
        .required("have", \.have, "Number of approvers who approved."),
        .required("from", \.from, "Approvers, as text."),
        .optional("names", \.names, "Names of the approvers: groups, users and signers.", .atomicItems),
        .optional("obstacle", \.obstacle, "Why no approval can count now, such as an unknown requester."),
    ]
}
