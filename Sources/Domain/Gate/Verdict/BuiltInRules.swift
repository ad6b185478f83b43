import InterlockAPI
import KubeCore

/// The rules that apply without any policy: those of the gate, and the bounds that the task sets itself.
enum BuiltInRules {
    static func verdicts(for input: GateInput, worstCase: Money?) -> [RuleVerdict] {
        let agent = VerdictPlace(taskField: "spec.agent")
        let provider = VerdictPlace(fields: ["provider"])
        let price = VerdictPlace(fields: ["instanceType", "gpuClass"])
        var all = verdicts(of: "available", input.request.unavailable.map { ChangeProblem($0) }, at: provider)
        all += verdicts(
            of: "agent", agentProblems(input.request).map { ChangeProblem($0) } + usersProblems(input), at: agent)
        all += verdicts(of: "content", contentProblems(input) + misplacedJobs(input))
        all += verdicts(of: "available", uncappedPools(input) + tooManyWorkloads(input), at: provider)
        all += verdicts(of: "price", kind: .price, input.estimate.problems, at: price)
        all += taskBounds(input, worstCase: worstCase).map { rule, message in
            RuleVerdict(
                policy: RuleName.task, rule: rule, kind: .request, decision: .deny, message: message,
                place: VerdictPlace(taskField: "spec.bounds.\(rule)"))
        }
        let decision: Decision = input.request.allowsUnproven ? .warn : .deny
        return all + verdicts(of: "price", kind: .price, decision: decision, input.estimate.unproven, at: price)
    }

    private static func verdicts(
        of rule: String, kind: RuleKind = .request, decision: Decision = .deny, _ problems: [ChangeProblem],
        at place: VerdictPlace = VerdictPlace()
    ) -> [RuleVerdict] {
        problems.map { problem in
            var place = place
            place.change = problem.change
            return RuleVerdict(
                policy: RuleName.baseline, rule: rule, kind: kind, decision: decision, message: problem.message,
                place: place)
        }
    }

    /// The baseline approval, for changes that no approval rule covers. See `docs/decisions/0003`.
    static func baseline(impact: Impact) -> (RuleVerdict, ApprovalRequirement) {
        let message = """
            no matching policy lists approvers, so a change with \(impact.rawValue) impact requires approval from someone other than the requester
            """
        return approval(because: message)
    }

    /// The baseline approval for a lease that continues others beyond `maxLease`; nil for all other requests.
    static func renewal(in input: GateInput, _ scopes: [PolicyScope]) -> (RuleVerdict, ApprovalRequirement)? {
        guard let lease = input.request.lease, let since = input.request.changes.compactMap(\.leasedSince).min()
        else { return nil }
        for scope in scopes {
            guard let limit = scope.policy.content.bounds?.maxLease,
                input.context.now + lease.duration > since + limit.duration
            else { continue }
            return approval(
                because: """
                    this lease extends a lease that began at \(since.withoutFraction), and together they exceed \
                    the limit of \(limit) set by bounds.maxLease of \(scope.policy.title), so it requires approval from someone other than the requester
                    """)
        }
        return nil
    }

    private static func approval(because message: String) -> (RuleVerdict, ApprovalRequirement) {
        let verdict = RuleVerdict(
            policy: RuleName.baseline, rule: ApprovalRequirement.builtInName.rule, kind: .highImpact,
            decision: .requireApproval,
            message: message)
        return (verdict, ApprovalRequirement(rule: verdict.name.description))
    }

    private static func agentProblems(_ request: ChangeRequest) -> [String] {
        guard let agent = request.agent else { return [] }
        var problems: [String] = []
        if !agent.isEnabled {
            problems.append(
                "agent \(agent.name) is disabled; to enable it, set spec.enabled to true in its AgentConfig")
        }
        if let users = agent.users, !users.contains(where: { $0.utf8.elementsEqual((request.requester ?? "").utf8) }) {
            problems.append(wrongUser(agent, users, request.requester))
        }
        if agent.riskClass == .advisory {
            problems.append(
                "agent \(agent.name) is Advisory and cannot make changes; a ChangeMaking agent or a human must request the change"
            )
        }
        return problems
    }

    private static func wrongUser(_ agent: RequestingAgent, _ users: [String], _ requester: String?) -> String {
        let names = users.isEmpty ? "no user" : "only " + users.prefix(6).map(\.shown).joined(separator: ", ")
        let who =
            requester.map { "\($0.shown) requested the change as agent \(agent.name)" }
            ?? "the requester for agent \(agent.name) is unknown"
        return "\(who), but spec.users of its AgentConfig allows \(names)"
    }

    /// Tasks cannot change `spec.users`, because an agent could use that to escape its own rules, limits and halts.
    private static func usersProblems(_ input: GateInput) -> [ChangeProblem] {
        guard input.request.agent != nil else { return [] }
        return input.changes.compactMap { change in
            guard case .agent(let before, let after?) = change.content, after.hasOtherUsers(than: before) else {
                return nil
            }
            let message = """
                \(change.title): a task cannot change spec.users, the users who act as an agent; a human must edit it in the \
                AgentConfig
                """
            return ChangeProblem(message, of: change.change)
        }
    }

