import InterlockAPI
import JSON
import KubeCore

extension Gate {
    /// Explains the plan of an assessment: what it does, why it has its impact, which values triggered rules, and how
    /// it affects budgets.
    ///
    /// The result is only for display. It takes about as long as the assessment, so call it only for plans that are
    /// stored or shown.
    ///
    /// - Parameter assessment: of this request in this context.
    public static func explain(_ assessment: Assessment, of request: ChangeRequest, in context: GateContext)
        -> PlanExplanation
    {
        explain(assessment, of: GateInput(request, in: context))
    }

    package static func explain(_ assessment: Assessment, of input: GateInput) -> PlanExplanation {
        let request: ChangeRequest = input.asked
        let context: GateContext = input.context
        let scopes = context.policies.policies.filter { $0.enforcement != .audit }
            .compactMap { PolicyScope($0, of: input) }
        let enforced = scopes.map(\.policy).filter { $0.enforcement == .enforce }
        var explanation = PlanExplanation()
        explanation.digest = assessment.plan.digest
        let left: GrantPeriod? = input.leftGrant
        explanation.cause =
            input.impactCause
            + (left.map { "; GPUs outside of grant \($0.task) require approval until \($0.until)" } ?? "")
        // An approval for any other reason also lets the rollout exceed the limit, so the approver must read that.
        if assessment.verdict.decision == .requireApproval {
            if let surge = assessment.surge.map({ BuiltInRules.approval(because: $0).0.message }),
                !assessment.verdict.rules.contains(where: { $0.message == surge && !$0.isExplained(by: input.impact) })
            {
                explanation.cause += "; \(surge)"
            }
            for risk in input.risksOfRollback { explanation.cause += "; \(risk)" }
        }
        if assessment.verdict.decision == .requireApproval, input.request.grant == nil, left == nil,
            assessment.verdict.rules.allSatisfy({ $0.decision < .requireApproval || $0.kind == .highImpact }),
            !assessment.verdict.rules.contains(where: { $0.isOfOpenBreaker || $0.isBesideImpact })
        {
            explanation.advice = input.allowanceAdvice
        }
        explanation.changes = input.changes.map { change in
            var words = ExplainedChange(change)
            words.detail += input.grantRemark(on: change)
            return words
        }
        if let pool = request.warmPool { explanation.changes.append(ExplainedChange(sandboxOf: pool)) }
        let leases: [DurationString] = input.changes.compactMap { $0.change.state.lease?.shownLength }
        explanation.lease = request.lease ?? (input.estimate.endless == nil ? leases.max() : nil)
        explanation.onFailure = request.task.map { task in
            task[path: "spec", "onFailure"]?.stringValue.flatMap(OnFailure.init) ?? .hold
        }
        let verdicts = assessment.verdict.rules + assessment.verdict.warnings
        let rules = scopes.lazy.flatMap { $0.explanations(of: verdicts, isOneChange: input.changes.count == 1) }
        for rule in rules {
            explanation.rules.append(rule)
            if explanation.rules.count == PlanExplanation.maximumListed { break }
        }
        if assessment.plan.cost != nil {
            explanation.hourlyOfJobs = input.estimate.hourlyOfJobs > .zero ? input.estimate.hourlyOfJobs : nil
            explanation.worstCasePeriod = input.window(of: enforced)
        }
        let jobs = input.changes.compactMap(\.job)
        if input.estimate.isKnown, input.request.grant == nil, jobs.allSatisfy({ $0.cost != nil }),
            let currency = jobs.compactMap(\.currency).first
        {
            (explanation.totalOfJobs, explanation.currency) = (jobs.compactMap(\.cost).reduce(.zero, +), currency)
        }
        // A plan without anything to price, such as a new prompt, does nothing to a budget.
        guard assessment.plan.cost != nil || !input.estimate.isKnown else { return explanation }
        for policy in enforced where explanation.budgets.count < PlanExplanation.maximumListed {
            let room = PlanExplanation.maximumListed - explanation.budgets.count
            explanation.budgets += BudgetOutlook.all(of: policy, input: input).prefix(room).map(BudgetEffect.init)
        }
        explanation.budgetsAt = explanation.budgets.isEmpty ? nil : Timestamp(seconds: context.now.second)
        return explanation
    }
}

extension PlanExplanation {
    /// The most rules, and the most limits of budgets, in one status.
    fileprivate static let maximumListed: Int = 24

    /// Whether this explanation equals `earlier`, apart from spend that has accrued since. Accrued spend alone does not
    /// justify rewriting the status of every pending object.
    public func isClose(to earlier: PlanExplanation) -> Bool {
        budgets.elementsEqual(earlier.budgets) { $0.isClose(to: $1) } && withoutDrift == earlier.withoutDrift
    }

    private var withoutDrift: PlanExplanation {
        var rest = self
        // Expressions can read the amounts of their policy's budget.
        for index in rules.indices
        where budgets.contains(where: { $0.policy == RuleName(parsing: rules[index].rule)?.policy }) {
            rest.rules[index].facts = []
        }
        (rest.budgets, rest.budgetsAt) = ([], nil)
        return rest
    }
}

extension BudgetEffect {
    /// An amount counts as changed when it differs by more than the limit divided by this number, which is 5%.
    private static let toleranceDivisor: Int64 = 20

    fileprivate init(_ outlook: BudgetOutlook) {
        self.init()
        policy = outlook.policy
        window = outlook.window.rawValue
        scope = outlook.of
        currency = outlook.currency
        limit = outlook.limit
        problem = outlook.problem
        closedUntil = outlook.closedUntil
        guard let left = outlook.left else { return }
        let used = (outlook.spent ?? .zero) + (outlook.committed ?? .zero)
        let sum = outlook.limit - left
        // Spent and committed amounts are rounded separately, and that rounding difference must not look like a change.
        before = (sum - used).millionths.magnitude <= 2 ? sum : used
        after = sum
        lasting = outlook.lasting
        unreservedHourly = outlook.unreservedHourly
    }

    fileprivate func isClose(to earlier: BudgetEffect) -> Bool {
        func isClose(_ one: Money?, _ other: Money?) -> Bool {
            guard let one, let other else { return one == other }
            return (one > limit) == (other > limit)
                && (one - other).millionths.magnitude <= (limit.millionths / Self.toleranceDivisor).magnitude
        }
        return policy == earlier.policy && window == earlier.window && scope == earlier.scope
            && currency == earlier.currency && limit == earlier.limit && isClose(before, earlier.before)
            && isClose(after, earlier.after) && isClose(lasting, earlier.lasting) && closedUntil == earlier.closedUntil
    }
}
