import InterlockAPI
import Text

extension PolicyScope {
    private static let maximumFacts: Int = 6

    /// Why the rules in CEL that have one of these verdicts decided as they did.
    func explanations(of verdicts: [RuleVerdict], isOneChange: Bool) -> [ExplainedRule] {
        let own = verdicts.filter { $0.policy == policy.name && $0.kind == .expression }
        guard let evaluator, !own.isEmpty else { return [] }
        defer { evaluator.finish() }
        let validations = policy.rules.validations.compactMap { validation -> ExplainedRule? in
            let rule = validation.rule
            let messages = own.filter { $0.rule == rule.name }.map(\.message)
            guard !messages.isEmpty else { return nil }
            let found = findings(of: validation.program, being: .isFalse, by: evaluator, isOneChange: isOneChange)
            // The verdict says why a rule has no answer.
            guard found.unanswered.isEmpty, !found.facts.isEmpty else { return nil }
            let hasWords = rule.message != nil || rule.messageExpression != nil
            return explained(
                rule.name, message: hasWords ? messages.joined(separator: "; ") : validation.approval?.message,
                facts: found.facts, expression: rule.expression)
        }
        let approvals = policy.rules.approvals.compactMap { approval -> ExplainedRule? in
            let rule = approval.rule
            guard own.contains(where: { $0.rule == rule.name && $0.decision == .requireApproval }) else { return nil }
            let found = findings(of: approval.when, being: .isTrue, by: evaluator, isOneChange: isOneChange)
            // The rule's message assumes that the condition is true, so it is omitted if the condition could not be
            // evaluated.
            return explained(
                rule.name, message: found.facts.isEmpty ? nil : rule.message,
                facts: found.facts + found.unanswered.compactMap(\.whyUnanswered), expression: rule.when)
        }
        return approvals + validations
    }

    private func findings(
        of expression: CompiledRules.RuleProgram, being wanted: RuleEvaluator.Answer, by evaluator: RuleEvaluator,
        isOneChange: Bool
    ) -> (facts: [String], unanswered: [RuleEvaluator.Answer]) {
        var found: [(title: String, facts: [String])] = []
        var unanswered: [RuleEvaluator.Answer] = []
        for (index, change) in placed where found.count < Self.maximumFacts && (wanted == .isTrue || change.hasChanges)
        {
            let subjects = subjects(ofChange: index)
            let answers = zip(subjects, evaluator.answers(expression, of: subjects))
            unanswered += answers.map(\.1).filter { $0.whyUnanswered != nil && !unanswered.contains($0) }.prefix(1)
            guard let (subject, _) = answers.first(where: { $0.1 == wanted }) else { continue }
            let machine = evaluator.suffix(for: subject, of: expression)
            var facts = evaluator.facts(of: expression, being: wanted == .isTrue, for: subject)
            if facts.isEmpty {
                facts = [
                    "it \(wanted == .isTrue ? "requires approval for" : "applies to") every change that it matches"
                ]
            }
            facts[facts.count - 1] += machine
            found.append((change.title, facts))
        }
        let facts = found.flatMap { title, facts in
            facts.map { fact in
                // A fact that is true for several changes describes the whole plan, so it does not name a target.
                isOneChange || found.count(where: { $0.facts.contains(fact) }) > 1 ? fact : "\(fact) (\(title))"
            }
        }
        return (facts.withoutRepetition, unanswered)
    }

    private func explained(_ name: String, message: String?, facts: [String], expression: String) -> ExplainedRule {
        func line(_ text: String, bytes: Int) -> String {
            TerminalText.line(text.split(whereSeparator: \.isWhitespace).joined(separator: " "), maximumBytes: bytes)
        }
        var rule = ExplainedRule()
        rule.rule = RuleName(policy: policy.name, rule: name).description
        rule.message = message.map { line($0, bytes: 2_048) }.flatMap { $0.isEmpty ? nil : $0 }
        rule.facts = facts.prefix(Self.maximumFacts).map { line($0, bytes: 400) }
        if facts.count > Self.maximumFacts { rule.facts.append("\(facts.count - Self.maximumFacts) more") }
        rule.expression = line(expression, bytes: 1_024)
        return rule
    }
}
