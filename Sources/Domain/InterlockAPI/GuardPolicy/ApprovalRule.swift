import KubeCore

/// The changes that need approval, and their approvers.
public struct ApprovalRule: SchemaObject {
    public var name = ""
    public var when = ""
    public var message: String?
    public var quorum = 1
    /// Empty if a committee decides.
    public var from = ApproverSet()
    public var committee: [CommitteeSeat] = []
    public var separationOfDuties = true
    public var secondFactor = SecondFactor.none
    public var requireJustification = false
    public var validFor = DurationString.hours(4)
    package var maxGrant: DurationString?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the rule in verdicts.", .minimumLength(1), .maximumLength(63)),
        .required(
            "when", \.when,
            "CEL expression for the changes that need approval. It can use plan, cost, budget, task, agent, requester and variables. The baseline approval applies to changes that no rule covers. The literal \"false\" is a deprecated form of the action Any in allow.",
            .minimumLength(1), .maximumLength(8192)),
        .optional(
            "message", \.message,
            "Why these changes need approval, for the approvers. Editing it does not invalidate approvals.",
            .maximumLength(1024)),
        .defaulted(
            "quorum", \.quorum, to: 1, "Number of distinct approvers in from who must approve.", .minimum(1),
            .maximum(32)
        ),
        .optional("from", \.namedFrom, "Approvers. Set either from or committee."),
        .collection(
            "committee", \.committee,
            "Groups of approvers. Each group has its own quorum, and one person counts for only one group.",
            .minimumItems(1), .maximumItems(16), .itemsByKey(["name"])),
        .defaulted(
            "separationOfDuties", \.separationOfDuties, to: true,
            "Whether the requester, the agent's on-call owner and the agent's users are excluded as approvers."),
        .defaulted(
            "secondFactor", \.secondFactor, to: .none,
            "SecurityKey requires a signature from a hardware key that the approver touches. SecurityKeyVerified also requires the key's PIN or a fingerprint."
        ),
        .defaulted(
            "requireJustification", \.requireJustification, to: false,
            "Whether an approval must contain a readable justification."),
        .defaulted(
            "validFor", \.validFor, to: .hours(4),
            "How long an approval is valid after Interlock first saw it, or after the approver signed it."),
        .optional(
            "maxGrant", \.maxGrant,
            "Longest grant that can meet this rule in advance. With 0s, each change needs its own approval."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            "has(self.from) != has(self.committee) || (self.when == 'false' && !has(self.from))",
            message: "set either from or committee"),
        SchemaRule(
            "!has(self.committee) || self.quorum == 1",
            message: "with a committee, set the quorum of each seat and not of the rule"),
        SchemaRule(
            "!has(self.from) || " + ApproverSet.reaches("self.quorum", "self.from"),
            message: "quorum is higher than the number of people in from"),
        SchemaRule(
            """
            self.secondFactor == 'None' || ((!has(self.from) || \(ApproverSet.signs("self.from"))) \
            && (!has(self.committee) || self.committee.all(s, \(ApproverSet.signs("s.from")))))
            """,
            message: "a second factor needs signatures: set signers or allowedSigners"),
    ]

    /// Whether the condition is the literal `false`. The baseline approval then does not apply either.
    public var requiresNoApproval: Bool {
        let text = when.drop(while: \.isWhitespace)
        return text.hasPrefix("false") && text.dropFirst(5).allSatisfy(\.isWhitespace)
    }

    private var namedFrom: ApproverSet? {
        get { from == ApproverSet() ? nil : from }
        set { from = newValue ?? ApproverSet() }
    }
}

/// A group of approvers in a committee, with its own quorum.
public struct CommitteeSeat: SchemaObject {
    public var name = ""
    public var quorum = 1
    public var from = ApproverSet()

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("name", \.name, "Name of the seat in verdicts.", .minimumLength(1), .maximumLength(63)),
        .defaulted(
            "quorum", \.quorum, to: 1, "Number of distinct approvers required for this seat.", .minimum(1),
            .maximum(32)),
        .required("from", \.from, "Approvers for this seat."),
    ]

    public static let rules: [SchemaRule] = [
        SchemaRule(
            ApproverSet.reaches("self.quorum", "self.from"),
            message: "the seat's quorum is higher than the number of people in its from")
    ]
}

/// An additional proof of the approver's identity.
public enum SecondFactor: String, SchemaEnum {
    case none = "None"
    /// A signature from a hardware key that the approver touched.
    case securityKey = "SecurityKey"
    /// The same, and the key verified the approver by PIN or fingerprint.
    case securityKeyVerified = "SecurityKeyVerified"
}
