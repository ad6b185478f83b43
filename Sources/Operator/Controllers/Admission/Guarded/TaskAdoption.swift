import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// Whether an admitted task wrote a spec. The object then adopts the spec without asking the gate for approvals again.
///
/// The proof is the task's status, which only the controller can write. It must name this object, its admitted content
/// and its new content; the task must be applying the current task spec; and each admission is adopted only once.
enum TaskAdoption {
    /// Nil if the task's admission does not match.
    static func source<Resource: GuardedResource>(
        of resource: Resource, task: AgentTask, at now: Timestamp
    ) -> AdmittedBy? {
        guard task.metadata.namespace == resource.metadata.namespace, !task.metadata.isBeingDeleted,
            task.spec.lease == nil
        else { return nil }
        if task.status.phase == .rollingBack { return rollback(of: resource, by: task, at: now) }
        guard task.status.phase == .applying, task.status.observedGeneration == task.metadata.generation,
            let admission = task.status.admission,
            let target = admission.targets.first(where: {
                $0.kind == Resource.targetKind && $0.name == resource.metadata.name && $0.operation == .apply
            })
        else { return nil }
        let isSameObject =
            target.uid.map { $0 == resource.metadata.uid } ?? (resource.status.admittedDigest == nil)
        guard isSameObject, target.before == resource.status.admittedDigest,
            target.after == SpecDigest.of(resource.spec), isReserved(target),
            task.status.steps.first(where: { $0.name == target.change })?.phase != .done
        else { return nil }
        if let earlier = resource.status.admittedBy, earlier.taskUID == task.metadata.uid,
            earlier.change == target.change, earlier.digest == admission.digest
        {
            return nil
        }
        var source = Self.source(of: resource, task, target, digest: admission.digest, at: now)
        source.recordApproval(of: task.status.plan, change: target.change, task.status.verdict, task.status.approvals)
        return source
    }

    private static func source<Resource: GuardedResource>(
        of resource: Resource, _ task: AgentTask, _ target: AdmittedTarget, digest: String, at now: Timestamp
    ) -> AdmittedBy {
        var source = AdmittedBy()
        source.digest = digest
        source.at = now
        source.task = task.key.description
        source.taskUID = task.metadata.uid
        source.agent = task.spec.agent
        source.change = target.change
        source.generation = resource.metadata.generation
        return source
    }

    /// Recognizes a rollback: the object has the task's values, and its spec returns to the previous ones. Those were
    /// part of the admitted plan. See `docs/contributing/decisions/0005`.
    private static func rollback<Resource: GuardedResource>(
        of resource: Resource, by task: AgentTask, at now: Timestamp
    ) -> AdmittedBy? {
        guard let rollback = task.status.rollback,
            let target = task.status.admission?.targets.first(where: {
                $0.kind == Resource.targetKind && $0.name == resource.metadata.name && $0.operation == .apply
            }),
            target.uid == resource.metadata.uid, target.after == resource.status.baseDigest,
            target.earlier?.digest == SpecDigest.of(resource.spec),
            rollback.steps.contains(where: { $0.name == target.change && $0.phase != .done && $0.phase != .failed })
        else { return nil }
        return source(of: resource, task, target, digest: rollback.digest, at: now)
    }

    /// A pool incurs cost, so the admission must contain the spec for which the budget was reserved.
    private static func isReserved(_ target: AdmittedTarget) -> Bool {
        guard target.kind == .gpuNodePool else { return true }
        return target.spec.map { ContentDigest.sha256(.object($0)) } == target.after
    }

    /// The task in an object's annotation; nil unless it is in the object's namespace.
    static func claimedTask(of metadata: ObjectMeta) -> ObjectKey? {
        guard let text = metadata.annotations[InterlockKey.task] else { return nil }
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, parts[0] == metadata.namespace, !parts[1].isEmpty else { return nil }
        return ObjectKey(namespace: metadata.namespace, name: String(parts[1]))
    }
}
