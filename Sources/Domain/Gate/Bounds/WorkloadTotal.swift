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
        for other in input.workloads.others {
            let labels =
                other.namespace == request.namespace
                ? request.namespaceLabels : input.context.commitments.namespaceLabels[other.namespace]
            guard scope.counts(namespace: other.namespace, agent: other.agent, task: other.task),
                policy.covers(other.kind, labels: other.labels, namespace: other.namespace, namespaceLabels: labels)
            else { continue }
            let cost = HourlyCost(mostOf: [(amount: amount(gpus: other.gpus, hourly: other.hourly), until: other.until)]
            )
            before.add(cost)
            after.add(cost)
            let reason = other.unknownGPUs ?? (measure == .cost ? other.unknownPrice : nil)
            problem = problem ?? reason.map { "\(other.title): \($0)" }
        }
        for workload in input.workloads.changed {
            let change = workload.change
            let isCounted = policy.content.match.covers(
                change.kind, labels: change.labels, unknown: change.unprovenLabels, namespace: request.namespace,
                namespaceLabels: request.namespaceLabels)
            guard isCounted else { continue }
            let old = amount(gpus: workload.before.gpusOutside, hourly: workload.before.hourly)
            var new = amount(gpus: workload.after.gpusOutside, hourly: workload.after.hourly)
            // A missing price is no saving.
            if measure == .cost, workload.after.problem != nil { new = old }
            increase += new - old
            // Whoever raises a workload pays for all of it from then on, as for a pool.
            let wasOwn = scope.counts(
                namespace: request.namespace, agent: workload.counted?.agent, task: workload.counted?.task)
            let isOwn =
                workload.raises
                ? scope.counts(namespace: request.namespace, agent: request.agent?.name, task: request.taskName)
                : wasOwn
            let until = workload.duration.map { input.context.now + $0.duration }
            if wasOwn { before.add(HourlyCost(mostOf: [(amount: old, until: workload.counted?.until)])) }
            if isOwn { after.add(HourlyCost(mostOf: [(amount: new, until: until ?? workload.counted?.until)])) }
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
        !totalChecks.isEmpty && (content.match.kinds.isEmpty || content.match.kinds.contains(kind))
            && covers(namespace: namespace, labels: nil)
    }

    /// The workloads that count to this policy now.
    func workloads(in commitments: Commitments) -> [CountedWorkload] {
        commitments.workloads.filter {
            $0.endedAt == nil
                && covers(
                    $0.kind, labels: $0.labels, namespace: $0.namespace,
                    namespaceLabels: commitments.namespaceLabels[$0.namespace])
        }
    }
}
