import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

/// Determines which objects to reconcile when a task that changes them makes progress, and vice versa.
///
/// While a task is applied, both change several times in quick succession. A change that is certain to be followed by
/// another triggers no reconcile, because the later one does.
enum TargetTriggers {
    /// The objects that may adopt a spec from a task: it has written the spec, and they have not adopted it yet.
    static func targets<Resource: GuardedResource>(
        of change: Change<AgentTask>, in informer: Informer<Resource>
    ) -> [ObjectKey] {
        let task = change.object
        guard task.phase == .applying, let admission = task.document["status"]?["admission"] else { return [] }
        let digest = admission.string(at: "digest")
        return (admission["targets"]?.elements ?? []).compactMap { target in
            guard target.string(at: "kind") == Resource.targetKind.rawValue, let name = target.string(at: "name")
            else { return nil }
            let key = ObjectKey(namespace: change.key.namespace, name: name)
            guard target.string(at: "operation") == Operation.apply.rawValue,
                let object = informer.store[key], !object.isBeingDeleted
            else { return key }
            let document = object.document
            // If the task has not written the object yet, that write will trigger the reconcile.
            let isWritten = document.string(at: "metadata", "annotations", InterlockKey.task) == task.key.description
            let hasAdopted =
                document.string(at: "status", "admittedBy", "digest") == digest
                && document.string(at: "status", "admittedBy", "change") == target.string(at: "change")
            return isWritten && !hasAdopted ? key : nil
        }
    }

    /// Whether the object's reconciler is about to write its status: it has not seen the spec, or has just admitted it.
    static func isAboutToChange<Resource: GuardedResource>(_ change: Change<Resource>) -> Bool {
        guard case .updated(_, let object) = change else { return false }
        return object.isAboutToChange
    }
}
