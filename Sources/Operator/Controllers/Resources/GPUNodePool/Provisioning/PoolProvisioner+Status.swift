import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Writes the progress of the provider to the pool's status.
extension PoolProvisioner {
    /// Records the result of the write and the current nodes.
    ///
    /// - Parameter size: what the target allows if the write succeeded.
    func record(
        _ result: ProviderApplier.Result, size: Int, state: ProviderStatus, object: JSONValue?,
        at target: ResourceReference,
        status: inout GPUNodePoolStatus
    ) -> ReadyState {
        var ready = readyState(of: state, &status)
        let earlier = status.provider.flatMap { $0.names(target) ? $0 : nil }
        var record = newRecord(of: target)
        record.uid = earlier?.uid
        record.replicas = earlier?.replicas
        record.isAutoscaled = earlier?.isAutoscaled
        record.takeover = earlier?.takeover
        let group: String? = object.flatMap { NodeGroupFacts($0) }?.name.name ?? earlier?.nodeGroup
        record.nodeGroup = group == record.name ? nil : group
        record.message = state.providerMessage ?? state.message
        var awaitsNodes = true
        switch result {
        case .applied(let object):
            record.uid = object?[path: "metadata", "uid"]?.stringValue ?? record.uid
            record.replicas = size
            record.isAutoscaled = state.isAutoscaled ? true : nil
            status.conditions.remove(ConditionType.conflict)
        case .outdated(let delay):
            if earlier?.replicas == nil { ready = Self.startingState }
            ready.retry = delay
        case .blocked(let error):
            record.message = error.message
            awaitsNodes = error.awaitsNodes
            ready = readyState(of: error, &status)
        case .conflict(let message):
            record.message = message
            ready = conflictState(message, &status)
        case .rejected(let message):
            record.message = message
            ready = ReadyState(
                progress: .stalled, reason: ConditionReason.providerRefused, message: message,
                retry: ProviderCache.interval)
        case .delayed(let message, let delay):
            ready = ReadyState(
                progress: .stalled, reason: ConditionType.drift, message: message, retry: delay)
        }
        if awaitsNodes {
            record.recordMissing(
                state.missing, of: admitted.spec.desiredReplicas, after: earlier,
                admittedAt: pool.status.lastAdmission, at: now)
        }
        // A target that never existed needs no removal later, so it needs no record.
        if object != nil || status.provider != nil || record.replicas != nil || record.waitingSince != nil {
            status.provider = record
        }
        // Nodes that were kept in a takeover are reported separately, and are not drift.
        if record.takeover?.kept == nil { markNodeDrift(state, of: &status, &ready) }
        return ready
    }

    func readyState(of state: ProviderStatus, _ status: inout GPUNodePoolStatus) -> ReadyState {
        status.replicas = state.replicas
        status.readyReplicas = state.readyReplicas
        count(provider.target(of: admitted) == nil || state.areNodesUnknown ? nil : state.nodes, &status)
        let reason = state.isReady ? ConditionReason.ready : state.reason
        return ReadyState(
            progress: state.isReady ? .ready : .reconciling, reason: reason, message: state.message,
            retry: state.isReady ? nil : ProviderCache.interval)
    }

    /// Records the existing nodes. The caller prices them.
    ///
    /// - Parameter machines: nil for a provider without any.
    func count(_ machines: [PoolMachine]?, _ status: inout GPUNodePoolStatus) {
        let prices = providers.context.cluster.prices(at: now)
        // A machine that does not name its type has the one that it was made for.
        var madeFor: [String: GPUNodePoolSpec] = [:]
        if machines?.contains(where: { $0.instanceType == nil }) == true,
            case .known(let lifetimes)? = providers.machines?.usage(of: pool.key)
        {
            for lifetime in lifetimes { madeFor[lifetime.machine.uid] = lifetime.spec }
        }
        var counts: [MachineGroup: Int] = [:]
        var order: [MachineGroup] = []
        for machine in machines ?? [] {
            let spec = machine.priced(as: madeFor[machine.uid] ?? admitted.spec, at: prices)
            var group = MachineGroup(nodes: 0, like: spec)
            group.zone = machine.isConfirmed ? machine.zone : nil
            group.isDraining = machine.isDraining
            if counts[group] == nil { order.append(group) }
            counts[group, default: 0] += 1
        }
        status.nodes = machines?.count
        status.machines = order.map { group in
            var counted = group
            counted.nodes = counts[group] ?? 0
            return counted
        }
        if machines == nil {
            status.leaving = []
            status.conditions.remove(ConditionType.nodesHeld)
        }
    }