    private static func contentProblems(_ input: GateInput) -> [ChangeProblem] {
        var problems: [ChangeProblem] = []
        var names: [String: String] = [:]
        var seen: Set<String> = []
        for change in input.changes where change.change.through == nil {
            if case .unreadable(let problem) = change.content {
                problems.append(ChangeProblem(problem, of: change.change))
            }
            let name = change.change.name
            if !seen.insert(name).inserted {
                problems.append(ChangeProblem("two changes have the name \(name); rename one of them"))
            }
            // The second change would be planned and priced as if the first did not exist.
            if let other = names.updateValue(name, forKey: change.title) {
                problems.append(
                    ChangeProblem(
                        "\(other) and \(name) both change \(change.title); merge them into one change",
                        of: change.change))
            }
        }
        return problems
    }

    /// A Job is priced by its pool, so it must actually run on that pool.
    private static func misplacedJobs(_ input: GateInput) -> [ChangeProblem] {
        input.workloads.changed.compactMap { job in
            guard let pool = job.change.pool else { return nil }
            let lack =
                job.after.contradiction.map { "request \($0); remove one of the two" }
                ?? job.after.missingLabel.map {
                    "do not select its nodes; add \($0) with the name of the node group to their nodeSelector"
                }
            return lack.map {
                ChangeProblem("\(job.title) specifies GPUNodePool \(pool), but its pods \($0)", of: job.change)
            }
        }
    }

    private static func tooManyWorkloads(_ input: GateInput) -> [ChangeProblem] {
        let new = input.workloads.changed.count { $0.raises && $0.counted == nil }
        let counted = input.context.commitments.workloads.count { $0.endedAt == nil }
        guard new > 0, counted + new > CountedWorkload.maximumKept else { return [] }
        return [
            ChangeProblem(
                "Interlock tracks \(counted) GPU workloads and cannot track more than \(CountedWorkload.maximumKept); delete some, or run them on pools"
            )
        ]
    }

    /// Karpenter can enforce a pool's size only through a limit on a resource that its nodes offer.
    private static func uncappedPools(_ input: GateInput) -> [ChangeProblem] {
        input.changes.compactMap { change in
            guard
                let uncapped = limitedMachines(of: change, input.context.prices).first(where: {
                    input.context.prices.resource(ofClass: $0.gpuClass, instanceType: $0.instanceType) == nil
                })
            else { return nil }
            let message = """
                \(change.title): Karpenter cannot limit nodes of \(uncapped.gpuClass.shown), whose resource is unknown; set \
                resource, such as nvidia.com/gpu, for its instance type in the PriceBook
                """
            return ChangeProblem(message, of: change.change)
        }
    }

    /// The machines of a pool that Karpenter fills, if the change lets it start more of them.
    private static func limitedMachines(of change: DecodedChange, _ prices: PriceTable) -> [GPUNodePoolSpec] {
        guard let after = change.pool, after.isKarpenterLimit, after.desiredReplicas > 0, change.widensPool,
            case .success(let machines) = prices.machines(of: after)
        else { return [] }
        return machines
    }

    private static func taskBounds(_ input: GateInput, worstCase: Money?) -> [(rule: String, message: String)] {
        guard let bounds = input.request.bounds else { return [] }
        let currency = input.estimate.currency.map { " " + $0 } ?? ""
        let delta = input.estimate.hourlyDelta
        var denials: [(String, String)] = []
        if let reason = input.estimate.uncountable.first {
            for (name, limit) in [("maxHourlyIncrease", bounds.maxHourlyIncrease), ("maxTotal", bounds.maxTotal)]
            where limit != nil {
                denials.append((name, "the plan cannot be checked against the task's \(name): \(reason)"))
            }
        }
        if let limit = bounds.maxHourlyIncrease, delta > max(limit, .zero) {
            denials.append(
                (
                    "maxHourlyIncrease",
                    """
                    the plan adds \(delta.text)\(currency) per hour, \((delta - limit).text) over the limit of \(limit.text) set by the task's \
                    maxHourlyIncrease
                    """
                ))
        }
        if let limit = bounds.maxTotal, let reason = input.estimate.unlimited {
            denials.append(
                (
                    "maxTotal",
                    "the plan can cost more than the limit of \(limit.text) set by the task's maxTotal, because \(reason)"
                ))
        }
        if let limit = bounds.maxTotal, let worstCase, worstCase > max(limit, .zero) {
            denials.append(
                (
                    "maxTotal",
                    """
                    the plan can cost up to \(worstCase.text)\(currency), \((worstCase - limit).text) over the limit of \(limit.text) set by \
                    the task's maxTotal
                    """
                ))
        }
        return denials
    }
}
