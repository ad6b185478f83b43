import InterlockAPI
import JSON
import KubeCore

/// Finds the errors of a policy, except those in its expressions and freezes.
struct PolicyCheck {
    private(set) var problems: [PolicyProblem] = []

    init(_ spec: GuardPolicySpec, _ bounds: [SetBound]) {
        check(spec.match)
        checkBounds(spec, bounds)
        if let budget = spec.budget { check(budget) }
        if let rules = spec.rules { check(rules, approvals: spec.approvals) }
        if let autonomy = spec.autonomy { check(autonomy) }
        check(spec.approvals)
        check(spec.identities)
        check(Allowances(spec).entries, hasConditions: !spec.matchConditions.isEmpty)
        if let terms = spec.breakGlass { check(terms) }
    }

    mutating func report(_ field: String, _ message: String) {
        problems.append(PolicyProblem(field: "spec." + field, message: message))
    }

    private mutating func check(_ match: PolicyMatch) {
        let selectors = [("namespaceSelector", match.namespaceSelector), ("objectSelector", match.objectSelector)]
        for (name, selector) in selectors {
            for (index, expression) in (selector?.matchExpressions ?? []).enumerated() {
                guard !expression.isUsable else { continue }
                report(
                    "match.\(name).matchExpressions[\(index)].values",
                    expression.takesValues
                        ? "must not be empty with \(expression.operator.rawValue)"
                        : "must be empty with \(expression.operator.rawValue)")
            }
        }
    }

    private mutating func check(_ entries: [Allowances.Entry], hasConditions: Bool) {
        // Conditions can read the impact, which these entries decide.
        let deciding = entries.first { entry in
            !entry.allowance.actions.isEmpty && !(entry.allowance.actions == [.any] && entry.allowance.isUnconditional)
        }
        if hasConditions, let deciding {
            report("matchConditions", "cannot be combined with \(deciding.field); move it to a separate policy")
        }
        for entry in entries where entry.isWritten {
            let (allowance, field) = (entry.allowance, entry.field.dropFirst("spec.".count))
            for (setting, actions) in Allowance.settings
            where allowance.json[setting] != nil && !actions.contains(where: allowance.actions.contains) {
                report(
                    "\(field).\(setting)", "requires the action \(actions.map(\.rawValue).joined(separator: " or "))")
            }
        }
    }

    private mutating func checkBounds(_ spec: GuardPolicySpec, _ bounds: [SetBound]) {
        for set in bounds {
            for problem in set.limit.problems { report(set.bound.path, problem) }
        }
    }

    private mutating func check(_ budget: Budget) {
        let letters = budget.currency.utf8
        if letters.count != 3 || !letters.allSatisfy({ (0x41...0x5A).contains($0) }) {
            report("budget.currency", "\"\(budget.currency.prefix(20))\" is not an ISO 4217 code, such as USD")
        }
        let hasWindow = budget.maxDaily != nil || budget.maxMonthly != nil
        if !budget.alertAt.isEmpty, budget.maxHourly == nil, !hasWindow {
            report("budget.alertAt", "requires maxHourly, maxDaily or maxMonthly")
        }
        for share in budget.alertAt where !(1...100).contains(share) {
            report("budget.alertAt", "must be between 1 and 100, not \(share)")
        }
        if budget.onExhausted != .block, !hasWindow {
            report("budget.onExhausted", "requires maxDaily or maxMonthly")
        }
        if budget.chargesRunning, !hasWindow {
            report(
                "budget.charge", "requires maxDaily or maxMonthly; maxHourly and maxPerTask always count admitted sizes"
            )
        }
    }

    private mutating func check(_ autonomy: Autonomy) {
        let breaker = autonomy.circuitBreaker
        let numbers = [
            ("maxConcurrentTasks", autonomy.maxConcurrentTasks), ("maxTasksPerHour", autonomy.maxTasksPerHour),
            ("maxOpenTasks", autonomy.maxOpenTasks), ("maxRequestsPerMinute", autonomy.maxRequestsPerMinute),
            ("circuitBreaker.failures", breaker?.failedTasks), ("circuitBreaker.regressions", breaker?.regressions),
        ]
        for (name, number) in numbers {
            if let number, number < 1 { report("autonomy.\(name)", "must be at least 1, not \(number)") }
        }
        let lengths = [
            ("stuckAfter", autonomy.stuckAfter), ("circuitBreaker.window", breaker?.window),
            ("circuitBreaker.cooldown", breaker?.cooldown),
        ]
        for (name, length) in lengths {
            if let length, length.duration <= .zero { report("autonomy.\(name)", "must be longer than 0") }
        }
    }

    private mutating func check(_ rules: PolicyRules, approvals: [ApprovalRule]) {
        var names = Set(approvals.map(\.name))
        for (index, rule) in rules.validations.enumerated() {
            let field = "rules.validations[\(index)]"
            if rule.name.isEmpty { report("\(field).name", "is empty") }
            if !names.insert(rule.name).inserted { report("\(field).name", "\(rule.name) is listed twice") }
            if rule.approval != nil, rule.decision != .requireApproval {
                report("\(field).approval", "requires the decision RequireApproval")
            }
        }
        var variables: Set<String> = []
        for (index, variable) in rules.variables.enumerated() where !variables.insert(variable.name).inserted {
            report("rules.variables[\(index)].name", "\(variable.name) is listed twice")
        }
    }
}
