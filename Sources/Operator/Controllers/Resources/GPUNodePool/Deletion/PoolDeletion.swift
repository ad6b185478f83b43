import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers

/// Continues the deletion of a pool that has Interlock's finalizer. The deletion is a change that the gate must admit.
///
/// Until then, the admitted spec stays in effect. Afterward, the provider drains the nodes, and Interlock removes the
/// finalizer when none remain. A pool that references an existing object only releases it. The pool's status records
/// the admission, so the gate decides only once.
struct PoolDeletion: Sendable {
    let actuator: PoolActuator
    let pool: GPUNodePool

    var context: ControllerContext { actuator.providers.context }
    var admission: AdmissionService { actuator.providers.admission }
    var writer: GuardedStatusWriter<PoolActuator> { GuardedStatusWriter(admission: admission, actuator: actuator) }

    /// The existing object that the pool releases; nil if the pool's nodes are removed with it.
    var reference: String? { (pool.status.admitted ?? pool.spec).referenceTitle }
    /// The reason of the Ready condition after the admission.
    var reason: String { reference == nil ? ConditionReason.draining : ConditionReason.lettingGo }
    private var outcome: String { reference.map { "Interlock has stopped managing \($0)" } ?? "no nodes remain" }

    func advance() async throws -> Outcome {
        guard pool.metadata.finalizers.contains(InterlockKey.capacityFinalizer) else { return .done }
        let now = context.now()
        if pool.isDeletionAdmitted {
            return context.role.contains(.carryingOut) ? try await drain(now) : .waitForChange
        }
        guard let admitted = pool.status.admitted,
            admitted.hasMachines || pool.status.provider != nil || context.cluster.requiresEvidence(for: pool)
        else {
            guard context.role.contains(.carryingOut) else { return .waitForChange }
            // The pool has no objects at any provider, so there is nothing to clean up.
            try await removeFinalizer()
            return .waitForChange
        }
        // Leases must end on time, even while the deletion is pending.
        if let outcome = try await actuator.advanceLeases(of: pool, now: now) { return outcome }
        let outcome = try await applyAndDecide(admitted, now)
        return actuator.nextEvent(of: pool, after: now).map { outcome.atLatest(after: $0) } ?? outcome
    }

    /// Applies the admitted spec, and asks the gate about the deletion.
    private func applyAndDecide(_ admitted: GPUNodePoolSpec, _ now: Timestamp) async throws -> Outcome {
        var status = pool.status
        status.observedGeneration = pool.metadata.generation
        var state: ReadyState?
        var failure: Status?
        if context.role.contains(.carryingOut) {
            do {
                state = try await actuator.apply(admitted, of: pool, &status)
            } catch let answer as Status {
                // An error of the provider must not delay the decision.
                failure = answer
            }
        }
        guard context.role.contains(.admitting) else {
            let outcome = try await saveProgress(status, state)
            if let failure { throw failure }
            return outcome
        }
        let outcome = try await decide(admitted, earlier: status, now: now)
        if let failure { throw failure }
        return state?.retry.map { outcome.atLatest(after: $0) } ?? outcome
    }

    /// Another process makes the decision. This one saves only the nodes and their progress.
    private func saveProgress(_ earlier: GPUNodePoolStatus, _ state: ReadyState?) async throws -> Outcome {
        var status = earlier
        status.observedGeneration = pool.status.observedGeneration
        guard try await writer.save(status, of: pool) != .outdated else { return .requeue }
        return state?.retry.map { .after($0) } ?? .waitForChange
    }

    // MARK: After the admission

    private func drain(_ now: Timestamp) async throws -> Outcome {
        var status = pool.status
        status.observedGeneration = pool.metadata.generation
        var failure: Status?
        let state: ReadyState
        do {
            if let running = try await removeNodes(&status) {
                state = running
            } else if let waiting = await waitForReview(&status, now) {
                state = waiting
            } else {
                try await removeFinalizer()
                return .waitForChange
            }
        } catch let answer as Status {
            failure = answer
            let step = reference.map { "stop managing \($0)" } ?? "remove the provider's object"
            state = ReadyState(
                progress: .reconciling, reason: reason,
                message: "Interlock could not \(step) and will retry: \(answer)")
        }
        status.set(state, generation: pool.metadata.generation, at: now)
        let written = try await writer.save(status, of: pool)
        if let failure { throw failure }
        return written == .outdated ? .requeue : .after(state.retry ?? ProviderCache.interval)
    }

    /// Takes the next step to remove or release all nodes; nil when that is done.
    private func removeNodes(_ status: inout GPUNodePoolStatus) async throws -> ReadyState? {
        guard pool.status.admitted != nil || pool.status.provider != nil else { return nil }
        let spec = pool.status.admitted ?? pool.spec
        guard case .provider(let provider) = ProviderChoice(for: spec) else { return nil }
        let provisioner = PoolProvisioner(spec, provider: provider, of: pool, providers: actuator.providers)
        if let earlier = try await provisioner.earlierTarget(status) {
            status.provider = ProviderObservation(of: earlier)
        }
        let target = provider.target(of: provisioner.admitted)
        if let running = try await provisioner.leaveRecordedTarget(for: target, &status) { return running }
        guard let target else { return nil }
        switch try await provisioner.remove(target, &status) {
        case .done: return nil
        case .running(let state): return state
        }
    }

    /// The pool is the only record of a deletion that used break-glass, so it is kept until another approver has
    /// reviewed the deletion or its namespace is deleted. Nil if no review is pending.
    private func waitForReview(_ status: inout GPUNodePoolStatus, _ now: Timestamp) async -> ReadyState? {
        let next = await writer.breakGlass.review(of: pool, .editor, &status, now: now)
        guard !context.cluster.isTerminating(namespace: pool.metadata.namespace) else { return nil }
        if let open = status.breakGlass.first(where: { $0.reviewed == nil && isOfDeletion($0) }) {
            // The pool remains only as a record, so it no longer reserves budget or has nodes.
            status.admitted = nil
            status.base = nil
            status.provider = nil
            (status.nodes, status.machines) = (nil, [])
            status.hourlyCost = nil
            status.activeLeases = []
            status.scaleDowns = []
            status.admittedHourlyCost = nil
            return ReadyState(
                progress: .reconciling, reason: ConditionReason.reviewPending,
                message: "\(outcome); the pool remains as the record of its deletion: \(open.message(at: now))",
                // Poll, because no event signals that the namespace is being deleted.
                retry: min(next ?? ProviderCache.interval, ProviderCache.interval))
        }
        // Write the review before the pool is gone, so that its event is recorded.
        guard status.breakGlass != pool.status.breakGlass else { return nil }
        return ReadyState(
            progress: .reconciling, reason: reason, message: outcome, retry: .requeueDelay)
    }

    private func isOfDeletion(_ record: BreakGlassRecord) -> Bool {
        let draining = pool.status.conditions[ConditionType.draining]
        guard let since = draining.flatMap({ Timestamp(parsing: $0.lastTransitionTime) }), let at = record.at else {
            return true
        }
        return at >= since
    }

    private func removeFinalizer() async throws {
        try await PoolProvisioner(pool.spec, provider: NoProvider(), of: pool, providers: actuator.providers)
            .setFinalizer(false)
    }
}
