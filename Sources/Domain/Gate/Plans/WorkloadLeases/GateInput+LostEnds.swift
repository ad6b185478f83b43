import InterlockAPI
import JSON
import KubeCore

/// Finds the changes that work against a running lease, where nothing can inherit its end without harm.
extension GateInput {
    /// How a change would keep a lease from ending; nil if it would not.
    func lostEnd(through change: TargetChange) -> String? {
        let local: [WorkloadLease] = context.commitments.leases.filter { $0.namespace == request.namespace }
        let running: [WorkloadLease] = local.filter { $0.endedAt == nil }
        if change.kind == .claim { return ownedClaim(change, running) }
        let own: [WorkloadLease] = running.filter { $0.isAbout(change, in: request.namespace) }
        if own.count > 1, own.contains(where: { $0.isRevoked == true && $0.ending.isRaised(by: change) }) {
            return "Interlock is ending the replicas of another agent; wait until they are gone"
        }
        if let conflict = own.lazy.compactMap({ self.intrusion(of: change, into: $0) }).first { return conflict }
        // An autoscaler takes a moment to remove the replicas of a lease that has just ended.
        let recent: [WorkloadLease] = local.filter {
            $0.kind == .horizontalPodAutoscaler && $0.isForeign != true
                && $0.hasTarget(of: change, in: request.namespace)
                && $0.endedAt.map { context.now - $0 < WorkloadList.writeTime } == true
        }
        return addedAutoscaler(change, running)
            ?? (own + recent).lazy.compactMap { self.leftReplicas(of: $0, after: change) }.first
    }

    /// A workload has one lease, and only the replicas of GPU workloads are recorded for each agent.
    private func intrusion(of change: TargetChange, into lease: WorkloadLease) -> String? {
        guard let agent = request.agent?.name, let holder = lease.agent, lease.policy == nil else { return nil }
        let entry: CountedWorkload? = context.commitments.workloads.first { $0.isTarget(of: change, in: request) }
        guard holder != agent else {
            guard let planned = change.state.lease, planned.start == .renewed, lease.ending.isCreated != true,
                let until = lease.until, context.now + planned.length.duration < until,
                entry?.hasShares(above: lease.ending.patch, besides: agent) == true
            else { return nil }
            return "a shorter lease would also end the replicas of another agent; scale down your own instead"
        }
        if change.state.lease?.start == .renewed {
            return
                "only agent \(holder) can change the time of its lease; ask for none, and the change ends with that one"
        }
        guard entry == nil, lease.ending.isRaised(by: change) else { return nil }
        return "agent \(holder) has leased its size, and only that agent or a person can raise it until the lease ends"
    }

    private func ownedClaim(_ change: TargetChange, _ running: [WorkloadLease]) -> String? {
        let owners: [String] = (change.direct?.otherFields ?? []).filter {
            $0.path.hasPrefix("/metadata/ownerReferences/")
        }.compactMap { $0.to?.stringValue }
        return running.first { $0.kind == .pod && $0.uid.map(owners.contains) == true }.map {
            "the end of \($0.title) would delete this volume; omit the owner reference"
        }
    }

    private func addedAutoscaler(_ change: TargetChange, _ running: [WorkloadLease]) -> String? {
        guard let target = change.after?.scaleTarget, target != change.before?.scaleTarget else { return nil }
        let entry: CountedWorkload? = context.commitments.workloads.first {
            $0.endedAt == nil && $0.id == target && $0.namespace == request.namespace
        }
        let keepsReplicas: Bool = running.contains { lease in
            lease.id == target
                ? lease.ending.isUndone(byAutoscaler: change.after)
                : entry?.isScaled(by: lease) == true && lease.ending.remainder(for: change.after) != nil
        }
        guard keepsReplicas else { return nil }
        return
            "it would keep the leased replicas of \(target.kind.name) \(target.name) after their end; remove those first"
    }

    private func hasLease(_ workload: WorkloadID) -> Bool {
        context.commitments.leases.contains {
            $0.namespace == request.namespace && $0.id == workload && $0.endedAt == nil
        }
    }

    private func leftReplicas(of lease: WorkloadLease, after change: TargetChange) -> String? {
        guard lease.ending.isCreated != true else { return nil }
        let rest: JSONValue? = lease.ending.remainder(for: change.before)
        guard let target = change.before?.scaleTarget else {
            return change.isOrphaning && rest != nil
                ? "deleting it without its pods would keep the leased replicas; remove those first" : nil
        }
        let isDeletedToo: Bool = request.changes.contains {
            $0.operation == .delete && $0.through == nil && WorkloadID($0.kind, $0.target) == target
        }
        guard target != change.after?.scaleTarget, !isDeletedToo else { return nil }
        if let most = lease.ending.patch["maxReplicas"]?.integerValue, lease.endedAt == nil, hasLease(target) {
            // A workload has one lease, so it cannot inherit that of its autoscaler beside its own.
            let replicas: Int? = request.changes.first { $0.through != nil && $0.stepName == change.name }?.state
                .replicas
            let reported: Int? = change.state.status?["currentReplicas"].podCount
            if replicas ?? reported ?? .max > most {
                return
                    "\(target.kind.name) \(target.name) would keep the leased replicas; first scale it down to \(most)"
            }
        }
        guard let least = lease.ending.patch["minReplicas"]?.integerValue else { return nil }
        let hasMore: Bool =
            rest?["minReplicas"] != nil || change.state.status?["desiredReplicas"]?.integerValue ?? 0 > least
        // Only the autoscaler knows how many replicas between its limits the owner needs.
        guard hasMore, rest?["maxReplicas"]?.integerValue != least else { return nil }
        return
            "\(target.kind.name) \(target.name) would keep the leased replicas; first lower minReplicas, and wait until they are gone"
    }
}
