import InterlockAPI

/// The terms of an object's plan, and of the earlier plans that an approval or denial can name.
struct KnownTerms: Sendable {
    /// Each digest once, the current one first.
    private(set) var all: [PlanTerms] = []
    private var current: PlanTerms?

    init() {}

    /// - Parameter named: the terms that the status keeps for its approvals.
    init(of plan: PlanStatus, named: [PlanTerms]) {
        current = plan.terms
        for terms in ([plan.terms] + plan.previous.map(\.terms)).compactMap(\.self) + named {
            if let index = all.firstIndex(where: { $0.digest == terms.digest }) {
                all[index] = all[index].continuing(terms)
            } else {
                all.append(terms)
            }
        }
    }

    /// The whole digest of the plan that `digits` names, if an answer to that plan holds for the current one.
    ///
    /// A denial holds as long as the same is asked: a new price must not lift a veto, and let earlier approvals admit the
    /// plan. A break-glass overrides rules, so it holds for one plan only.
    func digest(beginning digits: String, carrying answer: ApprovalAnswer) -> String? {
        let named: [PlanTerms] = all.filter { DigestDigits.begin($0.digest, digits) }
        guard let current else { return nil }
        switch answer {
        case .approve: return named.count == 1 && current.isWithin(named[0]) ? named[0].digest : nil
        case .deny: return named.first { $0.intent == current.intent }?.digest
        case .breakGlass: return nil
        }
    }
}
