import InterlockAPI
import KubeCore

/// The workloads that count for one request: those that it changes, and all others.
struct WorkloadSurvey: Sendable {
    /// By the place of the change in the request.
    private(set) var changes: [Int: WorkloadChange] = [:]
    /// The other workloads that a reloader restarts because of the request. Their sizes stay, but their rollouts need room.
    private(set) var reloaded: [WorkloadChange] = []
    /// The workloads that the request leaves as they are, by namespace.
    private var others: [String: [WorkloadShare]] = [:]
    /// The idle GPUs of the CronJobs that the request runs by hand. Their schedules may not start before such a run has ended, so
    /// limits treat them as the extra pods of a rollout, which a person can approve.
    private var idleSchedules: [String: [WorkloadShare]] = [:]
    private(set) var pools: PoolRoom
    /// See `GateContext.grantRates`.
    private(set) var grantRates: [GrantSums.Side: [ObjectKey: Money]] = [:]
    /// The grant that the request asks for.
    private(set) var grant: RequestedGrant?
    /// Those of the request's namespace, which may be newer than those of the commitments.
    private var ownLabels: [String: [String: String]] = [:]

    /// - Parameter hasTotals: false if no total is checked, so that other workloads matter only to a changed one.
    init(of request: ChangeRequest, in context: GateContext, hasTotals: Bool = true) {
        pools = PoolRoom(context.commitments)
        ownLabels[request.namespace] = request.namespaceLabels
        grant = request.changes.first { $0.kind == .grant }.map { RequestedGrant($0, of: request, pools, in: context) }
        reloaded = Self.reloaded(by: request, pools, in: context)
        let groups = Self.groups(in: request, context.policies.workloadKinds)
        guard !groups.isEmpty || hasTotals && context.policies.limitsPods else { return }
        setGrantRates(context)
        defer { if let grant = request.grant { grantRates[.after] = context.grantRates(with: changed, under: grant) } }
        var listed = context.commitments.workloads.filter {
            $0.endedAt == nil && ($0.isObserved != true || $0.namespace == request.namespace)
        }
        let counted: [CountedWorkload?] = groups.map { places in
            let change: TargetChange = request.changes[places[0]]
            if request.restores(change) { return nil }
            return listed.firstIndex { $0.isTarget(of: change, in: request) }.map { listed.remove(at: $0) }
        }
        let targets: [WorkloadID?] = zip(groups, counted).map { places, counted in
            let change = request.changes[places[0]]
            if request.defers(change) { return nil }
            if change.operation == .run { return counted?.id }
            let id = WorkloadID(change.kind, change.target)
            let objects: NamespaceWorkloads? = context.commitments.existing[request.namespace]?.workloads
            return (change.before == nil ? nil : objects?.standIn(for: id)) ?? id
        }
        let trees = context.allOwnerTrees
        let present = add(listed, besides: targets, for: request, of: trees, context)
        guard !groups.isEmpty else { return }
        let held: GateContext = context.withHoldings(in: trees, of: targets.compactMap(\.self), in: request.namespace)
        for change in request.changes where change.kind == .gpuNodePool {
            pools.assume(DecodedChange(change).pool, for: ObjectKey(namespace: request.namespace, name: change.target))
        }
        for (index, places) in groups.enumerated() {
            let change = WorkloadChange(
                places.map { request.changes[$0] }, counted: counted[index], present: present[index], of: request,
                pools, in: held)
            if !change.isInRollback { pools.take(change.most.after) }
            changes[places[0]] = change
        }
    }

    /// Without a request: the workloads in the namespaces of one policy.
    init(for policy: CompiledPolicy, in context: GateContext) {
        pools = PoolRoom(context.commitments)
        let trees = context.ownerTrees {
            policy.countsPods(in: $0, labels: context.commitments.namespaceLabels[$0], context.policies.workloadKinds)
        }
        setGrantRates(context)
        let reserved = context.commitments.workloads.filter { $0.endedAt == nil && $0.isObserved != true }
        _ = add(reserved, besides: [], for: nil, of: trees, context)
    }

    private mutating func setGrantRates(_ context: GateContext) {
        let rates: [ObjectKey: Money] = context.grantRates()
        grantRates = [.before: rates, .after: rates]
    }

    /// In the order of the request. Each workload appears once, so not as a rollback would leave it.
    var changed: [WorkloadChange] { changes.sorted { $0.key < $1.key }.map(\.value).filter { !$0.isInRollback } }

    private static func reloaded(by request: ChangeRequest, _ pools: PoolRoom, in context: GateContext)
        -> [WorkloadChange]
    {
        let restarts: [TargetChange] = request.changes.filter { !request.restores($0) }.flatMap(\.reloads)
        guard !restarts.isEmpty else { return [] }
        var seen: Set<WorkloadID> = Set(
            request.changes.filter { $0.changesTemplate || ($0.awaitsRestart && $0.widenedRollout != nil) }.map {
                WorkloadID($0.kind, $0.target)
            })
        return restarts.filter { seen.insert(WorkloadID($0.kind, $0.target)).inserted }.map { restart in
            let counted: CountedWorkload? = context.commitments.workloads.first {
                $0.isTarget(of: restart, in: request)
            }
            return WorkloadChange([restart], counted: counted, present: nil, of: request, pools, in: context)
        }
    }

