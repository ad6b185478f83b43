import InterlockAPI
import KubeCore

extension PolicyBound {
    /// The budget limits. They never deny a change that adds no cost.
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
        let charge = budget.chargesRunning ? ", counting the nodes that are running in autoscaled pools" : ""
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
                the change adds \(increase.text) \(budget.currency) per hour, \((increase - limit).text) over the limit of \(limit.text) set by \
                \(bound)
                """)
        ]
    }

    private static func rateFindings(
        _ limit: Money, _ budget: Budget, _ total: PolicyTotal, _ bound: String
    ) -> [TotalCheck.Finding] {
        // While a lease is active, the permanent cost can rise even though the total does not.
        let lasting = (total.costBefore.lasting, total.costAfter.lasting)
        guard total.raise > 0 || lasting.1 > lasting.0 else { return [] }
        if let problem = total.problem { return [unknownCost(problem, of: total, bound)] }
        let (before, after) = total.raise > 0 ? (total.before, total.after) : lasting
        guard after > Int128(limit.millionths) else { return [] }
        return [
            .denied(
                """
                the change raises the cost of \(total.title) from \(Money(clamping: before).text) to \(Money(clamping: after).text) \
                \(budget.currency) per hour, \((Money(clamping: after) - limit).text) over the limit of \(limit.text) set by \(bound)
                """)
        ]
    }

    /// For the policy as a whole, only admitted sizes count here, because a task that is still waiting for its nodes
    /// costs nothing yet.
    private static func rateOverrun(_ limit: Money, _ budget: Budget, _ ledger: PolicyLedger) -> String? {
        var (cost, place) = (ledger.hourlyAdmitted, "")
        if budget.division != .policy {
            let largest = ledger.largest(.cost, per: budget.division, above: Int128(limit.millionths))
            cost = largest.map { Money(clamping: $0.amount) }
            place = largest?.scope.title.map { " for \($0)" } ?? ""
        }
        guard let cost, cost > limit else { return nil }
        return
            "\(cost.text) \(budget.currency) per hour is committed\(place), which exceeds the limit of \(limit.text) set by spec.budget.maxHourly"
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
                    the budget of \(limit.text) \(currency) set by \(bound)\(place) is exhausted, and autoscaled pools \(are) closed until \
                    \(check.window.end); retry then, or ask an administrator to increase the budget
                    """)
            ]
        }
        let basis =
            check.closable.after > .zero
            ? " (an autoscaled pool counts at its minimum size, and at its full size while it is being closed)" : ""
        var findings: [TotalCheck.Finding] = []
        if !check.fits, let spent = check.spent, let left = check.left {
            // The remainder is rounded down because the required amount is rounded up.
            let rest = max(.zero, left.money.roundedDown)
            findings.append(
                .denied(
                    """
                    the change costs \(ExactAmount(check.need).shown) \(currency) until \(check.window.end), but only \(rest.text) \
                    of the \(limit.text) set by \(bound)\(place) remains: \(spent.shown) is spent and \(check.committed.shown) \
                    is committed\(basis)
                    """))
        }
        if !check.lasts {
            findings.append(
                .denied(
                    """
                    a full \(check.kind.rawValue.lowercased()) with the change costs \(check.lastingAfter.shown) \(currency), \
                    which exceeds the limit of \(limit.text) set by \(bound)\(place); without the change it costs \(check.lastingBefore.shown)\(basis)
                    """))
        }
        return findings
    }

    private static func unknownCost(_ problem: String, of total: PolicyTotal, _ bound: String) -> TotalCheck.Finding {
        total.unknownFinding("the cost limited by \(bound) is unknown: \(problem)")
    }
}

extension ExactAmount {
    /// Display text: rounded up to a hundredth.
    fileprivate var shown: String { money.text }
}
