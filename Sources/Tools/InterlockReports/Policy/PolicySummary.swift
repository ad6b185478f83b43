import Gate
import InterlockAPI
import InterlockClient
import KubeCore
import Text

/// What a policy matches, denies and requires, for people.
package struct PolicySummary {
    let name: String
    let spec: GuardPolicySpec
    let problems: [PolicyProblem]
    let ignoredEntries: [PolicyProblem]

    package init?(_ policy: CompiledPolicy) {
        guard let spec = policy.spec else { return nil }
        name = policy.name
        self.spec = spec
        problems = policy.problems
        ignoredEntries = policy.ignoredEntries
    }

    /// A heading, and what the policy has under it.
    package struct Section: Sendable, Hashable {
        package let title: String
        /// For a policy that only warns or records.
        package let unenforcedTitle: String
        package let items: [String]
    }

    /// Only those with items.
    package var sections: [Section] {
        var sections: [Section] = []
        func section(_ title: String, unenforced: String? = nil, _ items: [String]) {
            guard !items.isEmpty else { return }
            sections.append(Section(title: title, unenforcedTitle: unenforced ?? title, items: items))
        }
        section("only where", spec.matchConditions.map { "\($0.name): \($0.expression)" })
        section("denies", unenforced: "would deny", denials + freezes)
        section("has rules in CEL", unenforced: "would apply rules in CEL", rules)
        section("requires approval", unenforced: "would require approval", approvals)
        section("applies the baseline approval to", baseline)
        section("requires no approval for", waivers)
        section("allows without approval", unenforced: "would allow without approval", allowed)
        section("lets agents request", unenforced: "would let agents request", openings)
        section("grants existing NodePools, whatever it matches and enforces", grants)
        section("makes agents wait", unenforced: "would make agents wait", waits)
        section("rejects a task before planning", unenforced: "would reject a task before planning", refusals)
        section("checks after each task", checks)
        section("evaluates agents before their first session", evaluations)
        section("counts as one person", people)
        section("counts as two people", strangers)
        section("cannot tell people apart", doubts)
        section("allows break-glass", breakGlass)
        section("removes automatically", removals)
        section("deletes", unenforced: "would delete", deletions)
        section("reports as unused", unused)
        section("admits changes only after the journal records", evidence)
        section("expects agents to report", telemetry)
        section("notifies", alerts + escalations)
        section("HAS ENTRIES WITH NO EFFECT", ignoredEntries.map(\.description))
        section("HAS ERRORS and blocks what it matches", unenforced: "HAS ERRORS", problems.map(\.description))
        return sections
    }

    package var lines: [String] {
        var lines = ["GuardPolicy \(name): \(enforcement)", "  matches \(match)"]
        for section in sections { lines += ["  \(section.title)"] + section.items.map { "  - \(printable($0))" } }
        if denials.isEmpty, freezes.isEmpty, rules.isEmpty, approvals.isEmpty, waits.isEmpty, refusals.isEmpty,
            problems.isEmpty
        {
            lines.append("  denies nothing")
        }
        return lines
    }

    private var enforcement: String {
        switch spec.enforcement {
        case .enforce: "enforced"
        case .warn: "not enforced, only warns"
        case .audit: "not enforced, only records"
        }
    }

    package var match: String {
        let match = spec.match
        let kinds = match.kinds.map(\.rawValue)
        let operations = match.operations.map { $0 == .delete ? "deletions" : "changes" }
        var text = operations.isEmpty ? "every change" : Self.list(operations)
        text += " of " + (kinds.isEmpty ? "every guarded object" : Self.list(kinds))
        if !match.namespaces.isEmpty { text += " in namespaces \(Self.list(match.namespaces))" }
        if let selector = match.namespaceSelector { text += " in namespaces with \(Self.labels(selector))" }
        if let selector = match.objectSelector { text += ", labeled \(Self.labels(selector))" }
        if let agents = match.agents {
            let who = agents.riskClasses.map(\.rawValue) + agents.names
            text += ", requested by an agent" + (who.isEmpty ? "" : " (\(Self.list(who)))")
        }
        let people = match.users.map { "user \($0)" } + match.groups.map { "group \($0)" }
        if !people.isEmpty { text += ", requested by \(Self.list(people, "or"))" }
        return text
    }

    private var denials: [String] {
        let halt = spec.halt ? ["every matching change (halt)"] : []
        return halt + PolicyBound.all.flatMap { bound in bound.denials(by: spec).map { "\($0) (\(bound.name))" } }
    }

    private var grants: [String] {
        spec.nodePools.map { grant in
            "NodePool \(grant.name) to GPUNodePool \(grant.pool)"
                + (problems.isEmpty ? "" : ", once its errors are corrected")
        }
    }

    private var freezes: [String] {
        spec.freeze.map { window in
            if let schedule = window.schedule {
                let length = window.duration.map { " for \($0)" } ?? ""
                return
                    "every change\(length), starting \(CronText.phrase(schedule)), \(window.timeZone ?? "UTC") (freeze \(window.name))"
            }
            let start = window.start.map { " from \($0)" } ?? ""
            let end = window.end.map { " until \($0)" } ?? ""
            return "every change\(start)\(end) (freeze \(window.name))"
        }
    }

    private var rules: [String] {
        guard let rules = spec.rules else { return [] }
        let variables = rules.variables.map { "variables.\($0.name) is \($0.expression)" }
        return variables
            + rules.validations.map { rule in
                let message = rule.message.map { ": \($0)" } ?? ""
                return "\(rule.decision.rawValue) unless \(rule.expression) (\(rule.name))\(message)"
            }
    }

    private var waits: [String] {
        guard let autonomy = spec.autonomy else { return [] }
        var items: [String] = []
        if let most = autonomy.maxConcurrentTasks {
            items.append("with more than \(most) tasks at a time (maxConcurrentTasks)")
        }
        if let most = autonomy.maxTasksPerHour {
            items.append("with more than \(most) tasks within an hour (maxTasksPerHour)")
        }
        if let breaker = autonomy.circuitBreaker, let failures = breaker.failedTasks {
            items.append(
                "for \(breaker.cooldown) when \(failures) tasks failed within \(breaker.window) (circuitBreaker)")
        }
        if let breaker = autonomy.circuitBreaker, let regressions = breaker.regressions {
            items.append(
                "for approval during \(breaker.cooldown) after \(NumberText.count(regressions, "regression")) within \(breaker.window) (circuitBreaker)"
            )
        }
        if let length = autonomy.stuckAfter {
            items.append("at most \(length) for a change to be ready (stuckAfter)")
        }
        return items
    }

    private static func labels(_ selector: LabelSelector) -> String {
        var parts = selector.matchLabels.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        for expression in selector.matchExpressions {
            let values = list(expression.values, "or")
            let text =
                switch expression.operator {
                case .isIn: "\(expression.key) of \(values)"
                case .isNotIn: "\(expression.key) other than \(values)"
                case .exists: "a label \(expression.key)"
                case .doesNotExist: "no label \(expression.key)"
                }
            parts.append(text)
        }
        return parts.isEmpty ? "any labels" : list(parts)
    }

    static func list(_ words: [String], _ conjunction: String = "and") -> String {
        guard let last = words.last, words.count > 1 else { return words.first ?? "" }
        return words.dropLast().joined(separator: ", ") + " \(conjunction) \(last)"
    }
}
