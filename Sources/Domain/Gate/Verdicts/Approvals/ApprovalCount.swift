import InterlockAPI
import KubeCore

/// Counts the approvals and denials on an object for each requirement.
struct ApprovalCount {
    let requirements: [ApprovalRequirement]
    let offers: [BreakGlassOffer]
    let requester: String?
    let trust: ApprovalTrust
    let signerFiles: SignerFiles
    let now: Timestamp
    let duties: SeparationOfDuties
    let known: KnownTerms
    var people: IdentityMap
    private(set) var approvals: [ParsedApproval]
    /// For each requirement, the seats that each person can take.
    private(set) var approvers: [[IdentityMap.ID: Set<Int>]]
    /// For each requirement, the approvals that it accepts, by their place in `approvals`.
    private var counted: [[(index: Int, person: IdentityMap.ID)]]
    /// For each requirement index, why two of its approvals count as one.
    private(set) var repetitions: [Int: String] = [:]
    /// For each offer, the first valid break-glass in order of author name.
    private(set) var breakGlass: [GivenApproval?]
    /// The first denial that counts, by its author's name.
    private(set) var denial: GivenApproval?
    /// The first denial by any proven author: it stops a break-glass.
    private(set) var anyDenial: GivenApproval?
    /// Why it is unknown whether a denial counts, for the first such denial. The plan is not admitted until that is
    /// known.
    private(set) var undecidedDenial: String?
    /// The same for denials that would only stop a break-glass.
    private(set) var anyUndecidedDenial: String?

    init(
        _ assessment: Assessment, requester: String?, annotations: [ApprovalAnnotation], earlier: [GivenApproval],
        terms: [PlanTerms] = [], used: Set<String>, trust: ApprovalTrust, signers: SignerFiles, now: Timestamp
    ) {
        requirements = assessment.requirements
        offers = assessment.breakGlass
        self.requester = requester
        self.trust = trust
        signerFiles = signers
        self.now = now
        known = KnownTerms(of: assessment.plan, named: terms)
        let sets = assessment.requirements.flatMap { $0.seats.map(\.from) }
        let parser = ApprovalParser(
            digest: assessment.plan.digest, uid: assessment.uid, previous: assessment.plan.previous, trust: trust,
            now: now, earlier: earlier, used: used, signers: sets.flatMap(\.signers),
            files: sets.flatMap(\.allowedSigners).withoutRepetition, signerFiles: signers,
            reviewDigests: assessment.reviewDigests, known: known, isApprovalNeeded: !assessment.requirements.isEmpty)
        // Sorted, so that the result does not depend on the order of annotations.
        approvals = Set(annotations).sorted(by: ApprovalAnnotation.precedes).map(parser.parse)
        people = IdentityMap(assessment.identities)
        let names =
            approvals.map(\.given.by) + assessment.involved.map(\.name) + [requester].compactMap(\.self)
            + assessment.identities.flatMap { $0.users + $0.principals }
        for case .signer(let statement) in approvals.map(\.author) {
            people.add(
                signerOf: statement, signers: parser.signers, lists: signers.lists(parser.files),
                names: names.withoutRepetition, now: now)
        }
        for approval in approvals { _ = people.author(of: approval) }
        duties = SeparationOfDuties(requester: requester, assessment.involved, &people)
        approvers = Array(repeating: [:], count: assessment.requirements.count)
        counted = Array(repeating: [], count: assessment.requirements.count)
        breakGlass = Array(repeating: nil, count: assessment.breakGlass.count)
        for index in approvals.indices {
            var approval = approvals[index]
            count(&approval, at: index)
            approvals[index] = approval
        }
        for index in requirements.indices { noteRepetitions(for: index) }
    }

    /// Excludes the shared logins of people who also approved under another name, and notes which approvals come from a
    /// person who is already counted.
    private mutating func noteRepetitions(for requirement: Int) {
        let counted = counted[requirement]
        let kept = Set(people.distinct(counted.map(\.person).withoutRepetition))
        approvers[requirement] = approvers[requirement].filter { kept.contains($0.key) }
        for (index, person) in counted {
            let name = approvals[index].given.by
            guard let first = counted.first(where: { kept.contains($0.person) && people.mayBeOne($0.person, person) }),
                first.index != index
            else { continue }
            let other = approvals[first.index].given.by
            let doubt = people.doubt(person, first.person)
            // No note is needed if a policy's identities or a shared key link the two names, because their owner
            // already knows.
            guard name != other, doubt != nil || UserName(name) == UserName(other) else { continue }
            let note =
                "\(name.shown) and \(other.shown) count as one approver" + ": " + (doubt ?? "they are the same person")
            repetitions[requirement] = repetitions[requirement] ?? note
            let earlier = approvals[index].given.reason
            if !earlier.contains(note) {
                approvals[index].given.reason = earlier.isEmpty ? note : "\(earlier); \(note)"
            }
        }
    }

    private mutating func count(_ approval: inout ParsedApproval, at place: Int) {
        let person = people.author(of: approval)
        approval.given.person = people.label(of: person)
        if let reason = approval.undecided { noteUndecided(approval, reason) }
        guard approval.isValid else { return }
        switch approval.given.answer {
        case .deny: countDenial(&approval)
        case .approve: countApproval(&approval, by: person, at: place)
        case .breakGlass: countBreakGlass(&approval)
        }
        if case .user(_, let groups?) = approval.author { noteGroups(groups, &approval.given) }
    }

