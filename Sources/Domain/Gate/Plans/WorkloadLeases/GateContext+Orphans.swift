import InterlockAPI
import JSON
import KubeCore

extension GateContext {
    /// A lease for each object that a change takes out of a leased workload, so that it keeps its end.
    func leases(inheritedThrough change: TargetChange, in namespace: String) -> [WorkloadLease] {
        let id = WorkloadID(change.kind, change.target)
        let isReleased: Bool =
            change.state.owner != nil
            && change.direct?.otherFields.contains { field in
                field.from != nil
                    && ["/metadata/labels/", "/metadata/ownerReferences"].contains(where: field.path.hasPrefix)
            } == true
        guard change.isOrphaning || isReleased, let workloads = commitments.existing[namespace]?.workloads else {
            return []
        }
        let running: [WorkloadLease] = commitments.leases.filter {
            $0.namespace == namespace && $0.endedAt == nil && $0.policy == nil
        }
        let owners: [WorkloadID] = workloads.chain(from: id, ownedBy: workloads.owner(of: id)) {
            workloads.owner(of: $0)?.includes(named: $0.name) == false
        }
        guard let parent = running.first(where: { $0.ending.isCreated == true && owners.contains($0.id) }) else {
            return []
        }
        let heirs: [WorkloadID] =
            change.isOrphaning ? workloads.dependents(of: id).filter { id.includes(named: $0.name) } : [id]
        return heirs.compactMap { heir in
            guard !running.contains(where: { $0.id == heir }), let patch = WorkloadEnding.patch(stopping: heir.kind)
            else { return nil }
            var lease: WorkloadLease = parent
            (lease.kind, lease.name, lease.uid, lease.ending) = (heir.kind, heir.name, nil, WorkloadEnding())
            (lease.ending.patch, lease.ending.isCreated) = (patch, true)
            lease.apiVersion =
                policies.workloadKinds[heir.kind]?.listedVersion ?? (heir.kind == .pod ? "v1" : "apps/v1")
            (lease.nodes, lease.writer, lease.formerOwner) = (
                nil, nil, change.isOrphaning ? nil : change.state.ownerName
            )
            (lease.size, lease.version, lease.isQueued, lease.isHeld) = (nil, nil, nil, nil)
            (lease.from, lease.pendingUntil) = (now.withoutFraction, now + WorkloadList.writeTime)
            return lease
        }
    }
}
