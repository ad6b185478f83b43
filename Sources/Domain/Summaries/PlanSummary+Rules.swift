import Gate
import InterlockAPI

extension PlanSummary.Rule {
    /// One for each rule and decision, the strictest first.
    static func all(of verdict: VerdictStatus, impact: Impact, _ explanation: PlanExplanation) -> [Self] {
        func rules(_ verdicts: [RuleVerdict], isEnforced: Bool) -> [Self] {
            var rules: [Self] = []
            var said: Set<RuleName> = []
            for verdict in verdicts {
                let name = verdict.name.description
                guard verdict.kind == .expression, let words = explanation.rules.first(where: { $0.rule == name })
                else {
                    rules.append(Self(verdict, isEnforced: isEnforced, impact: impact))
                    continue
                }
                // The explanation of a rule covers all changes.
                guard said.insert(verdict.name).inserted else { continue }
                var rule = Self(verdict, isEnforced: isEnforced, impact: impact)
                rule.text = words.message ?? (words.facts.isEmpty ? rule.text : words.facts.joined(separator: "; "))
                rule.facts = words.message == nil ? [] : words.facts
                rule.expression = words.expression
                rules.append(rule)
            }
            return rules.sorted { $0.decision > $1.decision }
        }
        return rules(verdict.rules, isEnforced: true) + rules(verdict.warnings, isEnforced: false)
    }

    private init(_ verdict: RuleVerdict, isEnforced: Bool, impact: Impact) {
        self.init(
            name: verdict.name.description, policy: verdict.policy, decision: verdict.decision, isEnforced: isEnforced,
            text: verdict.isExplained(by: impact)
                ? "a change with High or Destructive impact requires approval from someone other than the requester, and no policy lists approvers"
                : verdict.message,
            facts: verdict.isExplained(by: impact) ? ["the impact is \(impact.rawValue)"] : [])
    }
}
