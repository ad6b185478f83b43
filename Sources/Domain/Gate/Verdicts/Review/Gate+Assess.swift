import Findings
import InterlockAPI
import JSON
import KubeCore

extension Gate {
    /// Plans a request and decides on it.
    ///
    /// Every matching policy is checked, and the strictest decision wins. Nothing is thrown: missing or wrong input becomes a
    /// denial with a message. Takes time in proportion to the changes times the policies, for any number of committed pools.
    /// Only the message about a missing price looks through pools: those without one, up to the first that the policy matches.
    public static func assess(_ request: ChangeRequest, in context: GateContext) -> Assessment {
        assess(GateInput(request, in: context))
    }

    package static func assess(_ input: GateInput) -> Assessment {
        let request: ChangeRequest = input.asked
        let context: GateContext = input.context
        var findings = PolicyFindings()
        for policy in context.policies.policies {
            if let scope = PolicyScope(policy, of: input) { findings.add(PolicyReview(scope, of: input)) }
        }
        let window = input.window(of: findings.enforced.map(\.policy))

        let isAudited = context.policies.audits(request)
        var rules =
            isAudited ? [] : BuiltInRules.verdicts(for: input, worstCase: input.estimate.worstCase(over: window))
        rules += NodePoolGrants.denials(of: input)
        rules += OpenKinds.denials(of: input, findings.enforced)
        rules += OpenKinds.sandboxDenials(of: input, findings.enforced)
        rules += findings.rules
        var requirements = findings.requirements
        if !isAudited, let impact = input.impact(except: findings.answered), impact >= .high {
            let (verdict, requirement) = BuiltInRules.baseline(impact: impact)
            rules.append(verdict)
            requirements.append(requirement)
        }
        if let grant = input.request.grant, input.changes.allSatisfy(\.allowances.isGranted) {
            // Its approvers have met these rules in advance.
            let met: Set<String> = Set(findings.contents.filter { grant.hasMet($0.key, $0.value) }.keys)
            rules.removeAll { $0.decision == .requireApproval && met.contains($0.name.description) }
            requirements.removeAll { met.contains($0.rule) }
        }
        if requirements.isEmpty, let (verdict, requirement) = BuiltInRules.renewal(in: input, findings.enforced) {
            rules.append(verdict)
            requirements.append(requirement)
        }
        let surge: Finding? = isAudited ? nil : input.surge(beyondLimitsOf: findings.enforced.map(\.policy))
        let lackOfRoom: Finding? = isAudited ? nil : surge ?? input.surgeBeyondGrant
        if requirements.isEmpty, !isAudited,
            let finding = input.leftGrant.map({ Finding.outsideOfGrant(grant: $0.task, until: $0.until) }) ?? lackOfRoom
        {
            let (verdict, requirement) = BuiltInRules.approval(because: finding)
            rules.append(verdict)
            requirements.append(requirement)
        }
        // An approver must see these even if the change waits for another reason.
        for case let finding? in isAudited ? [] : [input.preemption, OpenKinds.reservedName(in: input)] {
            let (verdict, requirement) = BuiltInRules.approval(because: finding)
            rules.append(verdict)
            if requirements.isEmpty { requirements.append(requirement) }
        }
        let breaker = requirements.isEmpty ? input.openBreaker(among: findings.enforced.map(\.policy)) : nil
        if let breaker {
            let (verdict, requirement) = BuiltInRules.approval(
                because: .circuitBreakerOpen(policy: breaker.policy, until: breaker.until))
            rules.append(verdict)
            requirements.append(requirement)
        }
        if request.requester == nil, request.isRequesterUnknowable {
            requirements = requirements.map(\.askingOneForRequester)
        }
        for index in rules.indices where rules[index].decision == .requireApproval {
            rules[index].content = findings.contents[rules[index].name.description]?.digest
        }
        var verdict = VerdictStatus()
        verdict.decision = rules.map(\.decision).max() ?? .allow
        verdict.rules = rules
        verdict.warnings = findings.warnings

        let shownSurge: Finding? = verdict.decision == .requireApproval ? surge : nil
        var assessment = Assessment(
            plan: plan(of: input, over: window, rules, surge: shownSurge), verdict: verdict, requirements: requirements,
            advisories: findings.advisories)
        assessment.surge = lackOfRoom
        assessment.uncounted = findings.uncounted
        assessment.contents = findings.contents
        assessment.reviewDigests =
            assessment.plan.reviewDigest.map { digest in
                [
                    digest,
                    EarlierDigests.forReview(
                        of: request, cost: assessment.plan.cost, rules: rules, contents: findings.contents) ?? digest,
                ]
            } ?? []
        let ends =
            input.changes.flatMap { [$0.sum?.until ?? $0.workload?.sumChangesAt, $0.allowances.until] } + [
                input.requesterSum?.until, breaker?.until,
            ]
        assessment.sumChangesAt = ends.compactMap(\.self).min()
        assessment.assumptions = input.changes.compactMap(\.assumption)
        assessment.shortages = input.shortages
        assessment.uid = request.uid
        assessment.involved = InvolvedPerson.all(in: request, input.changes)
        assessment.identities = context.policies.identities
        assessment.breakGlass = findings.breakGlass
        assessment.autonomy = findings.autonomy
        assessment.verification = findings.verification
        assessment.evidence = findings.evidence
        assessment.subjects = findings.subjects
        return assessment
    }

