import Findings
import InterlockAPI
import KubeCore

extension PolicyBound {
    /// The budget limits. They never deny a change that adds no cost.
    static let amounts: [PolicyBound] = [
        PolicyBound(budget: "maxPerTask", \.maxPerTask, kind: .hourlyBudget) { limit, budget in
            limited(
                limit, "changes that add more than \(limit.text) \(budget.currency) per hour", per: .policy,
                findings: { taskFindings(limit, budget, $0) })
        },
        PolicyBound(budget: "maxHourly", \.maxHourly, kind: .hourlyBudget) { limit, budget in
            limited(
                limit, "a cost above \(limit.text) \(budget.currency) per hour for \(budget.division.title)",
                per: budget.division,
                overrun: { rateOverrun(limit, budget, $0) }
            ) { rateFindings(limit, budget, $0) }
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
            limit, "a cost above \(limit.text) \(budget.currency) per \(window) for \(budget.division.title)\(charge)",
            per: budget.division,
            findings: { total in
                WindowCheck(kind, limit: limit, of: total).map { windowFindings($0, budget, total) } ?? []
            })
    }

    private static func limited(
        _ limit: Money, _ denied: String, per scope: BudgetDivision,
        overrun: (@Sendable (PolicyLedger) -> String?)? = nil,
        findings: @escaping @Sendable (PolicyTotal) -> [TotalCheck.Outcome]
    ) -> BoundLimit {
        let check = TotalCheck(
            measure: .cost, per: scope, ceiling: overrun.map { _ in Int128(limit.millionths) }, findings: findings
        ) { overrun?($0) }
        return BoundLimit(
            denies: [denied], problems: limit < .zero ? ["must not be negative"] : [], checks: [.total(check)])
    }

    private static func taskFindings(
        _ limit: Money, _ budget: Budget, _ total: PolicyTotal
    ) -> [TotalCheck.Outcome] {
        guard total.increase > Int128(limit.millionths) else { return [] }
        return [
            .denied(
                .increaseOverBudget(found: Money(clamping: total.increase), limit: limit, currency: budget.currency))
        ]
    }

    private static func rateFindings(
        _ limit: Money, _ budget: Budget, _ total: PolicyTotal
    ) -> [TotalCheck.Outcome] {
        // While a lease is active, the permanent cost can rise even though the total does not.
        let lasting = (total.costBefore.lasting, total.costAfter.lasting)
        guard total.raise > 0 || lasting.1 > lasting.0 else { return [] }
        if let problem = total.problem { return [total.unknown(.totalCostUnknown(cause: problem))] }
        let (before, after) = total.raise > 0 ? (total.before, total.after) : lasting
        guard after > Int128(limit.millionths) else { return [] }
        let finding = Finding.rateOverBudget(
            scope: total.title, before: Money(clamping: before), found: Money(clamping: after), limit: limit,
            currency: budget.currency, assumption: total.assumption)
        return [.denied(finding)]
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
        _ check: WindowCheck, _ budget: Budget, _ total: PolicyTotal
    ) -> [TotalCheck.Outcome] {
        guard check.raises else { return [] }
        if let problem = total.problem { return [total.unknown(.totalCostUnknown(cause: problem))] }
        if let unknown = check.unknown {
            return [.unknown(.notCheckable(target: nil, cause: unknown), isUncounted: check.isUncounted)]
        }
        let (scope, currency, limit) = (total.scope.title, budget.currency, check.limit.money)
        if check.isShutOut {
            let finding = Finding.budgetExhausted(
                scope: scope, limit: limit, currency: currency, until: check.window.end,
                isEnforced: total.policy.enforcement == .enforce)
            return [.denied(finding)]
        }
        let countsMinimums = check.closable.after > .zero
        var findings: [Finding] = []
        if !check.fits, let spent = check.spent, let left = check.left {
            // The remainder is rounded down because the required amount is rounded up.
            findings.append(
                .restOfPeriodOverBudget(
                    scope: scope, needed: ExactAmount(check.need).money, left: max(.zero, left.money.roundedDown),
                    limit: limit, spent: spent.money, committed: check.committed.money, currency: currency,
                    until: check.window.end, countsMinimums: countsMinimums))
        }
        if !check.lasts {
            findings.append(
                .wholePeriodOverBudget(
                    scope: scope, period: check.kind.rawValue, before: check.lastingBefore.money,
                    found: check.lastingAfter.money, limit: limit, currency: currency, countsMinimums: countsMinimums))
        }
        return findings.map(TotalCheck.Outcome.denied)
    }
}
