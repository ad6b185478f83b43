import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// Judges the workloads in the files as it would a task that makes the same change.
extension CheckJudge {
    /// Counts the workloads that exist before the change: those of the base, and those that the files only describe.
    mutating func countExistingWorkloads() {
        let judged = Set(WorkloadManifest.all(in: set, under: policies).map(\.title))
        for namespace in Set(set.others.keys).union((base?.set.others ?? [:]).keys).sorted() where !namespace.isEmpty {
            let described = (set.others[namespace] ?? []).filter {
                !judged.contains(WorkloadManifest.title(of: $0, in: namespace))
            }
            // An autoscaler that the change adds to a judged workload is part of the change, not of what exists.
            let files: [JSONValue] = (set.others[namespace] ?? []).filter { object in
                guard let scaled = policies.workloadKinds.scaling(by: object)?.target else { return true }
                return !judged.contains(WorkloadManifest.title(of: scaled, in: namespace))
            }
            let all = NamespaceObjects(
                [base?.set.others[namespace], files, set.others[""], live?.others[namespace]].flatMap { $0 ?? [] },
                policies.workloadKinds)
            for object in (base?.set.others[namespace] ?? []) + described {
                let change = TargetChange(unchanged: object)
                guard policies.workloadKinds.mayRunPods(change.kind) else { continue }
                count(all.described(change, policies.workloadKinds), in: namespace)
            }
        }
    }

    /// The titles of the workloads that can grow although their own manifests may equal the base.
    var workloadsWithChangedAutoscalers: Set<String> {
        Set(
            set.foreign.compactMap { object, namespace in
                guard !unchangedObjects.contains(WorkloadManifest.title(of: object.value, in: namespace)),
                    let target = policies.workloadKinds.scaling(by: object.value)?.target
                else { return nil }
                return WorkloadManifest.title(of: target, in: namespace)
            })
    }

    /// Those that add nothing come first, so that what a change frees is there for the rest of it.
    mutating func judgeWorkloads() -> [CheckedChange] {
        var manifests = WorkloadManifest.all(in: set, under: policies)
        if let base, set.isComplete {
            let kept = Set(manifests.map(\.title))
            manifests += WorkloadManifest.all(in: base.set, under: policies).filter { !kept.contains($0.title) }
                .map { WorkloadManifest(namespace: $0.namespace, target: $0.target, object: $0.object) }
        }
        var requests: [(manifest: WorkloadManifest, changes: [TargetChange])] = []
        let rescaled: Set<String> = workloadsWithChangedAutoscalers
        var sides: [String: NamespaceSides] = [:]
        for manifest in manifests {
            let labels = labels(ofNamespace: manifest.namespace)
            let isNamed = policies.policies.contains {
                $0.namedKinds.contains(manifest.target.kind)
                    && $0.covers(namespace: manifest.namespace, labels: labels)
            }
            guard isNamed else { continue }
            let side = sides[manifest.namespace] ?? NamespaceSides(manifest.namespace, of: self)
            sides[manifest.namespace] = side
            checkedWorkloads.formUnion(side.titles(of: manifest))
            let changes = side.changes(of: manifest, policies.workloadKinds)
            let isUnchanged: Bool =
                unchangedObjects.contains(WorkloadManifest.title(of: manifest.object.value, in: manifest.namespace))
                && !rescaled.contains(manifest.title)
            let isUnclear: Bool = changes.isEmpty || !manifest.duplicates.isEmpty
            if isUnclear && !isUnchanged
                || changes.contains(where: { $0.changesWorkload(policies.workloadKinds) })
            {
                requests.append((manifest, changes))
            } else {
                unchanged += 1
            }
        }
        let kinds = policies.workloadKinds
        let lowering = requests.filter { !kinds.mayGrow(by: $0.changes) }
        return (lowering + requests.filter { kinds.mayGrow(by: $0.changes) }).map { judge($0.manifest, $0.changes) }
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
            let request = planner(in: manifest.namespace).request(
                for: .manifest(uid: manifest.title), by: requester, changes: changes)
            checked.request = request
            judge(request, &checked)
            if checked.verdict.rules.allSatisfy({ $0.decision < .deny }) {
                var result = changes[0]
                result.before = result.after
                result.mostReplicas =
                    result.mostReplicas
                    ?? changes.dropFirst().first?.after?["replicas"]?.integerValue.map { Int(clamping: $0) }
                count(result, in: manifest.namespace)
            }
        }
        for other in manifest.duplicates {
            checked.findings.append(
                CheckFinding(
                    level: .invalid, rule: "manifest/duplicate",
                    message: "\(checked.title) is defined twice, first at \(manifest.object.place.description)",
                    place: other,
                    subject: checked.title))
        }
        conclude(&checked) { _ in manifest.object.place(of: "spec") }
        return checked
    }

    /// Replaces what counts for a workload.
    private mutating func count(_ workload: TargetChange, in namespace: String) {
        let labels = labels(ofNamespace: namespace)
        // Files have objects of any kind. As in a cluster, only the kinds that a policy names are estimated.
        let naming = policies.countedKinds[workload.kind] ?? []
        guard naming.contains(where: { $0.covers(namespace: namespace, labels: labels) }) else { return }
        let record = WorkloadRecord(workload, selectedBy: policies.selectedLabels, policies.workloadKinds)
        updateCommitments { commitments in
            commitments.namespaceLabels[namespace] = labels
            commitments.replace(workload, in: namespace, by: record)
        }
    }
}
