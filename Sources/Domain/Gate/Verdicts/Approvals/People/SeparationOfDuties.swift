/// The people who take part in a change, under any of their names.
struct SeparationOfDuties {
    private typealias Party = (name: String, person: IdentityMap.ID)

    private let requester: Party?
    /// A person can take part in several ways; the first one counts.
    private let involved: [(role: InvolvedPerson, party: Party)]
    private let people: IdentityMap

    /// - Parameter people: must already contain all approvers.
    init(requester: String?, _ involved: [InvolvedPerson], _ people: inout IdentityMap) {
        self.requester = requester.map { ($0, people.person($0)) }
        self.involved = involved.map { ($0, ($0.name, people.person($0.name))) }
        self.people = people
    }

    /// Why a person cannot approve for a rule that separates duties; nil if the person can.
    func reason(against name: String, _ person: IdentityMap.ID, for requirement: ApprovalRequirement) -> String? {
        guard requirement.separationOfDuties else { return nil }
        let needs = "and \(requirement.rule) requires a different approver"
        if let requester, people.mayBeOne(requester.person, person) {
            return sentence((name, person), requester, "requested the change, \(needs)")
        }
        guard let found = involved.first(where: { people.mayBeOne($0.party.person, person) }) else { return nil }
        return sentence((name, person), found.party, "\(found.role.description), \(needs)")
    }

    /// Why a person cannot use a break-glass: an agent must not do so for itself.
    func breakGlassReason(against name: String, _ person: IdentityMap.ID, isForAgent: Bool) -> String? {
        let agents = involved.filter { if case .user = $0.role.part { true } else { false } }
        if let found = agents.first(where: { people.mayBeOne($0.party.person, person) }) {
            let isSure = people.doubt(person, found.party.person) == nil
            return sentence(
                (name, person), isSure ? (name, person) : found.party,
                "\(found.role.description), and an agent cannot use break-glass")
        }
        guard isForAgent, let requester, people.mayBeOne(requester.person, person) else { return nil }
        return sentence(
            (name, person), requester, "requested the change as an agent, and cannot use break-glass for it")
    }

    private func sentence(_ author: Party, _ other: Party, _ predicate: String) -> String {
        let doubt = people.doubt(author.person, other.person)
        let subject =
            author.name.utf8.elementsEqual(other.name.utf8)
            ? author.name.shown : "\(author.name.shown) \(doubt == nil ? "is" : "may be") \(other.name.shown), who"
        return "\(subject) \(predicate)" + (doubt.map { ": \($0)" } ?? "")
    }
}
