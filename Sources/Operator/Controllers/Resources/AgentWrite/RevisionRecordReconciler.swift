import Gate
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Keeps the `RevisionRecord` up to date.
struct RevisionRecordReconciler: Reconciler {
    static let key: ObjectKey = ObjectKey(name: RevisionRecord.name)
    /// All rollouts of this time share one write.
    static let delay: Duration = .seconds(3)

    let context: ControllerContext

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard context.role.contains(.admitting), !context.cluster.workloads.readyRevisions.record.isEmpty else {
            return .done
        }
        let reference: ResourceReference = RevisionRecord.reference(in: context.cluster)
        let stored: String = RevisionRecord.text(in: try await context.client.get(reference))
        context.cluster.workloads.restoreReadyRevisions(stored)
        let text: String = context.cluster.workloads.readyRevisions.record
        guard text != stored else { return .done }
        try await context.store(RevisionRecord.data(with: text), as: reference, by: self)
        return .done
    }
}