    func readyState(of error: ProvisioningError, _ status: inout GPUNodePoolStatus) -> ReadyState {
        if error.reason == .conflict {
            status.conditions.mark(
                ConditionType.conflict, reason: ConditionReason.notOurs, message: error.message,
                generation: pool.metadata.generation, at: now)
        } else {
            status.conditions.remove(ConditionType.conflict)
        }
        let progress: ReadyState.Progress =
            switch error.reason {
            case .paused: .paused
            case .beingDeleted: .reconciling
            default: .stalled
            }
        return ReadyState(
            progress: progress, reason: error.reason.rawValue, message: error.message, retry: ProviderCache.interval)
    }

    /// Retries after as long as the conflict has lasted so far, between 5 seconds and 5 minutes.
    private func conflictState(_ message: String, _ status: inout GPUNodePoolStatus) -> ReadyState {
        status.conditions.mark(
            ConditionType.conflict, reason: ConditionReason.fieldManagerConflict, message: message,
            generation: pool.metadata.generation, at: now)
        let since = status.conditions[ConditionType.conflict].flatMap { Timestamp(parsing: $0.lastTransitionTime) }
        let lasted = since.map { now - $0 } ?? .zero
        return ReadyState(
            progress: .stalled, reason: ConditionType.conflict, message: message,
            retry: min(max(lasted, .seconds(5)), .seconds(300)))
    }
}

extension ProvisioningError {
    /// Whether missing nodes count as missing capacity. They do not while a user pauses or deletes the target.
    fileprivate var awaitsNodes: Bool { reason != .paused && reason != .beingDeleted }
}

extension GPUNodePoolStatus {
    /// Sets the costs of the admitted and the existing nodes. An unknown one is left out.
    mutating func price(at prices: PriceTable) {
        func known(_ cost: Result<Money, PriceProblem>) -> Money? {
            if case .success(let cost) = cost { cost } else { nil }
        }
        admittedHourlyCost = admitted.flatMap { known(prices.hourly(of: $0)) }
        let isCounted = nodes != nil || admitted?.hasMachines == false
        hourlyCost = isCounted ? known(prices.hourly(ofNodesIn: self)) : nil
        currency = hourlyCost == nil && admittedHourlyCost == nil ? nil : prices.currency
    }
}

extension ReadyState {
    /// Adds what blocks the removal of nodes. A pool is not Ready until its surplus is removed, or while a removal is
    /// blocked.
    mutating func follow(leavingOf status: GPUNodePoolStatus, again next: Duration?, at now: Timestamp) {
        if let next { retry = min(retry ?? next, next) }
        if let note = status.blockedMessage ?? status.noticeMessage(at: now) { message += "; \(note)" }
        if progress == .ready, status.isRemovingNodes {
            progress = .reconciling
            reason = ConditionReason.draining
        }
    }

    /// Says why pods that need another node stay pending. A pool that a budget has closed is not Ready.
    mutating func follow(limitOf status: GPUNodePoolStatus) {
        guard progress == .ready, let spec = status.admitted else { return }
        if status.scaleDowns.contains(where: \.isBudgetClosing) {
            progress = .paused
            reason = ConditionReason.closedByBudget
        } else if status.leaving.isEmpty, spec.isKarpenterLimit, spec.desiredReplicas > 0,
            status.existingSize ?? 0 >= spec.desiredReplicas
        {
            message +=
                "; the pool is at its admitted size: for more nodes, increase spec.replicas with an edit or an AgentTask"
        }
    }
}
