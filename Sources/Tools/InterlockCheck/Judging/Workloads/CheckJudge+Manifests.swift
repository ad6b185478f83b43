import Controllers
import Gate
import InterlockAPI
import JSON
import KubeCore

/// Judges the workloads in the files as it would a task that makes the same change.
extension CheckJudge {
    /// Counts the workloads that exist before the change: those of the base, and those that the files only describe.
    mutating func countExistingWorkloads() {
        let judged = Set(WorkloadManifest.all(in: set, under: policies).map(\.title))
        for namespace in Set(set.others.keys).union((base?.set.others ?? [:]).keys).sorted() where !namespace.isEmpty {
            let described = (set.others[namespace] ?? []).filter {
                !judged.contains(WorkloadManifest.title(of: $0, in: namespace))
            }
            let all = NamespaceObjects((base?.set.others[namespace] ?? []) + others(in: namespace).objects)
            for object in (base?.set.others[namespace] ?? []) + described {
                let change = TargetChange(unchanged: object)
                guard policies.workloadKinds.mayRunPods(change.kind) else { continue }
                count(all.described(change, policies.workloadKinds), in: namespace)
            }
        }
    }

    /// Those that add nothing come first, so that what a change frees is there for the rest of it.
    mutating func judgeWorkloads() -> [CheckedChange] {
        var manifests = WorkloadManifest.all(in: set, under: policies)
        if let base, set.isComplete {
            let kept = Set(manifests.map(\.title))
            manifests += WorkloadManifest.all(in: base.set, under: policies).filter { !kept.contains($0.title) }
        }
        var requests: [(manifest: WorkloadManifest, changes: [TargetChange])] = []
        for manifest in manifests {
            let changes = changes(of: manifest)
            let labels = labels(ofNamespace: manifest.namespace)
            let isNamed = policies.policies.contains {
                $0.spec?.match.kinds.contains(manifest.target.kind) == true
                    && $0.covers(namespace: manifest.namespace, labels: labels)
            }
            guard isNamed else { continue }
            checkedWorkloads.insert(manifest.title)
            for scaler in others(in: manifest.namespace).autoscalers(
                of: TargetChange(manifest, before: nil, after: nil))
            {
                checkedWorkloads.insert(WorkloadManifest.title(of: scaler, in: manifest.namespace))
            }
            if changes.isEmpty || changes.contains(where: \.changesWorkload) {
                requests.append((manifest, changes))
            } else {
                unchanged += 1
            }
        }
        let kinds = policies.workloadKinds
        let lowering = requests.filter { !kinds.mayGrow(by: $0.changes) }
        return (lowering + requests.filter { kinds.mayGrow(by: $0.changes) }).map { judge($0.manifest, $0.changes) }
    }

    /// The direct change first, and then those by autoscalers. Empty if the workload of an autoscaler is unknown.
    private func changes(of manifest: WorkloadManifest) -> [TargetChange] {
        let (namespace, kinds) = (manifest.namespace, policies.workloadKinds)
        let cluster = live?.others[namespace] ?? []
        // With a base, the files are the whole truth about what they have or had.
        let earlier = NamespaceObjects(base.map { $0.set.others[namespace] ?? [] } ?? cluster)
        let files = NamespaceObjects(set.others[namespace] ?? [])
        let elsewhere = NamespaceObjects(cluster).object(manifest.target)
        let before = earlier.object(manifest.target) ?? (files.object(manifest.target) == nil ? elsewhere : nil)
        let isDeleted = base != nil && earlier.object(manifest.target) != nil && files.object(manifest.target) == nil
        // An apply keeps the fields that the API server has filled in.
        let written = files.object(manifest.target).map { base == nil ? (before ?? [:]).applying($0) : $0 }
        guard before != nil || written != nil else { return [] }
        var direct = others(in: namespace)
            .described(TargetChange(manifest, before: before, after: isDeleted ? nil : written ?? before), kinds)
        let scalers = (earlier.autoscalers(of: direct) + files.autoscalers(of: direct)).map(
            NamespaceObjects.target(of:))
        guard !scalers.isEmpty, !isDeleted else { return [isDeleted ? earlier.scaled(direct, kinds) : direct] }
        let old = earlier.scaled(direct, kinds)
        let new = (base == nil ? others(in: namespace) : files).scaled(direct, kinds)
        direct = old.mostReplicas == new.mostReplicas ? old : NamespaceObjects().scaled(direct, kinds)
        direct.state.minReplicasBefore = old.state.minReplicasBefore
        direct.state.minReplicasAfter = new.state.minReplicasAfter
        guard old.mostReplicas != new.mostReplicas, let scaler = scalers.last else { return [direct] }
        return [direct, direct.scaling(from: old.mostReplicas, to: new.mostReplicas, through: scaler)]
    }

    private mutating func judge(_ manifest: WorkloadManifest, _ changes: [TargetChange]) -> CheckedChange {
        var checked = CheckedChange(
            kind: manifest.target.kind.name, namespace: manifest.namespace, name: manifest.target.name,
            place: manifest.object.place, answer: .invalid)
        if changes.isEmpty {
            let message =
                "\(checked.title) was not found, so the GPUs of its autoscaler are unknown; add it to the files or use --kubeconfig"
            unknown("check/target", message, at: manifest.object.place, &checked)
        } else {
            var request = ChangeRequest(
                uid: manifest.title, namespace: manifest.namespace,
                namespaceLabels: labels(ofNamespace: manifest.namespace),
                requester: settings.requester, changes: changes)
            request.isManifest = true
            checked.request = request
            judge(request, &checked)
            if checked.verdict.rules.allSatisfy({ $0.decision < .deny }), !policies.workloadKinds.mayGrow(by: changes) {
                var result = changes[0]
                result.before = result.after
                result.mostReplicas =
                    result.mostReplicas
                    ?? changes.dropFirst().first?.after?["replicas"]?.integerValue.map { Int(clamping: $0) }
                count(result, in: manifest.namespace)
            }
        }
        conclude(&checked) { _ in manifest.object.place(of: "spec") }
        return checked
    }

    /// Replaces what counts for a workload.
    private mutating func count(_ workload: TargetChange, in namespace: String) {
        let labels = labels(ofNamespace: namespace)
        let group = ExistingWorkloads(
            workload, in: namespace, selectedBy: policies.selectedLabels, policies.workloadKinds)
        updateCommitments { commitments in
            commitments.namespaceLabels[namespace] = labels
            commitments.replace(workload, in: namespace, by: group)
        }
    }
}

extension TargetChange {
    /// A new Job is judged as one that a task runs, with the bounds on Jobs.
    fileprivate init(_ manifest: WorkloadManifest, before: JSONValue?, after: JSONValue?) {
        self.init(unchanged: after ?? before ?? [:])
        (name, kind, target) = ("spec", manifest.target.kind, manifest.target.name)
        (self.before, self.after) = (before.map { $0["spec"] ?? [:] }, after.map { $0["spec"] ?? [:] })
        targetUID = before.map { _ in "given" }
        operation = after == nil ? .delete : kind == .job && before == nil ? .run : .apply
    }

    fileprivate var changesWorkload: Bool { before != after || state.minReplicasBefore != state.minReplicasAfter }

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
