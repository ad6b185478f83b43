import InterlockAPI
import KubeCore

extension Gate {
    /// What is left of each amount of the matching budgets after a request.
    ///
    /// For display only: the verdict has the denials.
    public static func budgets(of request: ChangeRequest, in context: GateContext) -> [BudgetOutlook] {
        budgets(of: GateInput(request, in: context))
    }

    package static func budgets(of input: GateInput) -> [BudgetOutlook] {
        input.context.policies.policies.filter { $0.enforcement == .enforce }
            .filter { PolicyScope($0, of: input) != nil }
            .flatMap { BudgetOutlook.all(of: $0, input: input) }
    }

    /// What is left now of each budget that may apply to the requester, agent and namespace of a request, whatever it changes.
    public static func budgets(forRequesterOf request: ChangeRequest, in context: GateContext) -> [BudgetOutlook] {
        var idle = request
        idle.changes = []
        let input = GateInput(idle, in: context)
        return context.policies.policies.filter { $0.enforcement == .enforce && $0.mayBeAbout(requesterOf: idle) }
            .flatMap { BudgetOutlook.all(of: $0, input: input) }
    }
}

extension BudgetOutlook {
    static func all(of policy: CompiledPolicy, input: GateInput) -> [BudgetOutlook] {
        guard let budget = policy.spec?.budget else { return [] }
        if let known = input.context.prices.currency, known != budget.currency {
            return unknown(policy, budget, "the budget is in \(budget.currency), but the PriceBook is in \(known)")
        }
        var outlooks: [BudgetOutlook] = []
        if let limit = budget.maxPerTask {
            let total = PolicyTotal(of: policy, .cost, for: .all, input: input)
            var outlook = BudgetOutlook(policy: policy.name, .task, budget, limit: limit)
            outlook.left = limit - Money(clamping: max(0, total.increase))
            outlooks.append(
                outlook.unless(
                    total.problem ?? total.unknownIncrease?.message ?? input.estimate.problems.first?.message))
        }
        // A per-agent or per-task budget does not limit a change that no agent or task requested.
        guard let scope = input.request.scope(budget.division, of: policy) else { return outlooks }
        let total = PolicyTotal(of: policy, .cost, for: scope, input: input)
        let problem = total.problem ?? total.unknownIncrease?.message ?? input.estimate.problems.first?.message
        if let limit = budget.maxHourly {
            var outlook = BudgetOutlook(policy: policy.name, .hour, budget, limit: limit)
            outlook.of = scope.title
            outlook.committed = Money(clamping: total.before)
            outlook.left = limit - Money(clamping: total.after)
            outlooks.append(outlook.unless(problem))
        }
        // A request without changes asks whether the budget has room. Near the end of a month the remaining hours still
        // fit, although every permanent increase would be denied.
        let changesNothing: Bool = input.request.changes.allSatisfy { $0.before == $0.after }
        return outlooks
            + WindowCheck.all(of: total).map { check in
                let window: Window = check.kind == .day ? .day : .month
                var outlook = BudgetOutlook(policy: policy.name, window, budget, limit: check.limit.money)
                outlook.of = scope.title
                outlook.spent = check.spent?.money
                outlook.committed = check.committed.money
                outlook.left = check.left.map { ($0 - check.need).money }
                let lasts: Bool = changesNothing ? check.lastingAfter <= check.limit : check.lasts
                outlook.lasting = lasts ? nil : check.lastingAfter.money
                outlook.unreservedHourly = check.closable.after > .zero ? check.closable.after.money : nil
                outlook.closedUntil = check.closing?.until
                return outlook.unless(problem ?? check.unknown)
            }
    }

    /// Every amount of a budget, with the reason why nothing is known about it.
    private static func unknown(_ policy: CompiledPolicy, _ budget: Budget, _ problem: String) -> [BudgetOutlook] {
        let amounts: [(Window, Money?)] = [
            (.task, budget.maxPerTask), (.hour, budget.maxHourly), (.day, budget.maxDaily), (.month, budget.maxMonthly),
        ]
        return amounts.compactMap { window, limit in
            limit.map { BudgetOutlook(policy: policy.name, window, budget, limit: $0).unless(problem) }
        }
    }

    private func unless(_ problem: String?) -> BudgetOutlook {
        guard let problem else { return self }
        var outlook = self
        (outlook.left, outlook.lasting, outlook.problem) = (nil, nil, problem)
        return outlook
    }
}
