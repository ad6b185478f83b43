import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

extension AdmissionService {
    /// The requester of scale-downs.
    static let ownName = "interlock"

    /// Scales a pool down without a request. No policy or halt prevents this, and it lasts until another change of the
    /// pool is admitted.
    ///
    /// The pool's status is written once, and the write fails if the pool has changed since it was read. The provider
    /// gets the new size at the next reconcile.
    ///
    /// - Parameters:
    ///   - pool: from the cache.
    ///   - replicas: the most nodes that remain; below the floor only for `NoCapacity`.
    ///   - message: the reason, for display.
    ///   - cutoff: leases that were admitted after it stay; `now` if nil.
    /// - Returns: `unchanged` if the pool has no more nodes than that.
    @discardableResult
    func applyScaleDown(
        _ pool: GPUNodePool, _ reason: ScaleDownReason, to replicas: Int, message: String,
        since cutoff: Timestamp? = nil, at now: Timestamp
    ) async throws -> StatusWrite {
        var scaleDown = ScaleDown()
        scaleDown.reason = reason
        scaleDown.replicas = replicas
        return try await applyScaleDown(pool, by: scaleDown, message: message, since: cutoff, at: now)
    }

    /// As above, for a scale-down with more details.
    func applyScaleDown(
        _ pool: GPUNodePool, by scaleDown: ScaleDown, message: String, since cutoff: Timestamp? = nil,
        at now: Timestamp
    ) async throws -> StatusWrite {
        var scaleDown = scaleDown
        scaleDown.message = ReadyState.clipped(message)
        guard let status = pool.status.scaledDown(by: scaleDown, since: cutoff, at: now) else { return .unchanged }
        return try await write(scaledDown: status, of: pool, at: now)
    }

    /// Writes a status with a new last scale-down, and reports it.
    func write(scaledDown status: GPUNodePoolStatus, of pool: GPUNodePool, at now: Timestamp) async throws
        -> StatusWrite
    {
        guard let scaleDown = status.scaleDowns.last, let after = status.admitted else { return .unchanged }
        // When a budget closing only changes its end time or message, the size is the same, so the existing plan is
        // kept.
        if after == pool.status.admitted, !scaleDown.digest.isEmpty { return try await context.write(status, of: pool) }
        var status = status
        let message = scaleDown.message
        let plan = plan(of: pool, after, at: now)
        status.scaleDowns[status.scaleDowns.count - 1].digest = plan.digest
        let written = try await context.write(status, of: pool)
        guard written == .written else { return written }
        let nodes = (pool.status.admitted?.desiredReplicas ?? 0, after.desiredReplicas)
        let cost = saving(of: pool, after, plan, at: now)
        context.record(
            pool,
            [
                ResourceEvent(
                    EventReason.scaledDown,
                    "\(scaleDown.reason.rawValue): \(nodes.0) → \(nodes.1) \(after.sizeUnit)\(cost) (plan \(PlanName.short(plan.digest))): \(message)",
                    isWarning: true)
            ])
        context.metrics.count(scaleDown.reason)
        return .written
    }

    /// The cost clause of the event. The plan prices the pool's limit, which an autoscaler may never have reached, so
    /// the plan's amount can overstate the saving.
    private func saving(of pool: GPUNodePool, _ after: GPUNodePoolSpec, _ plan: PlanStatus, at now: Timestamp) -> String
    {
        guard after.hasMachines else {
            return plan.cost.map { ", \($0.hourlyDelta.signedText) \($0.currency) per hour" } ?? ""
        }
        let prices = context.cluster.prices(at: now)
        guard let saved = prices.hourlySaving(of: pool.status, loweredTo: after.desiredReplicas),
            let currency = prices.currency
        else { return "" }
        if saved == .zero { return ", with no change in the running cost" }
        let about = after.desiredReplicas > 0 && (after.isMixed || pool.status.machines.count > 1) ? "about " : ""
        return ", \(about)-\(saved.text) \(currency) per hour once the nodes are removed"
    }

    /// A scale-down has a plan like any other change, so that users can see its diff and cost.
    private func plan(of pool: GPUNodePool, _ after: GPUNodePoolSpec, at now: Timestamp) -> PlanStatus {
        let metadata = pool.metadata
        let change = TargetChange(
            name: "spec", kind: .gpuNodePool, target: metadata.name, targetUID: metadata.uid, labels: metadata.labels,
            before: pool.status.admitted?.json, after: after.json)
        let request = context.cluster.planner(in: metadata.namespace).request(
            for: .object(uid: metadata.uid), by: .init(user: Self.ownName), changes: [change])
        return Gate.assess(request, in: context.cluster.lastKnownRules(at: now)).plan
    }
}