    private mutating func noteUndecided(_ denial: ParsedApproval, _ reason: String) {
        let message = "it is not yet known whether the denial of \(denial.given.by.shown) counts: \(reason)"
        anyUndecidedDenial = anyUndecidedDenial ?? message
        if requirements.contains(where: { !seats(for: denial, in: $0).seats.isEmpty }) {
            undecidedDenial = undecidedDenial ?? message
        }
    }

    /// Any approver can deny, including one who cannot approve because of separation of duties.
    private mutating func countDenial(_ approval: inout ParsedApproval) {
        anyDenial = anyDenial ?? approval.given
        if requirements.isEmpty { return approval.given.reason = Self.noneNeeded }
        let answers = requirements.map { seats(for: approval, in: $0) }
        approval.given.counts = approval.hasCounted || answers.contains { !$0.seats.isEmpty }
        if approval.given.counts {
            denial = denial ?? approval.given
        } else {
            approval.given.reason = Self.list(answers.compactMap(\.reason))
        }
    }

    private mutating func countApproval(_ approval: inout ParsedApproval, by person: IdentityMap.ID, at place: Int) {
        if requirements.isEmpty { return approval.given.reason = Self.noneNeeded }
        var reasons: [String] = []
        for (index, requirement) in requirements.enumerated() {
            let answer = seats(for: approval, in: requirement)
            if let reason = duties.reason(against: approval.given.by, person, for: requirement) ?? answer.reason
                ?? reason(against: approval, for: requirement)
            {
                reasons.append(reason)
                continue
            }
            approval.given.counts = true
            approvers[index][person, default: []].formUnion(answer.seats)
            counted[index].append((place, person))
            let ends = [approval.given.expires, requirement.expiry(of: approval)].compactMap(\.self)
            approval.given.expires = ends.min()
        }
        approval.given.reason = Self.list(reasons)
    }

    /// Why an approval by the right person does not count for a requirement; nil if it does.
    private func reason(against approval: ParsedApproval, for requirement: ApprovalRequirement) -> String? {
        if let reason = requirement.reasonAgainstAll(requester: requester) { return reason }
        if let reason = requirement.missingSecondFactor(of: approval.author) { return reason }
        if requirement.requireJustification, !approval.given.justification.hasVisibleText {
            return "\(requirement.rule) requires a justification after the digest"
        }
        if let expiry = requirement.expiry(of: approval), expiry <= now {
            return "expired at \(expiry) for \(requirement.rule); approve again with a different justification"
        }
        return nil
    }

    private mutating func countBreakGlass(_ approval: inout ParsedApproval) {
        if offers.isEmpty {
            approval.given.reason = "no policy that blocks this change allows break-glass"
            return
        }
        var reasons: [String] = []
        for (index, offer) in offers.enumerated() {
            if let reason = reason(against: approval, offer) {
                reasons.append(reason)
                continue
            }
            approval.given.counts = true
            let ends = [approval.given.expires, approval.given.at.map { $0 + offer.terms.validFor.duration }]
            approval.given.expires = ends.compactMap(\.self).min()
            breakGlass[index] = breakGlass[index] ?? approval.given
        }
        approval.given.reason = Self.list(reasons)
    }

    private mutating func reason(against approval: ParsedApproval, _ offer: BreakGlassOffer) -> String? {
        guard case .user(let name, let groups?) = approval.author else {
            return "break-glass requires a verified author, and the author of this annotation is not verified"
        }
        guard offer.names(name, groups: groups) else {
            return "\(name.shown) is not allowed to use break-glass for policy \(offer.policy)"
        }
        if let reason = duties.breakGlassReason(against: name, people.person(name), isForAgent: offer.isForAgent) {
            return reason
        }
        guard approval.given.justification.hasVisibleText else {
            return "break-glass requires a justification after the digest"
        }
        if let at = approval.given.at, at + offer.terms.validFor.duration <= now {
            return "expired at \(at + offer.terms.validFor.duration); use break-glass again"
        }
        return nil
    }

    /// The seats of a requirement that the author can take, or why there is none.
    private func seats(
        for approval: ParsedApproval, in requirement: ApprovalRequirement
    ) -> (seats: Set<Int>, reason: String?) {
        let all = requirement.seats
        let possible = all.indices.filter { all[$0].from.accepts(approval, signerFiles, now: now) }
        if !possible.isEmpty { return (Set(possible), nil) }
        return ([], requirement.reasonNotApprover(approval, signerFiles, now: now))
    }

    private mutating func noteGroups(_ groups: [String], _ given: inout GivenApproval) {
        let named = requirements.flatMap { $0.seats.flatMap(\.from.groups) } + offers.flatMap(\.terms.from.groups)
        given.groups = named.named(in: groups).withoutRepetition.sorted()
    }

    static let noneNeeded = "no approval is needed"

    private static func list(_ reasons: [String]) -> String { reasons.withoutRepetition.joined(separator: "; ") }
}
