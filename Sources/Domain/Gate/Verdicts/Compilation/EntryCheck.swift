import InterlockAPI
import JSON
import KubeCore

/// Finds entries of a policy that can match nothing: names that no object can have, values that a field never has, and
/// bounds on kinds that the policy does not match.
struct EntryCheck {
    private(set) var ignored: [PolicyProblem] = []

    init(_ spec: GuardPolicySpec, _ bounds: [SetBound]) {
        check(spec.match)
        let kinds = Set(spec.match.kinds)
        for set in bounds where set.bound.isInBounds { check(set, of: kinds) }
        for (index, allowance) in (spec.allow ?? []).enumerated() { check(allowance, "allow[\(index)]", of: kinds) }
        for (index, rule) in spec.approvals.enumerated() {
            check(rule.from, "approvals[\(index)].from")
            for (seat, people) in rule.committee.enumerated() {
                check(people.from, "approvals[\(index)].committee[\(seat)].from")
            }
        }
        for (index, identity) in spec.identities.enumerated() {
            check(identity.users, .person, "identities[\(index)].users")
            check(identity.principals, .person, "identities[\(index)].principals")
        }
        if let terms = spec.breakGlass {
            check(terms.from.groups, .person, "breakGlass.from.groups")
            check(terms.from.users, .person, "breakGlass.from.users")
        }
        if spec.retention?.endedTasks != nil, spec.matchesByContent {
            report(
                "retention.endedTasks",
                "has no effect in a policy with match.objectSelector or matchConditions; move it to a policy without them"
            )
        }
        checkExpressions(spec)
    }

    private mutating func check(_ match: PolicyMatch) {
        check(match.namespaces, .namespace, "match.namespaces")
        check(match.users, .text, "match.users")
        check(match.groups, .text, "match.groups")
        check(match.agents?.names ?? [], .agent, "match.agents.names")
        let selectors = [("namespaceSelector", match.namespaceSelector), ("objectSelector", match.objectSelector)]
        for (name, selector) in selectors {
            guard let selector, EntryRules.rejects(selector.json, by: NameSyntax.labels) else { continue }
            report("match.\(name)", NameSyntax.labels.message)
        }
    }

    private mutating func check(_ allowance: Allowance, _ field: String, of matched: Set<TargetKind>) {
        for kind in allowance.kinds where !matched.isEmpty && !matched.contains(kind) {
            report("\(field).kinds", "cannot allow \(kind.rawValue), which spec.match.kinds does not include")
        }
        if allowance.actions.contains(.setValue), allowance.values.isEmpty {
            report("\(field).actions", "SetValue allows nothing without values")
        }
        if allowance.actions.contains(.exec), allowance.commands.isEmpty {
            report("\(field).actions", "Exec allows nothing without commands")
        }
        if !allowance.actions.isEmpty, allowance.actions != [.any], let own = allowance.kinds.first(where: \.isOwn) {
            report("\(field).kinds", "only the action Any applies to \(own.rawValue)")
        }
    }

    /// A bound on fields that none of the kinds in `match` has limits nothing.
    private mutating func check(_ set: SetBound, of kinds: Set<TargetKind>) {
        let path = set.bound.path
        if let names = set.limit.names, let syntax = names.syntax {
            check(names.allow, syntax, "\(path).allow")
            check(names.deny, syntax, "\(path).deny")
        }
        let possible = set.bound.kinds
        guard !kinds.isEmpty, !set.bound.limitsTasks, kinds.isDisjoint(with: possible) else { return }
        // A total counts workloads, too.
        let isTotal = set.limit.checks.contains { if case .total = $0 { true } else { false } }
        if isTotal, kinds.contains(where: { !$0.isOwn && $0 != .configMap }) { return }
        let titles = possible.map(\.rawValue).joined(separator: " and ")
        report(path, "cannot match anything: it limits \(titles), which spec.match.kinds does not include")
    }

    private mutating func check(_ people: ApproverSet, _ field: String) {
        check(people.groups, .person, field + ".groups")
        check(people.users, .person, field + ".users")
    }

    private mutating func check(_ names: [String], _ syntax: NameSyntax, _ field: String) {
        for (index, name) in names.enumerated() {
            guard let rule = syntax.rules.first(where: { EntryRules.rejects(.string(name), by: $0) }) else { continue }
            report("\(field)[\(index)]", "\"\(String(name.prefix(80)).shown)\" cannot match anything: \(rule.message)")
        }
    }

    /// Comparisons with values that a field never has.
    private mutating func checkExpressions(_ spec: GuardPolicySpec) {
        var expressions: [(field: String, text: String)] = []
        for (index, condition) in spec.matchConditions.enumerated() {
            expressions.append(("matchConditions[\(index)].expression", condition.expression))
        }
        for (index, variable) in (spec.rules?.variables ?? []).enumerated() {
            expressions.append(("rules.variables[\(index)].expression", variable.expression))
        }
        for (index, validation) in (spec.rules?.validations ?? []).enumerated() {
            expressions.append(("rules.validations[\(index)].expression", validation.expression))
        }
        for (index, rule) in spec.approvals.enumerated() {
            expressions.append(("approvals[\(index)].when", rule.when))
        }
        for (field, text) in expressions {
            for message in UnknownWords.messages(of: text) { report(field, message) }
        }
    }

    private mutating func report(_ field: String, _ message: String) {
        ignored.append(PolicyProblem(field: "spec." + field, message: message))
    }
}
