import InterlockAPI
import KubeCore

/// Approvals that one rule asks for.
public struct ApprovalRequirement: Sendable, Hashable {
    /// `policy/rule`.
    public var rule: String
    /// How many different people have to approve.
    public var quorum: Int
    /// The approvers; everybody where it names none.
    public var from: ApproverSet
    /// Replaces `quorum` and `from`: several seats, and each person fills at most one.
    public var committee: [CommitteeSeat]
    public var separationOfDuties: Bool
    public var secondFactor: SecondFactor
    public var requireJustification: Bool
    public var validFor: DurationString
    /// Whether each seat requires one extra approver, because one of the approvers could be the unknown requester.
    private(set) var hasOneForRequester = false
    /// Whether it is the baseline approval. Its name says so, unless it is `ofPolicy`.
    private(set) var isBuiltIn: Bool

    public init(
        rule: String, quorum: Int = 1, from: ApproverSet = ApproverSet(), committee: [CommitteeSeat] = [],
        separationOfDuties: Bool = true, secondFactor: SecondFactor = .none, requireJustification: Bool = false,
        validFor: DurationString = .hours(4)
    ) {
        self.rule = rule
        self.quorum = quorum
        self.from = from
        self.committee = committee
        self.separationOfDuties = separationOfDuties
        self.secondFactor = secondFactor
        self.requireJustification = requireJustification
        self.validFor = validFor
        isBuiltIn = rule == Self.builtInName.description
    }

    static let builtInName: RuleName = RuleName(policy: RuleName.baseline, rule: "high-impact")

    /// This requirement, marked as coming from a GuardPolicy, whose rule can have the same name as the baseline
    /// approval.
    var ofPolicy: ApprovalRequirement {
        var own = self
        own.isBuiltIn = false
        return own
    }

    /// This requirement for a change whose requester cannot be known. It requires one extra approver, because at most
    /// one approver can be the requester.
    var askingOneForRequester: ApprovalRequirement {
        guard separationOfDuties, !hasOneForRequester else { return self }
        var next = self
        next.hasOneForRequester = true
        return next
    }

    /// The seats of the committee, or one seat for a rule without a committee.
    var seats: [Seat] {
        // A quorum below one is a mistake in a policy. It must not admit anything.
        let more = hasOneForRequester ? 1 : 0
        let seats =
            committee.isEmpty
            ? [Seat(name: nil, quorum: quorum, from: from)]
            : committee.map { Seat(name: $0.name, quorum: $0.quorum, from: $0.from) }
        return seats.map { Seat(name: $0.name, quorum: min(max(1, $0.quorum), .max - more) + more, from: $0.from) }
    }

    /// The GuardPolicy that asks for it; nil for the baseline approval.
    var policy: String? { isBuiltIn ? nil : String(rule.prefix { $0 != "/" }) }

    struct Seat: Sendable, Hashable {
        /// Nil if the rule has no committee.
        var name: String?
        var quorum: Int
        var from: ApproverSet
    }
}
