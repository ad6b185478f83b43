import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Creates the nodes of an admitted pool through its provider.
struct PoolActuator: Actuator {
    let providers: ProviderServices

    func apply(
        _ admitted: GPUNodePoolSpec, of pool: GPUNodePool, _ status: inout GPUNodePoolStatus
    ) async throws -> ReadyState {
        defer { price(&status) }
        switch ProviderChoice(for: admitted) {
        case .unavailable(let message):
            return ReadyState(progress: .stalled, reason: ConditionReason.providerUnavailable, message: message)
        case .provider(let provider):
            var ready = try await PoolProvisioner(admitted, provider: provider, of: pool, providers: providers)
                .provision(&status)
            if let message = status.missingNodes { ready.message += "; \(message)" }
            return ready
        }
    }

    /// A pool without a provider takes effect immediately, unless it must first release a previous provider.
    func immediateEffect(on pool: GPUNodePool, _ status: inout GPUNodePoolStatus) -> ReadyState? {
        guard let admitted = status.admitted, !admitted.hasMachines, status.provider == nil,
            pool.metadata.finalizers.contains(InterlockKey.capacityFinalizer)
                == providers.context.cluster.requiresEvidence(for: pool),
            case .provider(let provider) = ProviderChoice(for: admitted)
        else { return nil }
        var pool = pool
        pool.status = status
        let provisioner = PoolProvisioner(admitted, provider: provider, of: pool, providers: providers)
        guard provider.target(of: provisioner.admitted) == nil else { return nil }
        defer { price(&status) }
        return provisioner.stateWithoutTarget(&status)
    }

    private func price(_ status: inout GPUNodePoolStatus) {
        status.price(at: providers.context.cluster.prices(at: providers.context.now()))
    }

    func refusals(of pool: GPUNodePool) async throws -> [String] {
        try await ProviderTrial(context: providers.context).refusals(of: pool.spec, for: pool)
    }

    func finalize(_ pool: GPUNodePool) async throws -> Outcome {
        try await PoolDeletion(actuator: self, pool: pool).advance()
    }

    func recordEvents(of pool: GPUNodePool, _ after: GPUNodePoolStatus) { providers.recordEvents(of: pool, after) }

    func entry(for pool: GPUNodePool, status: GPUNodePoolStatus) -> AssumedAdmissions.Entry? {
        .pool(pool.key, uid: pool.metadata.uid, version: pool.metadata.resourceVersion, status: status)
    }

    func advanceLeases(of pool: GPUNodePool, now: Timestamp) async throws -> Outcome? {
        try await PoolLeases(context: providers.context, pipeline: providers.pipeline).reconcile(pool, now: now)
    }

    /// Leases end by the wall clock, but delays use a monotonic one. If the wall clock is set forward, this limits the
    /// delay.
    private static let longestWait = Duration.seconds(60)

    func nextEvent(of pool: GPUNodePool, after now: Timestamp) -> Duration? {
        pool.status.nextLeaseEvent(after: now).map { min(max($0 - now, .zero), Self.longestWait) }
    }
}