    /// The places of the changes of each object that may have pods, the direct change first.
    private static func groups(in request: ChangeRequest, _ kinds: WorkloadKinds) -> [[Int]] {
        var groups: [[Int]] = []
        for (place, change) in request.changes.enumerated() where kinds.mayRunPods(change.kind) {
            let same = groups.firstIndex { places in
                let other = request.changes[places[0]]
                return other.kind == change.kind && other.target == change.target && other.operation != .run
                    && change.operation != .run && !change.createsHook(after: other)
                    && request.defers(other) == request.defers(change)
            }
            guard let same else {
                groups.append([place])
                continue
            }
            groups[same].insert(place, at: change.through == nil ? 0 : groups[same].count)
        }
        return groups
    }

    /// - Parameters:
    ///   - listed: the entries of the ledger.
    ///   - targets: the workloads in the request's namespace that count as changed ones.
    /// - Returns: the present state of each target.
    private mutating func add(
        _ listed: [CountedWorkload], besides targets: [WorkloadID?], for request: ChangeRequest?, of trees: [OwnerTree],
        _ context: GateContext
    ) -> [NamespaceSums.Workload?] {
        var sums: [String: NamespaceSums] = [:]
        for tree in trees { sums[tree.namespace] = tree.sums(&pools, prices: context.prices) }
        let namespace: String = request?.namespace ?? ""
        // Helm restores its objects in no useful order, so a stuck rollout would deny the very command that ends it.
        // Nor may the rollout of one approved write deny the next one.
        if let request, request.isApprovedRollback || request.hasAcceptedSurge,
            let objects = context.commitments.existing[namespace]?.workloads
        {
            sums[namespace]?.removeSurplusPods(of: objects)
        }
        for run in request?.changes ?? [] where run.operation == .run {
            guard let id = run.cronJobsOfRun.first.map({ WorkloadID(.cronJob, PodView($0).name) }),
                !targets.contains(id)
            else { continue }
            let shape: WorkloadShape? = context.policies.workloadKinds.shapes(of: run).after
            let size = WorkloadSize(of: shape, in: namespace, pools, prices: context.prices)
            if let share = sums[namespace]?.removeIdleGPUs(of: id, atMost: WorkloadAmount(size)) {
                idleSchedules[namespace, default: []].append(share)
            }
        }
        let present = targets.map { $0.flatMap { sums[namespace]?.workloads[$0] } }
        for case let id? in targets { sums[namespace]?.remove(id) }
        for case let workload? in present { pools.release(workload.gpusOnPool, of: workload.pool) }
        others = sums.mapValues(\.shares)
        for entry in listed where entry.isObserved != true {
            let seen = sums[entry.namespace]?.workloads[entry.id]
            pools.take((entry.gpusOnPool ?? 0) - (seen?.gpusOnPool ?? 0), of: entry.pool)
            others[entry.namespace, default: []].append(entry.reservation(beyond: seen))
        }
        return present
    }

    /// Calls `body` for the other workloads that count toward a policy, with the amount that counts.
    func forEachOther(
        of policy: CompiledPolicy, for scope: SpendScope = .all, in context: GateContext,
        _ body: (_ namespace: String, WorkloadShare.Traits, WorkloadAmount, UnknownAmount) -> Void
    ) {
        forEach(among: others, of: policy, for: scope, in: context, body)
    }

    /// See `idleSchedules`.
    func idleGPUs(of policy: CompiledPolicy, for scope: SpendScope, in context: GateContext) -> Int {
        var gpus: Int = 0
        forEach(among: idleSchedules, of: policy, for: scope, in: context) { namespace, traits, amount, _ in
            guard scope.counts(namespace: namespace, agent: traits.agent, task: traits.task) else { return }
            gpus += Int(clamping: amount.value(of: .count(.gpus)))
        }
        return gpus
    }

    private func forEach(
        among others: [String: [WorkloadShare]], of policy: CompiledPolicy, for scope: SpendScope,
        in context: GateContext,
        _ body: (_ namespace: String, WorkloadShare.Traits, WorkloadAmount, UnknownAmount) -> Void
    ) {
        guard !others.isEmpty, policy.countsPods(context.policies.workloadKinds) else { return }
        for (namespace, shares) in others
        where scope.isAbout(namespace) && policy.covers(namespace: namespace, labels: labels(namespace, context)) {
            for share in shares where policy.selects(share.traits.labels) {
                // Pods count whatever owns them. What is still to come counts only for the kinds that the policy matches.
                let isNamed = share.traits.kinds.contains(where: policy.matches)
                var unknown = share.unknown
                // Most unknown devices are no accelerators, so they hold back only a policy that names their pods' kind.
                if !isNamed, !policy.namedKinds.contains(.pod) { unknown.gpus = nil }
                if !isNamed, share.pods == .zero { unknown.price = nil }
                body(namespace, share.traits, isNamed ? share.whole : share.pods, unknown)
            }
        }
    }

    /// The objects that a total of the policy depends on, and that cannot be read.
    func unread(by policy: CompiledPolicy, for scope: SpendScope, in context: GateContext) -> [UnreadWorkloads] {
        context.unread(forTotalOf: policy) {
            scope.isAbout($0) && policy.covers(namespace: $0, labels: labels($0, context))
        }
    }

    func labels(_ namespace: String, _ context: GateContext) -> [String: String]? {
        ownLabels[namespace] ?? context.commitments.namespaceLabels[namespace]
    }
}
