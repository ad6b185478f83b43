import InterlockAPI
import JSON
import KubeCore

/// What the definitions say about single objects.
extension WorkloadKinds {
    /// Kueue resumes a suspended workload with this label when it has quota.
    fileprivate static let queueLabel: String = "kueue.x-k8s.io/queue-name"

    /// The pods of a change's target before the change, and after it. Nil if there is no object, or its kind runs no pods.
    package func shapes(of change: TargetChange, withAllRequests: Bool = false) -> (
        before: WorkloadShape?, after: WorkloadShape?
    ) {
        guard mayRunPods(change.kind) else { return (nil, nil) }
        var old = change.withEarlierMetadata
        old.state.containerDefaults = change.state.containerDefaults.ofRunningPods
        let before = change.before.map { shape(of: old, spec: $0, mayHaveFinished: true, withAllRequests) }
        // The owner of a deleted pod replaces it with a larger one.
        if change.operation == .delete, change.state.containerDefaults.isNew, let spec = change.before {
            let pod: JSONValue = ContainerDefaults.withoutDefaults(PodView(change.object(with: spec)))
            return (before, shape(of: change, spec: pod, mayHaveFinished: true, withAllRequests))
        }
        guard change.operation != .delete, let spec = change.after else { return (before, nil) }
        // Some operators run a finished workload again when its spec changes.
        let isRewritten = spec != change.before || old.state.annotations != change.state.annotations
        guard isRewritten || change.state.relabeling != nil else { return (before, before) }
        return (before, shape(of: change, spec: spec, mayHaveFinished: !isRewritten, withAllRequests))
    }

    /// The objects that the pods of a change's target depend on.
    package func references(of change: TargetChange) -> [ChangeTarget] {
        guard mayRunPods(change.kind), let kind = self[change.kind], kind.references != nil else { return [] }
        return [change.before, change.after].compactMap(\.self).flatMap { spec -> [ChangeTarget] in
            var evaluation = WorkloadEvaluation(kind, of: change.object(with: spec))
            // `shapes` reports the same failure.
            do { return try evaluation.references() } catch { return [] }
        }.withoutRepetition
    }

    /// The claims that the pods of a change's target name, before or after it.
    package func claims(of change: TargetChange) -> Set<DeviceClaim> {
        let (before, after) = shapes(of: change)
        return Set([before, after].flatMap { $0?.podSets ?? [] }.flatMap(\.devices.claims))
    }

    package enum Readiness: Sendable, Hashable {
        case ready
        case notReady(String)
    }

    /// Nil if the definition does not say when an object is ready.
    package func readiness(of object: JSONValue, _ kind: TargetKind) -> Readiness? {
        guard !kind.isOwn, kind != .configMap, let definition = self[kind], !definition.notReady.isEmpty else {
            return nil
        }
        var evaluation = WorkloadEvaluation(definition, of: object)
        do {
            return try evaluation.isSuspended()
                ? .ready : try evaluation.whyNotReady().map(Readiness.notReady) ?? .ready
        } catch {
            return .notReady(error.message)
        }
    }

    private func shape(of change: TargetChange, spec: JSONValue, mayHaveFinished: Bool, _ withAllRequests: Bool)
        -> WorkloadShape
    {
        if let problem = problem(with: change.kind) { return WorkloadShape(unknown: problem) }
        guard let kind = self[change.kind] else { return WorkloadShape() }
        let found = change.state.references.filter { !$0.value.isNull }.sorted { $0.key < $1.key }
        var evaluation = WorkloadEvaluation(
            kind, of: change.object(with: spec), references: JSONObject(found.map { ($0.key, $0.value) }))
        do throws(WorkloadEvaluation.Failure) {
            if mayHaveFinished, try evaluation.isFinished() { return WorkloadShape() }
            // A task that runs a suspended Job waits until somebody resumes it.
            let queue = change.ownLabels[Self.queueLabel]
            let isSuspended = try evaluation.isSuspended()
            if isSuspended, queue == nil, change.operation != .run { return WorkloadShape() }
            for reference in try evaluation.references() where change.state.references[reference.referenceKey] == .null
            {
                return WorkloadShape(
                    unknown:
                        "\(reference.kind.name) \(reference.name.shown) cannot be read; grant Interlock permission to get it"
                )
            }
            var shape = try evaluation.whyUnknown().map(WorkloadShape.init(unknown:)) ?? WorkloadShape()
            shape.queue = queue
            shape.isWaiting = isSuspended && queue != nil
            guard shape.unknown == nil else { return shape }
            shape.podSets = try evaluation.podSets(
                withAllRequests: withAllRequests, defaults: change.state.containerDefaults
            ).map {
                $0.with(claims: change.claims)
            }
            for index in shape.podSets.indices
            where !change.state.flavors.isEmpty && !shape.podSets[index].devices.isEmpty {
                shape.podSets[index].placement.selection.add(flavors: change.state.flavors)
            }
            shape.replicas = try evaluation.replicas().map(ReplicaRange.init(exactly:))
            shape.deadline = try evaluation.deadline()
            if let schedule = try evaluation.schedule() {
                shape.schedule(
                    at: schedule.cron, overlaps: schedule.overlaps,
                    replaces: change.kind == .cronJob && spec["concurrencyPolicy"] == "Replace")
            }
            return shape
        } catch {
            return WorkloadShape(unknown: error.message)
        }
    }
}

extension ChangeTarget {
    /// Its key in `references`.
    package var referenceKey: String { "\(kind.name)/\(name)" }
}

extension TargetChange {
    /// The same with the labels and annotations that the target had before the change.
    var withEarlierMetadata: TargetChange {
        var old = self
        old.state.annotations = state.annotationsBefore ?? state.annotations
        old.labels = state.relabeling?.before ?? labels
        old.state.relabeling = nil
        return old
    }

    /// The LocalQueue through which its pods pass after the change. Kueue labels the Jobs of a CronJob for a queue named `default`.
    package var queue: String? {
        let ofJobs: JSONValue? = after?[path: "jobTemplate", "metadata", "labels", WorkloadKinds.queueLabel]
        return kind == .cronJob ? ofJobs?.stringValue ?? "default" : ownLabels[WorkloadKinds.queueLabel]
    }

    /// Without the labels that the change removes, which `labels` keeps for policies to match.
    fileprivate var ownLabels: [String: String] { state.relabeling?.after ?? labels }

    /// The target as the expressions of a definition read it.
    func object(with spec: JSONValue) -> JSONValue {
        let metadata: JSONValue = [
            "name": .string(target), "labels": ownLabels.json, "annotations": state.annotations.json,
        ]
        return ["metadata": metadata, "spec": spec, "status": state.status ?? [:]]
    }
}
