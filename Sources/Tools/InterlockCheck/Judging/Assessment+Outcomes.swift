import Findings
import Gate
import InterlockAPI

extension Assessment {
    /// Adds the assessment of another outcome of the same request.
    ///
    /// - Parameters:
    ///   - worst: nil for a single choice of a pool.
    ///   - conditional: the policies with `matchConditions`. They may match a choice and not the worst mix.
    mutating func add(_ other: Assessment, of worst: WorstCase?, conditional: Set<String>) {
        func merged(_ own: [RuleVerdict], _ others: [RuleVerdict]) -> [RuleVerdict] {
            let kept = own.filter { worst == nil || WorstCase(deciding: $0) != worst }
            return kept
                + others.filter { verdict in
                    let isNew = !kept.contains { $0.covers(verdict) }
                    guard let decider = WorstCase(deciding: verdict) else {
                        return verdict.decision == .requireApproval ? isNew : !kept.contains(verdict)
                    }
                    return decider == worst || isNew && conditional.contains(verdict.policy)
                }
        }
        verdict.rules = merged(verdict.rules, other.verdict.rules)
        verdict.decision = verdict.rules.map(\.decision).max() ?? .allow
        advisories = merged(advisories, other.advisories)
        requirements += other.requirements.filter { new in !requirements.contains { $0.rule == new.rule } }
        subjects.merge(other.subjects) { $0 + $1 }
        plan.impact = max(plan.impact, other.plan.impact)
    }

    /// Of the findings that choices of machines repeat, each rule keeps the first few.
    mutating func shorten() {
        verdict.rules = Self.shortened(verdict.rules)
        advisories = Self.shortened(advisories)
    }

    private static func shortened(_ verdicts: [RuleVerdict]) -> [RuleVerdict] {
        // The gate lists eight denials, and one more with the number of the others.
        let most = 9
        var seen: Set<RuleVerdict> = []
        var counts: [[String]: Int] = [:]
        var listed: [RuleVerdict] = []
        for verdict in verdicts where seen.insert(verdict).inserted {
            var verdict = verdict
            let key = [verdict.policy, verdict.rule, verdict.kind.rawValue, verdict.decision.rawValue]
            counts[key, default: 0] += 1
            if counts[key] == most + 1 {
                verdict.report(.moreNotListed(count: nil))
            }
            if counts[key, default: 0] <= most + 1 { listed.append(verdict) }
        }
        return listed
    }

    /// The same decisions, with no more details than the assessment without the sensitive pools has.
    ///
    /// - Parameter resources: those with the sensitive pools, for messages.
    func concealed(as open: Assessment, resources: String) -> Assessment {
        func concealed(_ all: [RuleVerdict], _ shown: [RuleVerdict]) -> [RuleVerdict] {
            var verdicts = shown.filter { verdict in all.contains { $0.covers(verdict) } }
            for var verdict in all where !verdicts.contains(where: { $0.covers(verdict) }) {
                verdict.report(.concealed(resources: resources, requiresApproval: verdict.decision == .requireApproval))
                // The place has the sensitive value.
                verdict.place = VerdictPlace()
                verdicts.append(verdict)
            }
            return verdicts
        }
        var result = self
        result.verdict.rules = concealed(verdict.rules, open.verdict.rules)
        result.advisories = concealed(advisories, open.advisories)
        result.subjects = open.subjects
        result.plan.changes = open.plan.changes
        result.plan.cost = nil
        return result
    }
}

extension RuleVerdict {
    /// Whether it is of the same rule, and at least as strict.
    fileprivate func covers(_ other: RuleVerdict) -> Bool {
        name == other.name && kind == other.kind && decision >= other.decision
    }
}
