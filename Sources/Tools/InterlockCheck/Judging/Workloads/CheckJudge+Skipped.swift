import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// Says why each object was not judged. If the reason is a mistake in the input, the check fails.
extension CheckJudge {
    /// Call it after `judgeAll` and `judgeUncounted`.
    func findingsOfSkipped() -> [CheckFinding] {
        let spelling = KindSpelling(policies.workloadKinds)
        let named: [String: WorkloadManifest] = Dictionary(
            WorkloadManifest.all(in: set, under: policies).map {
                (WorkloadManifest.title(of: $0.object.value, in: $0.namespace), $0)
            }, uniquingKeysWith: { first, _ in first })
        let ofTasks: Set<String> = Set(WorkloadManifest.targetsOfTasks(in: set, policies.workloadKinds))
        let rescaled: Set<String> = workloadsWithChangedAutoscalers
        var (findings, skipped) = (misspelledKindsOfPolicies(spelling), set.skipped)
        for (object, namespace) in set.foreign {
            let kind: TargetKind = NamespaceObjects.target(of: object.value).kind
            let title: String = WorkloadManifest.title(of: object.value, in: namespace)
            let isUnchanged: Bool = unchangedObjects.contains(title)
            if let mistake = mistake(in: object, of: kind, spelling) {
                if isUnchanged { skipped.add(object, because: .unchanged) } else { findings.append(mistake) }
            } else if checkedWorkloads.contains(title) {
                findings += assumedNamespace(of: object, kind, isSkipped: false)
            } else if ofTasks.contains(title) {
                skipped.add(object, because: .targetOfTask)
            } else if let workload = named[title] {
                let errors = assumedNamespace(of: object, workload.target.kind, isSkipped: true)
                if errors.isEmpty {
                    skipped.add(object, because: .namespaceNotCovered(namespace))
                } else if isUnchanged, !rescaled.contains(workload.title) {
                    skipped.add(object, because: .unchanged)
                } else {
                    findings += errors
                }
            } else {
                if GPURequestSearch(prices: market.prices).field(in: object.value) != nil, spelling.isWorkload(kind) {
                    findings += assumedNamespace(of: object, kind, isSkipped: false)
                }
                skipped.add(object, because: reason(forSkipping: object, of: kind, in: namespace, spelling))
            }
        }
        for subject in set.subjects where base?.has(subject) != true {
            // A task is matched by the kinds of its targets.
            let kind: TargetKind? = subject.kind == AgentTask.kind.kind ? nil : TargetKind(rawValue: subject.kind)
            findings += assumedNamespace(of: subject.object, kind, isSkipped: false)
        }
        return findings + skipped.notes
    }

    private func reason(
        forSkipping object: ManifestObject, of kind: TargetKind, in namespace: String, _ spelling: KindSpelling
    ) -> SkippedObjects.Reason {
        guard spelling.isWorkload(kind) else { return .notGoverned }
        let workload: TargetKind = policies.workloadKinds.scaling(by: object.value)?.target.kind ?? kind
        return policies.policies.contains { $0.namedKinds.contains(workload) }
            ? .namespaceNotCovered(namespace) : .kindNotNamed
    }

    /// A missing name or a misspelled kind, in the object or in the policy that is meant for it.
    private func mistake(in object: ManifestObject, of kind: TargetKind, _ spelling: KindSpelling) -> CheckFinding? {
        let corrections: [TargetKind] = spelling.corrections(of: kind)
        if !corrections.isEmpty {
            let isGroupWrong: Bool = corrections.contains { $0.name == kind.name }
            return object.fault(
                "manifest/identity",
                "\(object.apiVersion) \(object.kind) is not a known kind, so no policy can match it; did you mean \(Self.listed(corrections))?",
                at: object.place(of: isGroupWrong ? "apiVersion" : "kind"))
        }
        let isNamed: Bool = policies.policies.contains { $0.namedKinds.contains(kind) }
        if object.name.isEmpty, spelling.isWorkload(kind) || isNamed { return object.missingName }
        for policy in policies.policies where !policy.namedKinds.contains(kind) {
            guard
                let written = policy.namedKinds.first(where: {
                    spelling.corrections(of: $0).contains(kind) || KindSpelling.areVariants($0, kind)
                })
            else { continue }
            return object.fault(
                "\(policy.name)/kinds",
                "policy \(policy.name) does not match \(kind.rawValue) \(object.name), because it names \(written.rawValue); correct the misspelled kind",
                at: object.place(of: "kind"))
        }
        return nil
    }

    private func misspelledKindsOfPolicies(_ spelling: KindSpelling) -> [CheckFinding] {
        policies.policies.flatMap { policy in
            policy.namedKinds.compactMap { kind -> CheckFinding? in
                let corrections: [TargetKind] = spelling.corrections(of: kind)
                guard !corrections.isEmpty else { return nil }
                return CheckFinding(
                    level: .warning, rule: "\(policy.name)/kinds",
                    message: "\(kind.rawValue) is not a known kind; did you mean \(Self.listed(corrections))?",
                    place: SourcePlace(source: ""), subject: "GuardPolicy \(policy.name)")
            }
        }
    }

    /// Names the policies that an object escapes only because its namespace is a guess.
    ///
    /// - Parameter kind: nil for any kind.
    private func assumedNamespace(of object: ManifestObject, _ kind: TargetKind?, isSkipped: Bool)
        -> [CheckFinding]
    {
        guard settings.isNamespaceAssumed, object.namespace == nil else { return [] }
        let namespace: String = settings.namespace
        // Labels from the command line are no guess.
        let labels: [String: String]? =
            settings.namespaceLabels == nil ? set.namespaces[namespace] ?? live?.snapshot.namespaces[namespace] : nil
        let escaped: [String] = policies.policies.filter { policy in
            let isNamed: Bool = kind.map(policy.namedKinds.contains) ?? true
            return (isNamed || !isSkipped && policy.spec?.match.kinds.isEmpty == true)
                && !policy.covers(namespace: namespace, labels: labels)
        }.map(\.name)
        guard !escaped.isEmpty else { return [] }
        let names: String = escaped.prefix(3).joined(separator: ", ") + (escaped.count > 3 ? ", …" : "")
        let outside: String = escaped.count == 1 ? "policy \(names) does" : "policies \(names) do"
        let result: String = isSkipped ? "was not checked" : "may escape a policy"
        return [
            CheckFinding(
                level: isSkipped ? .invalid : .warning, rule: "manifest/namespace",
                message: """
                    \(object.kind) \(object.name) \(result): it has no namespace, and \(outside) not cover the assumed \
                    namespace \(namespace); specify its namespace with -n
                    """, place: object.place)
        ]
    }

    private static func listed(_ kinds: [TargetKind]) -> String { kinds.map(\.rawValue).joined(separator: " or ") }
}
