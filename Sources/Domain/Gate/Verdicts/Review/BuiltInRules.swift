import Findings
import InterlockAPI
import KubeCore

/// The rules that apply without any policy: those of the gate, and the bounds that the task sets itself.
enum BuiltInRules {
    /// A finding, and the change that it is about; nil for the request as a whole.
    private typealias Placed = (finding: Finding, change: String?)

    static func verdicts(for input: GateInput, worstCase: Money?) -> [RuleVerdict] {
        let agent = VerdictPlace(taskField: "spec.agent")
        let provider = VerdictPlace(fields: ["provider"])
        let price = VerdictPlace(fields: ["instanceType", "gpuClass"])
        func unpriced(_ problems: [ChangeProblem]) -> [Placed] {
            problems.map { (.priceUnknown(cause: $0.message), $0.change) }
        }
        var all = verdicts(
            of: "available", input.request.unavailable.map { (.invalidRequest(cause: $0), nil) }, at: provider)
        all += verdicts(of: "agent", agentProblems(input.request).map { ($0, nil) } + usersProblems(input), at: agent)
        all += verdicts(of: "content", contentProblems(input) + misplacedJobs(input) + misplacedAgents(input))
        all += verdicts(of: "available", uncappedPools(input) + tooManyWorkloads(input), at: provider)
        all += verdicts(of: "price", kind: .price, unpriced(input.estimate.problems), at: price)
        all += verdicts(of: "lease", leaseProblems(input), at: VerdictPlace(taskField: "spec.lease"))
        all += verdicts(of: "grant", input.grantFindings.map { ($0, nil) })
        all += taskBounds(input, worstCase: worstCase).map { rule, finding in
            RuleVerdict(
                policy: RuleName.task, rule: rule, kind: .request, decision: .deny, finding: finding,
                place: VerdictPlace(taskField: "spec.bounds.\(rule)"))
        }
        let decision: Decision = input.request.allowsUnproven ? .warn : .deny
        return all
            + verdicts(of: "price", kind: .price, decision: decision, unpriced(input.estimate.unproven), at: price)
    }

    private static func verdicts(
        of rule: String, kind: RuleKind = .request, decision: Decision = .deny, _ findings: [Placed],
        at place: VerdictPlace = VerdictPlace()
    ) -> [RuleVerdict] {
        findings.map { finding, change in
            var place = place
            place.change = change
            return RuleVerdict(
                policy: RuleName.baseline, rule: rule, kind: kind, decision: decision, finding: finding, place: place)
        }
    }

