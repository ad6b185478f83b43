import InterlockAPI
import KubeCore

/// What the workloads of one scope add to the total of a policy, before and after a request. Verdicts and the policy's
/// status both use this sum.
struct WorkloadTotal {
    private(set) var before: HourlyCost = .nothing
    private(set) var after: HourlyCost = .nothing
    /// What the request adds, whoever pays.
    private(set) var increase: Int128 = 0
    /// Why the amounts of workloads that the request does not change are not known, sorted.
    private(set) var problems: [String] = []
    /// Why it is not known what the request adds.
    private(set) var unknownIncrease: ChangeProblem?
    private var keepsStoppedPods: Bool = false
    private var rollback: RollbackRoom = RollbackRoom()
    /// What the changes so far add, and the most that they have added.
    private var steps: (sum: Int128, peak: Int128) = (0, 0)

    /// - Parameter request: nil for the total as it is.
    init(
        of policy: CompiledPolicy, _ measure: Measure, for scope: SpendScope, _ survey: WorkloadSurvey,
        request: ChangeRequest?, in context: GateContext
    ) {
        var sum = WorkloadSum(for: policy, scope, in: context)
        var granted = GrantSums(of: policy, measure, for: scope, survey, in: context)
        survey.forEachOther(of: policy, for: scope, in: context) { namespace, traits, amount, unknown in
            guard scope.counts(namespace: namespace, agent: traits.agent, task: traits.task) else { return }
            if let reason = unknown.reason(for: measure) { problems.append(reason) }
            if granted.add(amount.value(of: measure), of: traits.task, in: namespace, to: [.before, .after]) { return }
            sum.add(
                amount.value(of: measure), gpus: amount.value(of: .count(.gpus)), traits.time, queue: traits.queue,
                isWaiting: traits.isWaiting, isRequested: traits.agent != nil || traits.task != nil, in: namespace)
        }
        problems += survey.unread(by: policy, for: scope, in: context).map(\.message)
        problems.sort()
        var sums = (before: sum, after: sum)
        if let request {
            // Each write of a Helm command is judged again, while the pods that its earlier writes have stopped still count.
            keepsStoppedPods =
                request.changes.count { $0.direct != nil } > 1
                && survey.changed.contains { $0.raises || $0.betweenWrites != nil }
            for workload in survey.changed where policy.counts(workload.change, of: request) {
                guard !request.defers(workload.change) else { continue }
                add(workload, measure, for: scope, of: request, to: &sums, &granted)
            }
        }
        before = sums.before.total
        after = survey.changes.isEmpty ? before : sums.after.total
        before.add(granted.total(.before))
        after.add(granted.total(.after))
        // Each step of a task is checked again, so one that needs the GPUs of a later step would be held for ever.
        if measure == .count(.gpus), steps.peak > max(0, steps.sum), request?.isManifest == false, !keepsStoppedPods {
            after.add(HourlyCost(mostOf: [(amount: steps.peak - steps.sum, until: nil)]))
            increase += steps.peak - steps.sum
        }
        if measure == .count(.gpus), let grant = survey.grant, granted.countsRequested {
            // Its workloads count with their own GPUs later. A grant that could never use its GPUs would promise too much.
            after.add(HourlyCost(mostOf: [(amount: Int128(grant.addedGPUs), until: grant.reserve.until)]))
            increase += Int128(grant.addedGPUs)
        }
    }

    var isNothing: Bool { before.isNothing && after.isNothing }

    private mutating func add(
        _ workload: WorkloadChange, _ measure: Measure, for scope: SpendScope, of request: ChangeRequest,
        to sums: inout (before: WorkloadSum, after: WorkloadSum), _ granted: inout GrantSums
    ) {
        var values = workload.counts(measure, keepingPods: keepsStoppedPods, isRollback: request.isApprovedRollback)
        if request.isApprovedRollback {
            values.after -= rollback.overlap(
                of: workload.change, adding: values.after - values.before,
                keeping: values.after - workload.counts(measure, keepingPods: false).after)
        }
        let gpus = workload.counts(.count(.gpus), keepingPods: keepsStoppedPods)
        increase += values.increase
        // As with a pool, whoever scales up a workload pays for all of it from then on. See
        // `docs/contributing/decisions/0023`.
        let wasOwn = scope.counts(
            namespace: request.namespace, agent: workload.counted?.agent, task: workload.counted?.task)
        let isOwn =
            workload.raises
            ? scope.counts(namespace: request.namespace, agent: request.agent?.name, task: request.taskName) : wasOwn
        if isOwn, !workload.isWaiting {
            steps.sum += values.after - values.before
            steps.peak = max(steps.peak, steps.sum)
        }
        let payer: String? = workload.raises ? request.taskName : workload.counted?.task
        if wasOwn, !granted.add(values.before, of: workload.counted?.task, in: request.namespace, to: [.before]) {
            sums.before.add(
                values.before, gpus: gpus.before, workload.timeBefore, queue: workload.queue,
                isWaiting: workload.isWaiting, isRequested: workload.counted != nil, in: request.namespace)
        }
        if isOwn, !granted.add(values.after, of: payer, in: request.namespace, to: [.after]) {
            sums.after.add(
                values.after, gpus: gpus.after, workload.timeAfter, queue: workload.queue,
                isWaiting: workload.isWaiting, isRequested: workload.counted != nil || workload.raises,
                in: request.namespace)
        }
        if measure == .cost || workload.after.unknownOutside != nil {
            unknownIncrease = unknownIncrease ?? workload.problem.map { ChangeProblem($0, of: workload.change) }
        }
    }
}

extension CompiledPolicy {
    func counts(_ change: TargetChange, of request: ChangeRequest) -> Bool {
        content.match.covers(
            change.kind, labels: change.labels, unknown: change.unprovenLabels, namespace: request.namespace,
            namespaceLabels: request.namespaceLabels)
    }
}
