import Gate
import InterlockAPI
import JSON
import KubeCore

extension WorkloadLeaseReconciler {
    /// Records a takeover that came just before an agent's change, which would otherwise pass for the agent's own state.
    ///
    /// - Parameter stored: nil to read the workload.
    func recordTakeover(of kind: TargetKind, named name: String, in namespace: String, stored: JSONValue? = nil)
        async throws
    {
        func isOfTarget(_ lease: WorkloadLease) -> Bool {
            lease.name == name && lease.namespace == namespace && lease.kind == kind && lease.isFollowed
        }
        // What a budget or a halt would take back has no lease that notices a takeover.
        let unleased: WorkloadLease? = context.cluster.countedWorkloads.lazy.filter {
            $0.name == name && $0.endedAt == nil && $0.ending != nil
        }.map { WorkloadLease($0) }.first(where: isOfTarget)
        guard let known = unleased ?? context.cluster.workloadLeases.last(where: isOfTarget) else { return }
        let reader = LeaseReader(context, in: namespace)
        var found: JSONValue? = stored
        if found == nil { found = try await reader.workload(of: known) }
        guard let live = found else { return }
        let isWorkloadKept: Bool = try await reader.workload(scaledBy: live, known)?.hasKeepAnnotation == true
        if let unleased, isWorkloadKept || unleased.isTakenOver(live) {
            try await pipeline.ledgers.updateWorkloads { $0.forgetEnding(of: unleased) }
        }
        func isTaken(_ lease: WorkloadLease) -> Bool {
            isOfTarget(lease) && lease.uid == live[path: "metadata", "uid"]?.stringValue
                && (isWorkloadKept || lease.isTakenOver(live))
        }
        try await follow(in: namespace, grants: context.cluster.grants(in: namespace), where: isTaken)
    }

    /// The same for the workloads of autoscalers. Their leases limit what those autoscalers can cost.
    func recordTakeovers(ofWorkloadsScaledIn request: ChangeRequest) async throws {
        for change in request.changes where change.through != nil {
            try await recordTakeover(of: change.kind, named: change.target, in: request.namespace)
        }
    }
}
