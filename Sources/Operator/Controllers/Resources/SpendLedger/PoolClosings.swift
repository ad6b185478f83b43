import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Closes and reopens pools according to the ledger of a budget that charges for running nodes.
///
/// The ledger stores the decision, and the pools follow it after every count, so a restart in between loses nothing.
/// See `docs/contributing/decisions/0023`.
struct PoolClosings: Sendable {
    let context: ControllerContext
    let admission: AdmissionService

    /// - Parameter mayOpen: whether pools may reopen, which requires that the spend is known.
    func follow(_ closings: BudgetClosings, of policy: CompiledPolicy, mayOpen: Bool, at now: Timestamp) async throws {
        var failure: (any Error)?
        for pool in pools(of: policy) where binds(policy, pool) {
            guard let step = closings.step(for: pool, by: policy, mayOpen: mayOpen, at: now) else { continue }
            do {
                var next = pool
                next.status = try await take(step, on: pool, by: policy.name, at: now)
                // If another owner's leases must also end, retry immediately with the updated pool instead of waiting
                // for the next count.
                if case .endLeases? = closings.step(for: next, by: policy, mayOpen: false, at: now) {
                    try check(.outdated, pool)
                }
            } catch {
                // A failure for one pool does not stop the others.
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
    }

    /// Opens the pools whose policy is gone, is not enforced, has no budget, or does not match them any more.
    func openUnbound() async throws {
        let unbound = pools(of: nil).filter { unboundClosing(of: $0) != nil }
        if unbound.isEmpty { return }
        try await confirmPolicies()
        // The policy that replaces a deleted one may close the pool again.
        guard context.cluster.settlingPolicies(at: context.now()) == nil else { return }
        var failure: (any Error)?
        for pool in unbound {
            guard let name = unboundClosing(of: pool) else { continue }
            do {
                try await open(pool, from: name, because: "policy \(name) no longer enforces a budget for it")
            } catch {
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
    }

    private func pools(of policy: CompiledPolicy?) -> some Sequence<GPUNodePool> {
        context.cluster.pools(inNamespacesOf: policy).lazy.filter { !$0.isDeletionAdmitted }
    }

    /// - Returns: the pool's status after the step's scale-down.
    private func take(
        _ step: ClosingStep, on pool: GPUNodePool, by policy: String, at now: Timestamp
    ) async throws -> GPUNodePoolStatus {
        var lowered: GPUNodePoolStatus?
        switch step {
        case .close(let status): lowered = status
        case .endLeases(let scaleDown): lowered = pool.status.scaledDown(by: scaleDown, at: now)
        case .open:
            try await confirmPolicies()
            try await open(pool, from: policy, because: "the budget of policy \(policy) is available again")
        case .keepLow: try await keepLow(pool, by: policy, at: now)
        }
        if let lowered { try check(await admission.write(scaledDown: lowered, of: pool, at: now), pool) }
        return lowered ?? pool.status
    }

    private func unboundClosing(of pool: GPUNodePool) -> String? {
        pool.status.scaleDowns.filter(\.isBudgetClosing).compactMap(\.policy).first { name in
            context.cluster.compiledPolicy(name).map { binds($0, pool) } != true
        }
    }

    /// Confirms the policy cache, because a halt may have been written just before the change that reopens a pool.
    private func confirmPolicies() async throws {
        guard try await admission.knowsAllPolicies() else { throw ControllerError.outdatedRead("the GuardPolicies") }
    }

    /// A policy that cannot be read may still have its budget.
    private func binds(_ policy: CompiledPolicy, _ pool: GPUNodePool) -> Bool {
        guard let spec = policy.spec else { return true }
        return policy.enforcement == .enforce && spec.budget != nil && context.cluster.covers(pool, policy)
    }

    private func open(_ pool: GPUNodePool, from policy: String, because reason: String) async throws {
        let halting = context.cluster.policySetNow.policies.first {
            $0.enforcement == .enforce && $0.spec?.halt != false && context.cluster.covers(pool, $0)
        }
        if let halting {
            return try await editClosing(of: pool, by: policy) {
                $0.message = "\(reason), and the pool reopens when the halt of policy \(halting.name) is lifted"
            }
        }
        let status = pool.status.opened(from: policy, at: context.now())
        try check(await context.write(status, of: pool), pool)
        guard let before = pool.status.admitted, let after = status.admitted else { return }
        let size = "\(before.desiredReplicas) → \(after.sizeText(after.desiredReplicas))"
        context.record(pool, [ResourceEvent(EventReason.reopened, "\(size): \(reason)")])
    }

    private func keepLow(_ pool: GPUNodePool, by policy: String, at now: Timestamp) async throws {
        try await editClosing(of: pool, by: policy) { closing in
            (closing.until, closing.at) = (nil, now)
            closing.message =
                "policy \(policy) closed the pool, and now reserves budget for its full size; edit the pool to request its nodes again"
        }
    }

    private func editClosing(of pool: GPUNodePool, by policy: String, _ edit: (inout ScaleDown) -> Void) async throws {
        var status = pool.status
        guard let index = status.scaleDowns.firstIndex(where: { $0.isBudgetClosing && $0.policy == policy }) else {
            return
        }
        edit(&status.scaleDowns[index])
        try check(await context.write(status, of: pool), pool)
    }

    private func check(_ write: StatusWrite, _ pool: GPUNodePool) throws {
        if write == .outdated { throw ControllerError.outdatedRead("GPUNodePool \(pool.key)") }
    }
}
