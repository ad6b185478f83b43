import InterlockAPI

/// What a break-glass can override in one policy, for one change.
public struct BreakGlassOffer: Sendable, Hashable {
    public var policy: String
    public var terms: BreakGlass
    /// The policy's denials because of freezes.
    public var freezes: [RuleVerdict]
    /// Whether an agent asked for the change. The requester may then not use the break-glass.
    public var isForAgent: Bool

    public init(policy: String, terms: BreakGlass, freezes: [RuleVerdict] = [], isForAgent: Bool = false) {
        self.policy = policy
        self.terms = terms
        self.freezes = freezes
        self.isForAgent = isForAgent
    }

    func names(_ user: String, groups: [String]) -> Bool {
        terms.from.users.contains { $0.utf8.elementsEqual(user.utf8) } || terms.from.groups.isNamed(in: groups)
    }
}

extension [String] {
    /// Compares byte by byte.
    func isNamed(in others: [String]) -> Bool { !named(in: others).isEmpty }

    /// These names that `others` contains, compared byte by byte.
    func named(in others: [String]) -> [String] {
        filter { name in others.contains { $0.utf8.elementsEqual(name.utf8) } }
    }
}
