import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning

extension ClusterCache {
    /// Runs every cache until the service group shuts down or the task is cancelled.
    func run() async {
        await withDiscardingTaskGroup { group in
            for cache in registered { group.addTask { await cache.run() } }
        }
    }

    /// Tasks that have not ended and change this object.
    func openTasks(for kind: TargetKind, _ key: ObjectKey) -> [ObjectKey] {
        let value = TaskIndex.targetValue(key.namespace, kind: kind, name: key.name)
        return tasks.store.objects(index: TaskIndex.target, value: value).map(\.key)
    }

    /// Like `openTasks`, without the tasks that are pending approval.
    func movingTasks(for kind: TargetKind, _ key: ObjectKey) -> [ObjectKey] {
        let value = TaskIndex.targetValue(key.namespace, kind: kind, name: key.name)
        return tasks.store.objects(index: TaskIndex.movingTarget, value: value).map(\.key)
    }

    /// Tasks in planning that change this object.
    func tasksToPlan(for kind: TargetKind, _ key: ObjectKey) -> [ObjectKey] {
        let value = TaskIndex.targetValue(key.namespace, kind: kind, name: key.name)
        return tasks.store.objects(index: TaskIndex.plannedTarget, value: value).map(\.key)
    }

    /// Whether another task that has not ended owns fields under this name in the namespace of `task`.
    func isActive(manager name: String, besides task: ObjectKey) -> Bool {
        let value = TaskIndex.managerValue(task.namespace, name)
        return tasks.store.objects(index: TaskIndex.manager, value: value).contains { $0.key != task }
    }

    /// Admitted tasks that have not ended and change this object.
    func applyingTasks(for kind: TargetKind, _ key: ObjectKey) -> [CachedObject<AgentTask>] {
        let value = TaskIndex.targetValue(key.namespace, kind: kind, name: key.name)
        return tasks.store.objects(index: TaskIndex.runningTarget, value: value)
    }

    func tasks(in phases: [TaskPhase]) -> [ObjectKey] {
        phases.flatMap { tasks.store.objects(index: TaskIndex.phase, value: $0.rawValue).map(\.key) }
    }

    /// The tasks of one namespace in these phases.
    func tasks(in phases: Set<TaskPhase>, namespace: String) -> [ObjectKey] {
        tasks.store.objects(in: namespace).filter { $0.phase.map(phases.contains) ?? false }.map(\.key)
    }

    /// Objects whose spec is not admitted.
    func awaitingAdmission<Resource>(_ informer: Informer<Resource>) -> [ObjectKey] {
        informer.store.objects(index: AwaitingAdmissionIndex.name, value: AwaitingAdmissionIndex.value).map(\.key)
    }

    /// Objects whose status may change with this policy: those that wait for admission, those that the policy covers,
    /// and those with a condition that a policy causes. Reads all objects, and decodes none.
    func affected<Resource: GuardedResource>(
        _ informer: Informer<Resource>, by change: Change<GuardPolicy>
    ) -> [ObjectKey] {
        var policy: CompiledPolicy?
        if case .deleted = change {} else { policy = compiledPolicy(change.key.name) }
        let covered = informer.store.objects.filter { object in
            [ConditionType.outOfBounds, ConditionType.circuitBreakerOpen].contains(where: object.hasCondition)
                || policy.map { covers(object, $0) } == true
        }
        return Array(Set(awaitingAdmission(informer) + covered.map(\.key)))
    }

    /// Whether a policy covers an object, for any requester. One that cannot be read counts as covered.
    func covers<Resource: GuardedResource>(_ object: CachedObject<Resource>, _ policy: CompiledPolicy) -> Bool {
        do throws(DecodingFailure) {
            let namespace = object.key.namespace
            return policy.covers(
                Resource.targetKind, labels: try object.metadata().labels, namespace: namespace,
                namespaceLabels: labels(ofNamespace: namespace))
        } catch {
            return true
        }
    }
}

extension Store {
    var keys: [ObjectKey] { objects.map(\.key) }
}

extension ClusterCache {
    func planner(in namespace: String) -> Planner {
        Planner(namespace: namespace, labels: labels(ofNamespace: namespace))
    }
}
