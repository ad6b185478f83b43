import Gate
import InterlockAPI
import JSON
import KubeCore

/// Keeps the writes of an agent apart from those that take its workload over.
extension WriteJudge {
    /// Records a takeover that came just before the write, which would otherwise pass for the agent's own state.
    func recordTakeover(before write: AgentWrite) async throws {
        guard !write.review.isDryRun, let stored = write.write.stored else { return }
        let uid: String? = stored[path: "metadata", "uid"]?.stringValue
        let entries: [CountedWorkload] = context.cluster.workloadLedger.current?.status.workloads ?? []
        let entry: CountedWorkload? = entries.first {
            $0.name == write.review.key.name && $0.namespace == write.namespace && $0.kind == write.write.target.kind
                && $0.endedAt == nil
        }
        // What a budget or a halt would take back has no lease that notices a takeover.
        if let unleased = entry.flatMap({ WorkloadLease(ending: $0, forBudgetOf: "", at: context.now()) }),
            unleased.isTakenOver(stored)
        {
            try await pipeline.ledgers.updateWorkloads { $0.forgetEnding(of: unleased) }
        }
        func isTaken(_ lease: WorkloadLease) -> Bool {
            lease.uid == uid && lease.isFollowed && lease.isTakenOver(stored)
        }
        guard context.cluster.workloadLeases.contains(where: isTaken) else { return }
        try await WorkloadLeaseReconciler(pipeline: pipeline).follow(
            in: write.namespace, grants: context.cluster.grants(in: write.namespace), where: isTaken)
    }

    /// A client chooses its field manager, and can even rewrite those of others. Call it before the write passes.
    func recordManagers(leftBy write: AgentWrite) async throws {
        let review: WriteReview = write.review
        guard !review.isDryRun, review.subresource.isEmpty, let object = review.object else { return }
        let isDisguise: Bool = WorkloadEnding.isDisguise(object, replacing: review.oldObject, at: context.now())
        let isUnrecorded: Bool =
            write.write.isEmpty
            && object[path: "metadata", "managedFields"] != review.oldObject?[path: "metadata", "managedFields"]
        guard isDisguise || isUnrecorded else { return }
        try await pipeline.ledgers.updateWorkloads {
            $0.noteManagers(
                of: WorkloadID(write.write.target.kind, review.key.name), in: write.namespace, spec: object["spec"],
                isDisguise: isDisguise, at: context.now())
        }
    }
}
