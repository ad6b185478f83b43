import InterlockAPI

/// A policy that may match a request, and the changes that it matches.
final class PolicyScope {
    let policy: CompiledPolicy
    /// With their places in the request, in its order.
    let placed: [(index: Int, change: DecodedChange)]
    /// Nil if the policy has no expressions.
    let evaluator: RuleEvaluator?
    /// The indices of the changes that might not match, because a value is unknown or only some of their node types
    /// match.
    private let unsure: Set<Int>
    /// For those changes, the match result of each node type that might match.
    private let partial: [RuleSubject: MatchAnswer]

    /// Nil if the policy matches nothing in the request.
    init?(_ policy: CompiledPolicy, of input: GateInput) {
        var evaluator: RuleEvaluator?
        var placed: [(index: Int, change: DecodedChange)] = []
        var unsure: Set<Int> = []
        var partial: [RuleSubject: MatchAnswer] = [:]
        for (index, change) in input.changes.enumerated() {
            let answer = policy.answer(for: change.change, of: input.request)
            guard answer != .no else { continue }
            if evaluator == nil, !policy.rules.isEmpty, let facts = input.facts {
                evaluator = RuleEvaluator(policy, facts: facts, input: input)
            }
            var isSure = answer == .surely
            if let evaluator, !isSure || !policy.rules.conditions.isEmpty {
                let machines = evaluator.subjects(ofChange: index)
                let matching = evaluator.matching(policy.rules.conditions, among: machines, atMost: answer)
                guard !matching.isEmpty else { continue }
                isSure = matching.count { $0.answer == .surely } == machines.count
                if !isSure { for match in matching { partial[match.subject] = match.answer } }
            }
            if !isSure { unsure.insert(index) }
            placed.append((index, change))
        }
        if placed.isEmpty { return nil }
        self.policy = policy
        self.placed = placed
        self.unsure = unsure
        self.partial = partial
        self.evaluator = evaluator
    }

    var changes: [DecodedChange] { placed.map(\.change) }

    /// The places of changes that match for certain, with all their machines and nothing unknown.
    private(set) lazy var sure: Set<Int> = Set(placed.map(\.index)).subtracting(unsure)

    /// The machines of a change in `placed` for which the expressions of the policy are evaluated.
    func subjects(ofChange index: Int) -> [RuleSubject] {
        let all = evaluator?.subjects(ofChange: index) ?? []
        return unsure.contains(index) ? all.filter { partial[$0] != nil } : all
    }

    /// - Parameter subject: of a change in `placed`.
    func isSure(of subject: RuleSubject) -> Bool {
        !unsure.contains(subject.change) || partial[subject] == .surely
    }
}

extension RuleEvaluator {
    /// The node types for which all match conditions could be true. A condition that cannot be evaluated could be true.
    fileprivate func matching(
        _ conditions: [CompiledRules.Condition], among subjects: [RuleSubject], atMost best: MatchAnswer
    ) -> [(subject: RuleSubject, answer: MatchAnswer)] {
        conditions.reduce(subjects.map { (subject: $0, answer: best) }) { matches, condition in
            zip(matches, answers(condition.program, of: matches.map(\.subject))).compactMap { match, answer in
                switch answer {
                case .isTrue: match
                case .isFalse, .foreign: nil
                case .unproven, .broken, .gone: (subject: match.subject, answer: .possibly)
                }
            }
        }
    }
}
