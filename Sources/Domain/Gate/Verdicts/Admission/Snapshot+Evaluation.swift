import InterlockAPI
import JSON
import KubeCore

extension Snapshot {
    /// Plans a request. Throws if it may add cost, and its price or one of its totals depends on something unread.
    ///
    /// - Parameter earlier: is returned if neither the request nor anything in the cluster has changed since.
    package func evaluate(_ request: ChangeRequest, reusing earlier: GateInput? = nil) throws(NotReady) -> GateInput {
        if let earlier, earlier.asked == request, earlier.context.isSame(as: context) { return earlier }
        return try GateInput.choosingGrant(for: request, in: context).checked()
    }

    /// The same for a step of an admitted task, which is already a part of its requester's history.
    package func evaluate(admitted request: ChangeRequest, reusing earlier: GateInput? = nil) throws(NotReady)
        -> GateInput
    {
        var request: ChangeRequest = request
        request.isAdmitted = true
        return try evaluate(request, reusing: earlier)
    }
}

extension GateInput {
    /// The same as if every policy were enforced.
    package func enforced() throws(NotReady) -> GateInput { try enforcingAll.checked() }

    fileprivate func checked() throws(NotReady) -> GateInput {
        guard !context.commitments.existing.unread.isEmpty else { return self }
        if mayAddCost { try (unreadForPrices + unreadForRequester + unreadForTotals(withLimits: true)).requireNone() }
        try unreadForPreemption.requireNone()
        return self
    }

    /// What a request that adds no cost was planned without; nil if its plan is exact.
    ///
    /// Such a request can pass, because stopping must not wait. But its amounts may be wrong, so they must neither deny
    /// it nor replace a plan that an approver has seen.
    package var doubt: NotReady? {
        context.commitments.existing.unread.isEmpty
            ? nil : NotReady(unreadForPrices + unreadForTotals(withLimits: false))
    }

    /// Whether the request saves money, and none of its changes may add any.
    package var lowersCost: Bool {
        !mayAddCost && (estimate.hourlyDelta < .zero || pools.contains { $0.increase(of: .count(.gpus)) < 0 })
    }

    /// A deletion that leaves its pods behind counts, too, because their payer would be lost.
    private var mayAddCost: Bool {
        workloads.grant?.terms.gpus ?? 0 > 0
            || workloads.changed.contains {
                $0.mayGrow || $0.surgeGPUs > 0 || $0.advancesSchedule || ($0.isOrphaning && $0.counted != nil)
            }
            || pools.contains { pool in
                let change: TargetChange = pool.change.change
                let raisesFloor: Bool =
                    change.after?["floor"]?.integerValue ?? 0 > change.before?["floor"]?.integerValue ?? 0
                return raisesFloor || request.lease != nil || pool.increase(of: .cost) > 0
                    || pool.increase(of: .count(.gpus)) > 0
            }
    }

    private var unreadForPrices: [UnreadWorkloads] {
        let costly: [WorkloadChange] = workloads.changed.filter {
            $0.mayGrow || $0.counted != nil || $0.most.before.hasAccelerators || $0.most.before.isUnbound
        }
        let kinds: [TargetKind] = costly.map(\.change.kind) + (workloads.grant?.terms.gpus ?? 0 > 0 ? [.pod] : [])
        return kinds.flatMap { context.unread(forWorkloadOf: $0, in: request.namespace) }
            + context.commitments.existing.unread.filter { $0.role == .queues && costly.contains { $0.queue != nil } }
    }

    /// Its recent increases count as far as their workloads still run.
    private var unreadForRequester: [UnreadWorkloads] {
        guard let window = requesterSum?.window else { return [] }
        let author = History.Step(.cost, by: request, at: context.now)
        return context.commitments.increases.history.within(window, at: context.now).steps
            .filter { author.hasRequester(of: $0) && $0.kind != .gpuNodePool }
            .flatMap { context.unread(forWorkloadOf: $0.kind, in: $0.namespace) }
    }

    /// - Parameter withLimits: false for only the totals that expressions read.
    private func unreadForTotals(withLimits: Bool) -> [UnreadWorkloads] {
        context.policies.policies.flatMap { policy -> [UnreadWorkloads] in
            let read: BudgetDivision? = policy.rules.mayReadBudget ? policy.content.budget?.division : nil
            guard policy.isEnforced, policy.mayBeAbout(request) else { return [] }
            let limited: [PolicyLimits.Total] = withLimits ? policy.limits.totals : []
            let scopes: [SpendScope?] =
                limited.map { request.scope($0.per, of: policy) } + [read.map { request.scope($0, of: policy) ?? .all }]
            return Set(scopes.compactMap(\.self)).sorted().flatMap {
                workloads.unread(by: policy, for: $0, in: context)
            }
        }
    }
}
