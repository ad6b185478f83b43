import Gate
import InterlockAPI
import InterlockClient
import JSON
import Planning

extension CheckJudge {
    /// A file replaces the cluster's object of the same name.
    func others(in namespace: String) -> NamespaceObjects {
        NamespaceObjects(
            (set.others[namespace] ?? []) + (set.others[""] ?? []) + (live?.others[namespace] ?? []),
            policies.workloadKinds)
    }

    /// A target of another kind, before and after the change; nil if neither the files nor the cluster have it.
    func workload(_ change: TaskChange, in namespace: String) -> FileTargets.Target? {
        let kind = change.target.kind
        let known = kind == .configMap ? live?.targets[change.target] : others(in: namespace).object(change.target)
        guard let before = known else { return nil }
        let after = change.content.map { before.applying([kind.contentField: .object($0)]) }
        return FileTargets.Target(stored: before, applied: change.operation == .delete ? nil : after)
    }

    /// Says which workload is needed to count the GPUs of a change; nil if it is known, or no policy limits its GPUs or cost.
    func missingWorkload(of change: TaskChange, _ states: FileTargets.Target, in namespace: String) -> String? {
        guard change.operation == .apply else { return nil }
        let direct = TargetChange(
            name: change.name, kind: change.target.kind, target: change.target.name, before: nil,
            after: states.applied?["spec"])
        let isWhole = change.spec?["selector"] != nil && change.spec?["template"] != nil
        let targets =
            (isWhole ? [] : [change.target]) + ActedTarget.all(of: direct, policies.workloadKinds).map(\.target)
        let missing = targets.first { target in
            policies.workloadKinds[target.kind]?.hasReplicas == true && others(in: namespace).object(target) == nil
                && policies.policies.contains { $0.limitsWorkloads(of: target.kind, in: namespace) }
        }
        let remedy =
            live == nil
            ? "add it to the files or use --kubeconfig" : "check its name and that you have permission to read it"
        return missing.map {
            "\(printable($0.kind.name)) \(namespace)/\(printable($0.name)) was not found, so its GPUs are unknown; \(remedy)"
        }
    }
}
