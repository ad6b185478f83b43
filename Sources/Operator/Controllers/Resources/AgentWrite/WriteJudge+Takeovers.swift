import Gate
import InterlockAPI
import JSON
import KubeCore

/// Keeps the writes of an agent apart from those that take its workload over.
extension WriteJudge {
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
