import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// The objects of other kinds in one namespace, before and after the change that a check is about.
struct NamespaceSides {
    private let base: NamespaceObjects?
    private let cluster: NamespaceObjects
    private let files: NamespaceObjects
    /// The files, and what only the cluster has.
    private let known: NamespaceObjects

    init(_ namespace: String, of judge: CheckJudge) {
        let kinds = judge.policies.workloadKinds
        base = judge.base.map { NamespaceObjects($0.set.others[namespace] ?? [], kinds) }
        cluster = NamespaceObjects(judge.live?.others[namespace] ?? [], kinds)
        files = NamespaceObjects(judge.set.others[namespace] ?? [], kinds)
        known = judge.others(in: namespace)
    }

    /// The titles of the workload and its autoscalers.
    func titles(of manifest: WorkloadManifest) -> [String] {
        let scalers = files.autoscalers(of: TargetChange(manifest.target, before: nil, after: nil))
        return [manifest.title] + scalers.map { WorkloadManifest.title(of: $0, in: manifest.namespace) }
    }

    /// The direct change first, and then the one by its autoscaler.
    ///
    /// - Returns: nothing if the files have only an autoscaler, and its workload is unknown.
    func changes(of manifest: WorkloadManifest, _ kinds: WorkloadKinds) -> [TargetChange] {
        let (earlier, file) = (base ?? cluster, files.object(manifest.target))
        let before = earlier.object(manifest.target) ?? (file == nil ? cluster.object(manifest.target) : nil)
        guard before != nil || file != nil else { return [] }
        if file == nil, base?.object(manifest.target) != nil {
            return [
                earlier.scaled(known.described(TargetChange(manifest.target, before: before, after: nil), kinds), kinds)
            ]
        }
        // An apply keeps the fields that the API server has filled in.
        let after = base == nil ? (before ?? [:]).applying(file ?? [:]) : file ?? before
        var direct = known.described(TargetChange(manifest.target, before: before, after: after), kinds)
        let scalers = earlier.autoscalers(of: direct) + files.autoscalers(of: direct)
        guard let scaler = scalers.last.map(NamespaceObjects.target(of:)) else { return [direct] }
        var old = earlier.scaled(direct, kinds)
        let new = (base == nil ? known : files).scaled(direct, kinds)
        // Two unknown maximums are not equal, so an edit of such an autoscaler counts from the workload's own replicas.
        let isOpen = files.autoscalers(of: direct).contains { object in
            let target = NamespaceObjects.target(of: object)
            let edit = TargetChange(target, before: earlier.object(target), after: object)
            return ActedTarget.all(of: edit, kinds).contains(where: \.mayGrowWithoutLimit)
        }
        if isOpen { old.mostReplicas = nil }
        let keepsMaximum = old.mostReplicas == new.mostReplicas || before == nil
        direct.mostReplicas = keepsMaximum ? new.mostReplicas : nil
        direct.state.minReplicasBefore = old.state.minReplicasBefore
        direct.state.minReplicasAfter = new.state.minReplicasAfter
        return [direct]
            + (keepsMaximum ? [] : [direct.scaling(from: old.mostReplicas, to: new.mostReplicas, through: scaler)])
    }
}

extension TargetChange {
    /// A new Job is judged as one that a task runs, with the bounds on Jobs.
    init(_ object: ChangeTarget, before: JSONValue?, after: JSONValue?) {
        self.init(unchanged: after ?? before ?? [:])
        (name, kind, target) = ("spec", object.kind, object.name)
        (self.before, self.after) = (before.map { $0["spec"] ?? [:] }, after.map { $0["spec"] ?? [:] })
        state.annotationsBefore = before.map { WorkloadState(of: $0).annotations }
        if let before, after != nil {
            state.relabeling = WorkloadState.Relabeling(from: TargetChange(unchanged: before).labels, to: labels)
        }
        targetUID = before.map { _ in "given" }
        operation = after == nil ? .delete : kind == .job && before == nil ? .run : .apply
    }

    func changesWorkload(_ kinds: WorkloadKinds) -> Bool {
        guard before == after, state.minReplicasBefore == state.minReplicasAfter else { return true }
        let shapes = kinds.shapes(of: self)
        return shapes.before != shapes.after
    }

    /// The change of this workload that an autoscaler's new maximum stands for.
    fileprivate func scaling(from old: Int?, to new: Int?, through scaler: ChangeTarget) -> TargetChange {
        var scaling = self
        (scaling.name, scaling.through) = ("spec/\(kind.name)/\(target)", "\(scaler.kind.name) \(scaler.name)")
        (scaling.before, scaling.after) = (after, after)
        scaling.before?["replicas"] = old?.json ?? before?["replicas"] ?? 0
        scaling.after?["replicas"] = new?.json ?? after?["replicas"] ?? 1
        scaling.state.minReplicasAfter = state.minReplicasAfter ?? 0
        return scaling
    }
}
