import InterlockAPI
import KubeCore

/// What the workloads of one scope add to the total of a policy, before and after a request.
struct WorkloadTotal {
    private(set) var before = HourlyCost.nothing
    private(set) var after = HourlyCost.nothing
    /// What the request adds, whoever pays.
    private(set) var increase: Int128 = 0
    /// Why the amount of a workload that the request does not change is not known.
    private(set) var problem: String?
    /// Why it is not known what the request adds.
    private(set) var unknownIncrease: ChangeProblem?

    init(of policy: CompiledPolicy, _ measure: Measure, for scope: SpendScope, input: GateInput) {
        let request = input.request
        func amount(gpus: Int, hourly: Money) -> Int128 { measure == .cost ? Int128(hourly.millionths) : Int128(gpus) }
        for other in input.workloads.others(of: policy, in: input.context) {
            let entry = other.entry
            // Unreadable objects could be in any namespace, so they count toward this one. No agent or task owns them.
            let namespace = entry.namespace.isEmpty ? request.namespace : entry.namespace
            guard scope.counts(namespace: namespace, agent: entry.agent, task: entry.task) else { continue }
            let cost = HourlyCost(mostOf: [(amount: amount(gpus: entry.gpus, hourly: entry.hourly), until: entry.until)]
            )
            before.add(cost)
            after.add(cost)
            let reason = entry.unknownGPUs ?? (measure == .cost ? entry.unknownPrice : nil)
            problem = [problem, reason.map { "\(entry.title): \($0)" }].compactMap(\.self).min()
        }
        for workload in input.workloads.changed {
            let change = workload.change
            let isCounted = policy.content.match.covers(
                change.kind, labels: change.labels, unknown: change.unprovenLabels, namespace: request.namespace,
                namespaceLabels: request.namespaceLabels)
            guard isCounted else { continue }
            func amounts(_ sizes: WorkloadChange.Sizes) -> (old: Int128, new: Int128) {
                (
                    amount(gpus: sizes.before.gpusOutside, hourly: sizes.before.hourly),
                    amount(gpus: sizes.after.gpusOutside, hourly: sizes.after.hourly)
                )
            }
            var (old, new) = amounts(workload.most)
            // A missing price must not look like a saving.
            if measure == .cost, workload.most.after.problem != nil { new = old }
            // Raising an autoscaler's minimum is also an increase. The maximum was already counted, so the previous
            // amount is lowered and the new total stays the same.
            let least = amounts(workload.least)
            if least.new > least.old { old = max(0, min(old, new - (least.new - least.old))) }
            // The change adds nothing, so a previous amount that was unknown is at least the new one.
            if !workload.raises { old = max(old, new) }
            // The owner already counts with this object's previous size, so only the increase is added.
            if input.context.policies.countedOwners(for: policy).contains(
                change.state.owner, hasLabel: change.labels.keys.contains)
            {
                (old, new) = (0, max(0, new - old))
            }
            increase += new - old
            // As with a pool, whoever scales up a workload pays for all of it from then on. See `docs/decisions/0023`.
            let wasOwn = scope.counts(
                namespace: request.namespace, agent: workload.counted?.agent, task: workload.counted?.task)
            let isOwn =
                workload.raises
                ? scope.counts(namespace: request.namespace, agent: request.agent?.name, task: request.taskName)
                : wasOwn
            let now = input.context.now
            let untilBefore = workload.counted?.until ?? workload.durationBefore.map { now + $0.duration }
            let until = workload.raises ? workload.duration.map { now + $0.duration } : untilBefore
            if wasOwn { before.add(HourlyCost(mostOf: [(amount: old, until: untilBefore)])) }
            if isOwn { after.add(HourlyCost(mostOf: [(amount: new, until: until)])) }
            if measure == .cost || workload.after.unknownOutside != nil {
                unknownIncrease = unknownIncrease ?? workload.problem.map { ChangeProblem($0, of: workload.change) }
            }
        }
    }

    var isNothing: Bool { before.isNothing && after.isNothing }
}

extension CompiledPolicy {
    /// Whether the policy may limit the GPUs or the cost of workloads of a kind.
    public func limitsWorkloads(of kind: TargetKind, in namespace: String) -> Bool {
        !totalChecks.isEmpty && matches(kind) && covers(namespace: namespace, labels: nil)
    }

    func matches(_ kind: TargetKind) -> Bool {
        let kinds = content.match.kinds
        return kinds.isEmpty || kinds.contains(kind)
    }

    /// The workloads of the ledger that count toward this policy now.
    func workloads(in commitments: Commitments) -> [CountedWorkload] {
        commitments.workloads.filter {
            $0.endedAt == nil
                && covers(
                    $0.kind, labels: $0.labels, namespace: $0.namespace,
                    namespaceLabels: commitments.namespaceLabels[$0.namespace])
        }
    }
}
