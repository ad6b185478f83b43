import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Providers

/// Records what each grant has spent, and whether that or a revocation ends it.
extension WorkloadLeaseReconciler {
    /// A grant that cannot be measured keeps its last status, so its time and all other leases still end.
    ///
    /// - Returns: the tasks as they are now, the meters whose status is stored, and the last error.
    func measureGrants(in namespace: String) async -> ([AgentTask], [String: GrantMeter], (any Error)?) {
        var tasks: [AgentTask] = context.cluster.grants(in: namespace)
        var (meters, failure): ([String: GrantMeter], (any Error)?) = ([:], nil)
        for index in tasks.indices where tasks[index].status.grant?.endedAt == nil {
            do {
                if let meter = try await measure(&tasks[index]) { meters[meter.status.id] = meter }
            } catch {
                failure = error
                if (error as? ControllerError)?.isOutdatedRead == true { continue }
                context.logger.warning(
                    "cannot record the spend of a grant",
                    metadata: ["task": "\(tasks[index].key)", "error": "\(error)"])
            }
        }
        return (tasks, meters, failure)
    }

    /// Nil if nothing was stored.
    private func measure(_ task: inout AgentTask) async throws -> GrantMeter? {
        // A series of writes under the grant keeps the cache behind, and must not keep the grant from being measured.
        guard let json = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: task.key)) else {
            return nil
        }
        task = try AgentTask(json: json)
        guard let earlier = task.status.grant, earlier.endedAt == nil else { return nil }
        let now: Timestamp = context.now()
        let leases: [WorkloadLease] = context.cluster.workloadLeases.filter { $0.grant == earlier.id }
        var meter: GrantMeter =
            context.cluster.snapshotForEnds(at: now).map {
                GrantMeter(earlier, in: task.key.namespace, leases: leases, $0)
            } ?? GrantMeter(unmeasured: earlier)
        let revocation = pipeline.admission.approvals.revocation(of: task)
        meter.decide(isRevoked: revocation.isRevoked, by: revocation.by, leases: leases, at: now)
        guard meter.isWorthWriting(over: earlier) else { return nil }
        let stored: AgentTask = task
        // Money that is spent ends the work even if the API server refuses the status. A conflict, though, can be an extension.
        task.status.grant = meter.status
        guard try await context.write(task.status, of: stored) != .outdated else {
            task = stored
            throw ControllerError.outdatedRead("AgentTask \(task.key)")
        }
        context.record(task, Self.events(from: earlier, to: meter.status, at: now))
        return meter
    }

    private static func events(from old: GrantStatus, to new: GrantStatus, at now: Timestamp) -> [ResourceEvent] {
        if old.stoppedAt == nil, new.stoppedAt != nil { return [ResourceEvent(EventReason.grantStopped, new.endText)] }
        guard old.noticeAt == nil, new.noticeAt != nil else { return [] }
        let note: String = "the grant ends at about \(new.term(at: now).until.withoutFraction): \(new.summary(at: now))"
        return [ResourceEvent(EventReason.grantEnding, note, isWarning: true)]
    }
}
