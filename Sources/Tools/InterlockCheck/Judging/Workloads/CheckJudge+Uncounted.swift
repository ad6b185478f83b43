import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Planning

/// Reports the objects that request GPUs and that no policy has judged, so that skipping them does not look like a pass.
extension CheckJudge {
    private static let uncountedRule: String = "check/uncounted"

    /// Call it after `judgeAll`.
    ///
    /// - Returns: a change for each object that cannot be counted, and a warning for each that could be if a policy
    ///   named its kind.
    mutating func judgeUncounted() -> (changes: [CheckedChange], remarks: [CheckFinding]) {
        let kinds = policies.workloadKinds
        let search = GPURequestSearch(prices: market.prices)
        let spelling = KindSpelling(kinds)
        let ofTasks = Set(WorkloadManifest.targetsOfTasks(in: set, kinds))
        let earlier = (base?.set.others ?? [:]).mapValues { NamespaceObjects($0, kinds) }
        var changes: [CheckedChange] = []
        var remarks: [CheckFinding] = []
        for (object, namespace) in set.candidates {
            let target = NamespaceObjects.target(of: object.value)
            let title = WorkloadManifest.title(of: object.value, in: namespace)
            guard kinds.mayRunPods(target.kind), !checkedWorkloads.contains(title), !ofTasks.contains(title),
                !unchangedObjects.contains(title),
                kinds[target.kind] != nil || !GPURequestSearch.onlyDescribesGPUs(target.kind),
                let field = search.field(in: object.value), spelling.corrections(of: target.kind).isEmpty,
                mayGrow(target, from: earlier[namespace]?.object(target), to: object.value)
            else { continue }
            let limiting = policyLimitingWorkloads(in: namespace)
            let request = "\(printable(target.kind.rawValue)) requests GPUs in \(printable(field))"
            var checked = CheckedChange(
                kind: target.kind.name, namespace: namespace, name: target.name, place: object.place, answer: .invalid)
            func finding(_ level: CheckFinding.Level, _ message: String) -> CheckFinding {
                CheckFinding(
                    level: level, rule: Self.uncountedRule, message: message, place: object.place(of: field),
                    subject: checked.title)
            }
            guard let remedy = remedy(for: target.kind) else {
                // A policy can leave out a kind on purpose, so this denies nothing.
                guard let limiting else { continue }
                let message =
                    "\(request), but no policy names this kind, so they are not checked; add {kinds: [\(printable(target.kind.rawValue))]} to spec.allow of a policy that \(limiting.name) limits"
                remarks.append(finding(.warning, message))
                continue
            }
            let isDenied = limiting?.enforcement == .enforce && !settings.allowsUnknown
            let limit = limiting.map { " toward the limits of policy \($0.name)" } ?? ""
            let result = finding(
                isDenied ? .denied : .warning, "\(request), but Interlock cannot count them\(limit); \(remedy)")
            checked.findings.append(result)
            conclude(&checked) { _ in object.place }
            checkedWorkloads.insert(title)
            changes.append(checked)
        }
        return (changes, remarks)
    }

    /// What to do about a kind that cannot be counted; nil if its definition describes its pods.
    private func remedy(for kind: TargetKind) -> String? {
        guard let definition = policies.workloadKinds[kind]?.definition else {
            return "define the kind in spec.workloadKinds of a GuardPolicy, and name it in spec.allow"
        }
        return definition.podSets.isEmpty ? "check the objects that it applies instead" : nil
    }

    /// False if the base has the object with the same content, or with more replicas.
    private func mayGrow(_ target: ChangeTarget, from before: JSONValue?, to after: JSONValue) -> Bool {
        guard let before else { return true }
        var change = TargetChange(target, before: before, after: after)
        if policies.workloadKinds[target.kind] == nil {
            // Some kinds keep their content outside of `spec`.
            change.before = before.merging(patch: ["metadata": .null])
            change.after = after.merging(patch: ["metadata": .null])
        }
        return policies.workloadKinds.mayGrow(by: [change])
    }

    /// A policy with a limit on GPUs or cost in a namespace, an enforced one if there is any. One that names only pools or
    /// other kinds without pods says nothing about workloads.
    private mutating func policyLimitingWorkloads(in namespace: String) -> CompiledPolicy? {
        let labels = labels(ofNamespace: namespace)
        let kinds = policies.workloadKinds
        let limiting = policies.policies.filter { policy in
            let named = policy.spec?.match.kinds ?? []
            return policy.covers(namespace: namespace, labels: labels)
                && (named.isEmpty ? [.job] : named).contains { kind in
                    kinds.mayRunPods(kind) && policy.limitsWorkloads(of: kind, in: namespace)
                }
        }
        return limiting.first { $0.enforcement == .enforce } ?? limiting.first
    }
}
