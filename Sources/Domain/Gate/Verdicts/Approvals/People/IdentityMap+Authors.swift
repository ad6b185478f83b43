import InterlockAPI

extension IdentityMap {
    /// The person who wrote or signed an approval.
    mutating func author(of approval: ParsedApproval) -> ID {
        switch approval.author {
        case .user: person(approval.given.by)
        case .signer: person(principal: approval.given.by)
        case .unproven, .unknownSigner: person(unproven: approval.given.by)
        }
    }

    /// Why two identities cannot be told apart, and how to fix that; nil unless one of them is a shared login.
    func doubt(_ left: ID, _ right: ID) -> String? {
        (login(of: left) ?? login(of: right)).map { "\($0.reason); \($0.remedy)" }
    }

    /// The entries that are certainly different people. An individual takes priority over a shared login that they
    /// could be using.
    ///
    /// - Parameter people: in the order of preference.
    func distinct(_ people: [ID]) -> [ID] {
        var kept = people.filter { login(of: $0) == nil }
        for shared in people where login(of: shared) != nil && !kept.contains(where: { mayBeOne($0, shared) }) {
            kept.append(shared)
        }
        return kept
    }
}