    private static func plan(of input: GateInput, over window: DurationString, _ rules: [RuleVerdict], surge: Finding?)
        -> PlanStatus
    {
        var plan = PlanStatus()
        plan.impact = input.impact
        plan.cost = input.estimate.planCost(over: window)
        plan.changes = zip(input.changes, input.impacts).map { planned($0, impact: $1, of: input) }
        plan.unknownCost = input.estimate.unknown
        if let sum = input.requesterSum, let currency = input.estimate.currency,
            let first = input.changes.firstIndex(where: { $0.increase(in: input.request, input.context) != nil })
        {
            let total = sum.summary(total: input.summedEstimate.hourlyDelta, currency: currency)
            plan.changes[first].sum = [plan.changes[first].sum, total].compactMap(\.self).joined(separator: "; ")
        }
        if let pool = input.request.warmPool { plan.changes.append(sandbox(of: pool)) }
        let terms = PlanTerms(of: plan, intent: PlanDigest.intent(of: input.request), rules: rules, surge: surge)
        plan.terms = terms
        plan.digest = terms.digest
        plan.reviewDigest = PlanDigest.forReview(of: input.request, cost: plan.cost, rules: rules)
        plan.source = input.request.source
        plan.purpose = PlanDigest.ofPurpose(input.request)
        return plan
    }

    private static func planned(_ change: DecodedChange, impact: Impact, of input: GateInput) -> PlannedChange {
        var planned = PlannedChange()
        planned.name = change.change.name
        planned.kind = change.change.kind
        planned.target = change.change.target
        planned.uid = change.change.targetUID
        planned.operation = change.change.operation
        planned.impact = impact
        planned.effect = change.effect
        planned.effects = change.harms
        planned.lease = change.change.ownLease?.shownLength
        if change.change.state.isGranted { planned.grant = input.request.grant?.task }
        planned.routine = change.actions.compactMap(\.action.operation)
        planned.verb = change.change.direct?.verb
        planned.hourlyIncrease = input.mostHourlyIncrease(ofWrite: change)
        planned.owners = change.owners
        planned.evictions = change.change.evictions
        planned.unlisted = FieldSummary.named(change.unlisted)
        planned.sum =
            change.sum?.summary(at: input.context.prices) ?? change.workload?.sum(in: input.context.prices.currency)
        if let workload = change.workload, workload.summary != nil {
            planned.gpusBefore = workload.before.unknownGPUs == nil ? workload.before.gpus : nil
            planned.gpusAfter = workload.after.unknownGPUs == nil ? workload.after.gpus : nil
        }
        planned.impliedReplicas = FieldSummary.impliedReplicas(of: change)
        FieldSummary.describe(change, of: input.request, in: &planned)
        return planned
    }

    /// No change of a task can have this name.
    static let sandboxChange: String = "spec.sandbox"

    private static func sandbox(of warmPool: String) -> PlannedChange {
        var planned = PlannedChange()
        planned.name = sandboxChange
        planned.kind = .sandboxClaim
        planned.target = warmPool
        planned.impact = ImpactTable.sandbox
        planned.effect = "a sandbox from warm pool \(warmPool)"
        planned.differences = [FieldDifference(path: "/spec/warmPoolRef/name", from: nil, to: .string(warmPool))]
        return planned
    }
}
