import InterlockAPI
import KubeCore

extension PolicyBound {
    /// The amounts of a budget. A change that costs nothing more is never denied by them.
    static let amounts: [PolicyBound] = [
        PolicyBound(budget: "maxPerTask", \.maxPerTask, kind: .hourlyBudget) { limit, budget in
            limited(
                limit, "changes that add more than \(limit.text) \(budget.currency) per hour", per: .policy,
                findings: { taskFindings(limit, budget, $0, $1) })
        },
        PolicyBound(budget: "maxHourly", \.maxHourly, kind: .hourlyBudget) { limit, budget in
            limited(
                limit, "a cost above \(limit.text) \(budget.currency) per hour for \(budget.division.pools)",
                per: budget.division,
                overrun: { rateOverrun(limit, budget, $0) }
            ) { rateFindings(limit, budget, $0, $1) }
        },
        PolicyBound(budget: "maxDaily", \.maxDaily, kind: .periodBudget) { limit, budget in window(.day, limit, budget)
        },
        PolicyBound(budget: "maxMonthly", \.maxMonthly, kind: .periodBudget) { limit, budget in
            window(.month, limit, budget)
        },
    ]

    private static func window(_ kind: BudgetWindow.Kind, _ limit: Money, _ budget: Budget) -> BoundLimit {
        let zone = budget.timeZone ?? "UTC"
        let window = "calendar \(kind.rawValue.lowercased()) (\(zone))"
        let charge = budget.chargesRunning ? ", counting the nodes that run in autoscaled pools" : ""
        return limited(
            limit, "a cost above \(limit.text) \(budget.currency) per \(window) for \(budget.division.pools)\(charge)",
            per: budget.division,
            findings: { total, bound in
                WindowCheck(kind, limit: limit, of: total).map { windowFindings($0, budget, total, bound) } ?? []
            })
    }

    private static func limited(
        _ limit: Money, _ denied: String, per scope: BudgetDivision,
        overrun: (@Sendable (PolicyLedger) -> String?)? = nil,
        findings: @escaping @Sendable (PolicyTotal, String) -> [TotalCheck.Finding]
    ) -> BoundLimit {
        let check = TotalCheck(
            measure: .cost, per: scope, ceiling: overrun.map { _ in Int128(limit.millionths) }, findings: findings
        ) { overrun?($0) }
        return BoundLimit(
            denies: [denied], problems: limit < .zero ? ["must not be negative"] : [], checks: [.total(check)])
    }

    private static func taskFindings(
        _ limit: Money, _ budget: Budget, _ total: PolicyTotal, _ bound: String
    ) -> [TotalCheck.Finding] {
        guard total.increase > Int128(limit.millionths) else { return [] }
        let increase = Money(clamping: total.increase)
        return [
            .denied(
                """
                the change adds \(increase.text) \(budget.currency) per hour, \((increase - limit).text) more than the \(limit.text) of \
                \(bound)
                """)
        ]
    }

    private static func rateFindings(
        _ limit: Money, _ budget: Budget, _ total: PolicyTotal, _ bound: String
    ) -> [TotalCheck.Finding] {
        // Beneath a lease, the permanent cost can rise while the total does not.
        let lasting = (total.costBefore.lasting, total.costAfter.lasting)
        guard total.raise > 0 || lasting.1 > lasting.0 else { return [] }
        if let problem = total.problem { return [unknownCost(problem, of: total, bound)] }
        let (before, after) = total.raise > 0 ? (total.before, total.after) : lasting
        guard after > Int128(limit.millionths) else { return [] }
        return [
            .denied(
                """
                the change raises the cost of \(total.title) from \(Money(clamping: before).text) to \(Money(clamping: after).text) \
                \(budget.currency) per hour, \((Money(clamping: after) - limit).text) more than the \(limit.text) of \(bound)
                """)
        ]
    }

    /// What is admitted alone counts for the policy as a whole: a task that waits for its nodes costs nothing yet.
    private static func rateOverrun(_ limit: Money, _ budget: Budget, _ ledger: PolicyLedger) -> String? {
        var (cost, place) = (ledger.hourlyAdmitted, "")
        if budget.division != .policy {
            let largest = ledger.largest(.cost, per: budget.division, above: Int128(limit.millionths))
            cost = largest.map { Money(clamping: $0.amount) }
            place = largest?.scope.title.map { " for \($0)" } ?? ""
        }
        guard let cost, cost > limit else { return nil }
        return
            "\(cost.text) \(budget.currency) per hour are committed\(place), more than the \(limit.text) of spec.budget.maxHourly"
    }

    private static func windowFindings(
        _ check: WindowCheck, _ budget: Budget, _ total: PolicyTotal, _ bound: String
    ) -> [TotalCheck.Finding] {
        guard check.raises else { return [] }
        if let problem = total.problem { return [unknownCost(problem, of: total, bound)] }
        if let unknown = check.unknown {
            return [
                .unknown("the change cannot be checked against \(bound): \(unknown)", isUncounted: check.isUncounted)
            ]
        }
        let (currency, limit) = (budget.currency, check.limit.money)
        let place = total.scope.title.map { " for \($0)" } ?? ""
        if check.isShutOut {
            let are = total.policy.enforcement == .enforce ? "are" : "would be"
            return [
                .denied(
                    """
                    too little is left of the \(limit.text) \(currency) of \(bound)\(place), and autoscaled pools \(are) closed until \
                    \(check.window.end); ask again then, or have the amount raised
                    """)
            ]
        }
        let basis =
            check.closable.after > .zero
            ? " (an autoscaled pool counts with its floor, and in full while it closes)" : ""
        var findings: [TotalCheck.Finding] = []
        if !check.fits, let spent = check.spent, let left = check.left {
            // What is left is rounded down, because what is needed is rounded up.
            let rest = max(.zero, left.money.roundedDown)
            findings.append(
                .denied(
                    """
                    the change costs \(ExactAmount(check.need).shown) \(currency) until \(check.window.end), and \(rest.text) \
                    of the \(limit.text) of \(bound)\(place) are left: \(spent.shown) are spent and \(check.committed.shown) \
                    committed\(basis)
                    """))
        }
        if !check.lasts {
            findings.append(
                .denied(
                    """
                    a whole \(check.kind.rawValue.lowercased()) with the change costs \(check.lastingAfter.shown) \(currency), \
                    more than the \(limit.text) of \(bound)\(place); without the change it costs \(check.lastingBefore.shown)\(basis)
                    """))
        }
        return findings
    }

    private static func unknownCost(_ problem: String, of total: PolicyTotal, _ bound: String) -> TotalCheck.Finding {
        total.unknownFinding("the cost that \(bound) limits is unknown: \(problem)")
    }
}

extension ExactAmount {
    /// For people: rounded up to a hundredth.
    fileprivate var shown: String { money.text }
}
