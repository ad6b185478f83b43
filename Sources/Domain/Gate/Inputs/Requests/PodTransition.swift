import InterlockAPI
import JSON
import KubeCore

/// What another change is about to do to pods, above all to stop ready ones, although a list may not show it yet.
package struct PodTransition: Sendable, Hashable {
    /// Of the pod, or else of the workload.
    let kind: String
    let name: String
    /// For a pod, whose name a StatefulSet uses again.
    var uid: String?
    /// For a workload: the fewest ready pods that it keeps.
    var remaining: Int = 0
    /// A workload and its autoscaler are two objects, so the API server does not put their writes in order. Each needs to know the other's.
    var range: ClosedRange<Int>?
    var spec: JSONValue?
    /// Of the workload before it has that spec.
    var generation: Int64?
    /// Set if the change starts or widens one, which the cache may not show yet.
    var rollout: RolloutProgress?
    /// Those that their owner or an autoscaler can replace while they are still terminating.
    var restored: Int = 0
    /// The template that a reloader is about to replace, whatever other writes do to the rest of the spec.
    var restartedTemplate: JSONValue?
    /// Set if the change may yet be refused for this loss. It then counts only where it makes a verdict stricter.
    var isTentative: Bool = false
    /// Set for a new Job, which stops nothing itself, but which no other run of its CronJob may overlap.
    var run: Run?

    struct Run: Sendable, Hashable {
        let cronJobUID: String
        /// The UIDs of the Jobs that existed before. A task chooses the name of its Job later, so only these can tell it apart.
        let earlierJobs: Set<String>
        /// Of the ConfigMap or the Secret for which a reloader starts it.
        var content: JSONValue?
    }

    var tentative: PodTransition {
        PodTransition(kind: kind, name: name, uid: uid, remaining: remaining, isTentative: true)
    }

    /// Only the pods that the change can start, which never make another change look harmless. Nil if there are none.
    var onlyForLimits: PodTransition? {
        guard rollout != nil || restored > 0 else { return nil }
        return PodTransition(
            kind: kind, name: name, uid: uid, remaining: .max, generation: generation, rollout: rollout,
            restored: restored)
    }

    func isAbout(_ change: TargetChange) -> Bool { kind == change.kind.name && name == change.target }

    /// Whether a later change gives the workload its replicas back, or deletes the run.
    package func isUndone(by change: TargetChange) -> Bool {
        if let run {
            return change.kind == .job && change.operation == .delete
                && change.targetUID.map(run.earlierJobs.contains) == false
        }
        guard isAbout(change), restartedTemplate == nil else { return false }
        if change.through != nil {
            return range != nil && change.state.minReplicasAfter ?? 0 >= change.state.replicas ?? .max
        }
        return range == nil
            && change.after?["replicas"]?.integerValue ?? 0 > change.before?["replicas"]?.integerValue ?? 0
    }

    /// The same pods, of which those that stop are no longer ready.
    ///
    /// - Parameter spared: the UID of a pod that is taken to stay where that is open, because its deletion is the worse case then.
    func applied(to pods: [PodView], sparing spared: String?) -> [PodView] {
        func rank(_ pod: PodView) -> Int { kind == "StatefulSet" ? pod.ordinal : pod.uid == spared ? 0 : 1 }
        let own: [PodView] = pods.filter {
            $0.isServing && (uid == nil ? $0.workload ?? ("", "") == (kind, name) : $0.uid == uid)
        }
        var stopped = Set(own.sorted { rank($0) < rank($1) }.dropFirst(min(remaining, own.count)).map(\.name))
        // The list can have only some pods of the workload, so their number does not tell which ordinals go.
        if kind == "StatefulSet", let replicas = spec?["replicas"].podCount {
            let first: Int = spec?[path: "ordinals", "start"].podCount ?? 0
            stopped.formUnion(own.filter { $0.ordinal >= first + replicas }.map(\.name))
        }
        return pods.map {
            stopped.contains($0.name) ? PodView($0.object.merging(patch: ["status": ["conditions": []]])) : $0
        }
    }
}

extension [PodView] {
    /// The same pods once each of these HorizontalPodAutoscalers is at its minimum.
    func atMinimum(of autoscalers: [JSONValue]) -> [PodView] {
        autoscalers.reduce(self) { pods, autoscaler in
            let target: [String: String] = autoscaler[path: "spec", "scaleTargetRef"].texts
            let least: Int = autoscaler[path: "spec", "minReplicas"].podCount ?? 1
            return PodTransition(kind: target["kind"] ?? "", name: target["name"] ?? "", remaining: least)
                .applied(to: pods, sparing: nil)
        }
    }
}

extension [PodTransition] {
    /// The spec that another write gives the target of a change, if that write is not stored yet.
    func pendingSpec(of change: TargetChange) -> JSONValue? {
        last { $0.isAbout(change) && $0.spec != nil && $0.generation == change.state.generation }?.spec
    }
}
