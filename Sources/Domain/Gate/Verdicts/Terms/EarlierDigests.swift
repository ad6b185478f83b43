import InterlockAPI
import JSON

/// The digests of Interlock 0.3 and earlier, which covered sentences and moving amounts. Waiting plans, signatures in Git
/// and admitted tasks still name them.
enum EarlierDigests {
    /// The terms of a plan that an earlier release stored; nil unless it was made for this very request.
    ///
    /// The digest is recalculated with the stored cost and rules, so it depends on no sentence of this release.
    ///
    /// - Parameter contents: of the rules that require approval now, by `policy/rule`.
    static func terms(
        of plan: PlanStatus, verdict: VerdictStatus?, for request: ChangeRequest, contents: [String: RuleContent]
    ) -> PlanTerms? {
        var rules: [RuleVerdict] = verdict?.rules ?? []
        guard digest(of: request, cost: plan.cost, rules: rules) == plan.digest else { return nil }
        for (index, rule) in rules.enumerated() {
            guard let content = contents[rule.name.description], content.earlierDigest == rule.content else { continue }
            rules[index].content = content.digest
        }
        var terms = PlanTerms(of: plan, intent: PlanDigest.intent(of: request), rules: rules)
        terms.digest = plan.digest
        return terms
    }

    static func digest(of request: ChangeRequest, cost: PlanCost?, rules: [RuleVerdict]) -> String {
        var object = PlanDigest.members(of: request, changes: request.changes.map(PlanDigest.jsonWithBusyNodes))
        object["cost"] = cost?.json ?? .null
        object["rules"] = .array(rules.map(PlanDigest.json))
        return ContentDigest.sha256(.object(object))
    }

    /// It differs from today's only under a validation that has a message.
    static func forReview(
        of request: ChangeRequest, cost: PlanCost?, rules: [RuleVerdict], contents: [String: RuleContent]
    ) -> String? {
        let earlier: [RuleVerdict] = rules.map { rule in
            var rule = rule
            rule.content = contents[rule.name.description]?.earlierDigest
            return rule
        }
        return PlanDigest.forReview(of: request, cost: cost, rules: earlier)
    }

    /// What an admission stored for a limit that its target already violated.
    static func violation(of verdict: RuleVerdict) -> JSONValue {
        [.string(verdict.policy), .string(verdict.rule), .string(verdict.message)]
    }
}
