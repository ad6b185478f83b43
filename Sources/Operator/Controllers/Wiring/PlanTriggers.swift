import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

/// Determines which open tasks a change affects. Each rule lists what is known to be irrelevant, so a new field
/// triggers replanning until it is listed. See `docs/contributing/decisions/0043`.
enum PlanTriggers {
    /// The fields in the status of a pool or an agent that no complete plan reads.
    private static let unreadFields: Set<String> = [
        "replicas", "readyReplicas", "leaving", "idle", "hourlyCost", "sessions", "endpoints", "endpointsMeasuredAt",
        "unused", "message", "needs", "plan", "verdict", "approvals", "breakGlass", "conditions",
    ]

    /// The tasks that change a pool or an agent. Those that wait for approval are left alone if their plan stays the same,
    /// as when a node becomes ready.
    static func tasks<Resource: GuardedResource>(of change: Change<Resource>, in cluster: ClusterCache) -> [ObjectKey] {
        guard !TargetTriggers.isAboutToChange(change) else { return [] }
        if mayChangePlans(change) { return cluster.openTasks(for: Resource.targetKind, change.key) }
        return cluster.movingTasks(for: Resource.targetKind, change.key)
    }

    static func mayChangePlans<Resource: GuardedResource>(_ change: Change<Resource>) -> Bool {
        // If the old version was about to change, its own event triggered no task, so this one must.
        guard case .updated(let old, let new) = change, !TargetTriggers.isAboutToChange(.updated(old: old, new: old))
        else { return true }
        let (before, after) = (old.document["status"]?.value, new.document["status"]?.value)
        // If the status is unchanged, something else was written, even if only the owner of a field.
        return before == after || read(before) != read(after) || identity(of: old) != identity(of: new)
    }

    /// The tasks in these phases that the policy may apply to, before or after its change.
    static func tasks(in phases: [TaskPhase], of change: Change<GuardPolicy>, in cluster: ClusterCache) -> [ObjectKey] {
        guard change.changesSpec else { return [] }
        let open = cluster.tasks(in: phases)
        let (old, new) = versions(of: change)
        // Identity mappings and NodePool grants apply regardless of what the policy matches.
        guard old?.value?.spec.identities ?? [] == new?.value?.spec.identities ?? [],
            old?.value?.spec.nodePools ?? [] == new?.value?.spec.nodePools ?? []
        else { return open }
        let versions = [old, new].compactMap(\.self)
        let policies = versions.compactMap(\.value).map { PolicySet.compile($0) }
        // A policy that cannot be read applies everywhere.
        guard policies.count == versions.count else { return open }
        let covered = Set(open.map(\.namespace)).filter { namespace in
            policies.contains { $0.covers(namespace: namespace, labels: cluster.labels(ofNamespace: namespace)) }
        }
        return open.filter { covered.contains($0.namespace) }
    }

    /// The tasks that may continue because this one finished or was deleted, which frees its fields and its slot in the
    /// agent's concurrency limit.
    static func tasks(after change: Change<AgentTask>, in cluster: ClusterCache) -> [ObjectKey] {
        switch change {
        case .added: return []
        // A task that finished in its first reconcile never owned fields or a concurrency slot.
        case .updated(let old, let new): guard old.phase != nil, !old.hasEnded, new.hasEnded else { return [] }
        case .deleted(let old): guard !old.hasEnded else { return [] }
        }
        let namespace = change.key.namespace
        guard let task = change.object.value else {
            // The task cannot be decoded, so its targets are unknown. Trigger every task that is being planned in the
            // namespace.
            return cluster.tasks(in: [.planning], namespace: namespace).filter { $0 != change.key }
        }
        let next = cluster.nextTask(of: cluster.agentKey(of: task))
        return (next.map { [$0] } ?? [])
            + task.spec.changes.flatMap { other in
                let target = ObjectKey(namespace: namespace, name: other.target.name)
                return cluster.tasksToPlan(for: other.target.kind, target).filter { $0 != change.key }
            }
    }

    private static func read(_ status: JSONValue?) -> JSONObject? {
        var fields = status?.objectValue
        fields?.removeAll { unreadFields.contains($0.key) }
        return fields
    }

    /// The metadata without the fields that every write changes. The generation represents the spec.
    private static func identity<Resource>(of object: CachedObject<Resource>) -> JSONObject? {
        var metadata = object.document["metadata"]?.value.objectValue
        metadata?.removeAll { $0.key == "resourceVersion" || $0.key == "managedFields" }
        return metadata
    }

    private static func versions(
        of change: Change<GuardPolicy>
    ) -> (old: CachedObject<GuardPolicy>?, new: CachedObject<GuardPolicy>?) {
        switch change {
        case .added(let new): (nil, new)
        case .updated(let old, let new): (old, new)
        case .deleted(let old): (old, nil)
        }
    }
}