    /// The baseline approval, for changes that no approval rule covers. See `docs/contributing/decisions/0003`.
    static func baseline(impact: Impact) -> (RuleVerdict, ApprovalRequirement) {
        approval(because: .highImpact(impact: impact))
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
                because: .leaseRenewedTooLong(since: since.withoutFraction, limit: limit, policy: scope.policy.name))
        }
        return nil
    }

    static func approval(because finding: Finding) -> (RuleVerdict, ApprovalRequirement) {
        let verdict = RuleVerdict(
            policy: RuleName.baseline, rule: ApprovalRequirement.builtInName.rule, kind: .highImpact,
            decision: .requireApproval, finding: finding)
        return (verdict, ApprovalRequirement(rule: verdict.name.description))
    }

    private static func leaseProblems(_ input: GateInput) -> [Placed] {
        let direct: [DecodedChange] = input.changes.filter { $0.change.through == nil && $0.grant == nil }
        var problems: [Placed] = direct.compactMap { change in
            if let cause = input.lostEnd(through: change.change) {
                return (.leaseWouldNotEnd(target: change.title, cause: cause), change.change.stepName)
            }
            var cause: String? = change.change.state.leaseProblem
            let isKept: Bool = change.change.state.lease == nil && change.hasChanges && !change.change.kind.isOwn
            // A new Service or ConfigMap costs nothing, and often belongs to the leased workload.
            if input.request.lease != nil, isKept, change.change.before != nil {
                cause =
                    cause ?? "a lease takes back only new workloads and more replicas; request this change without one"
            }
            return cause.map { (.leaseNotPossible(target: change.title, cause: $0), change.change.stepName) }
        }
        let new: Int = direct.count { $0.change.state.lease?.start == .new }
        if problems.isEmpty, input.request.lease != nil, let first = direct.first,
            direct.allSatisfy({ $0.change.state.lease == nil && !$0.change.kind.isOwn })
        {
            problems.append(
                (.leaseNotPossible(target: first.title, cause: "the request starts or enlarges no workload"), nil))
        }
        let running: Int = new > 0 ? input.context.commitments.leases.count { $0.endedAt == nil } : 0
        if new > 0, running + new > WorkloadLease.maximumKept {
            problems.append((.tooManyWorkloads(found: running, limit: WorkloadLease.maximumKept), nil))
        }
        return problems
    }

    private static func agentProblems(_ request: ChangeRequest) -> [Finding] {
        guard let agent = request.agent else { return [] }
        var problems: [Finding] = []
        if !agent.isEnabled { problems.append(.agentDisabled(agent: agent.name)) }
        if let users = agent.users, !users.contains(where: { $0.utf8.elementsEqual((request.requester ?? "").utf8) }) {
            problems.append(
                .wrongUser(agent: agent.name, requester: request.requester?.shown, users: users.prefix(6).map(\.shown)))
        }
        if agent.riskClass == .advisory { problems.append(.agentAdvisory(agent: agent.name)) }
        return problems
    }

    /// Tasks cannot change `spec.users`, because an agent could use that to escape its own rules, limits and halts.
    private static func usersProblems(_ input: GateInput) -> [Placed] {
        guard input.request.agent != nil else { return [] }
        return input.changes.compactMap { change in
            guard case .agent(let before, let after?) = change.content, after.hasOtherUsers(than: before) else {
                return nil
            }
            return (.usersChanged(target: change.title), change.change.stepName)
        }
    }

    private static func contentProblems(_ input: GateInput) -> [Placed] {
        var problems: [Placed] = []
        var targets: [String: DecodedChange] = [:]
        var seen: Set<String> = []
        for change in input.changes where change.change.through == nil {
            if case .unreadable(let problem) = change.content {
                problems.append((.invalidRequest(cause: problem), change.change.stepName))
            }
            let name = change.change.name
            if !seen.insert(name).inserted {
                problems.append((.duplicateChange(name: name), nil))
            }
            // The second change would be planned and priced as if the first did not exist.
            if let other = targets.updateValue(change, forKey: "\(change.change.kind.name) \(change.change.target)")?
                .change,
                !change.change.createsHook(after: other), !change.change.isOnlyInRollback
            {
                problems.append(
                    (.targetChangedTwice(target: change.title, first: other.name, second: name), change.change.stepName)
                )
            }
        }
        return problems
    }

    private static func misplacedAgents(_ input: GateInput) -> [Placed] {
        let home: String = input.context.signers.namespace
        guard !home.isEmpty, input.request.namespace != home else { return [] }
        return input.changes.filter { $0.agent?.isShared == true }.map { change in
            let cause =
                "\(change.title): only an AgentConfig in \(home), the controller's namespace, can list other namespaces; ask an administrator to create it there"
            return (.invalidRequest(cause: cause), change.change.stepName)
        }
    }

    /// A Job is priced by its pool, so it must actually run on that pool.
    private static func misplacedJobs(_ input: GateInput) -> [Placed] {
        input.workloads.changed.compactMap { job in
            guard let pool = job.change.pool else { return nil }
            let finding: Finding? =
                job.after.contradiction.map { .jobContradictsPool(target: job.title, pool: pool, request: $0) }
                ?? job.after.missingLabel.map { .jobMissesPool(target: job.title, pool: pool, label: $0) }
            return finding.map { ($0, job.change.stepName) }
        }
    }

    private static func tooManyWorkloads(_ input: GateInput) -> [Placed] {
        let new = input.workloads.changed.count { $0.raises && $0.counted == nil }
        let counted = input.context.commitments.workloads.count { $0.endedAt == nil }
        guard !input.request.isManifest, new > 0, counted + new > CountedWorkload.maximumKept else { return [] }
        return [(.tooManyWorkloads(found: counted, limit: CountedWorkload.maximumKept), nil)]
    }

    /// Karpenter can enforce a pool's size only through a limit on a resource that its nodes offer.
    private static func uncappedPools(_ input: GateInput) -> [Placed] {
        input.changes.compactMap { change in
            guard
                let uncapped = limitedMachines(of: change, input.context.prices).first(where: {
                    input.context.prices.resource(ofClass: $0.gpuClass, instanceType: $0.instanceType) == nil
                })
            else { return nil }
            return (.nodesNotLimitable(target: change.title, gpuClass: uncapped.gpuClass.shown), change.change.stepName)
        }
    }

    /// The machines of a pool that Karpenter fills, if the change lets it start more of them.
    private static func limitedMachines(of change: DecodedChange, _ prices: PriceTable) -> [GPUNodePoolSpec] {
        guard let after = change.pool, after.isKarpenterLimit, after.desiredReplicas > 0, change.widensPool,
            case .success(let machines) = prices.machines(of: after)
        else { return [] }
        return machines
    }

    private static func taskBounds(_ input: GateInput, worstCase: Money?) -> [(rule: String, finding: Finding)] {
        guard let bounds = input.request.bounds else { return [] }
        let (delta, currency) = (input.estimate.hourlyDelta, input.estimate.currency)
        var denials: [(String, Finding)] = []
        if let cause = input.estimate.uncountable.first {
            for (name, limit) in [("maxHourlyIncrease", bounds.maxHourlyIncrease), ("maxTotal", bounds.maxTotal)]
            where limit != nil {
                denials.append((name, .taskLimitNotCheckable(cause: cause)))
            }
        }
        if let limit = bounds.maxHourlyIncrease, delta > max(limit, .zero) {
            denials.append(("maxHourlyIncrease", .overTaskIncrease(found: delta, limit: limit, currency: currency)))
        }
        if let limit = bounds.maxTotal, let cause = input.estimate.unlimited {
            denials.append(("maxTotal", .taskTotalUnlimited(limit: limit, cause: cause)))
        }
        if let limit = bounds.maxTotal, let worstCase, worstCase > max(limit, .zero) {
            denials.append(("maxTotal", .overTaskTotal(found: worstCase, limit: limit, currency: currency)))
        }
        return denials
    }
}
