import InterlockAPI
import KubeCore

extension PolicySet {
    /// The kinds whose definitions estimate what existing objects can still add, each with the policies that name it.
    ///
    /// A policy that names no kinds limits those that the others name.
    package var countedKinds: [TargetKind: [CompiledPolicy]] {
        let limiting = policies.filter { !$0.limits.totals.isEmpty }
        var counted: [TargetKind: [CompiledPolicy]] = [:]
        for policy in limiting.contains(where: \.content.match.kinds.isEmpty) ? policies : limiting {
            for kind in policy.namedKinds
            where workloadKinds.mayRunPods(kind) && workloadKinds[kind]?.listedVersion != nil {
                counted[kind, default: []].append(policy)
            }
        }
        // The range of an autoscaler is part of the size of its workload.
        let scaling = counted.filter { workloadKinds[$0.key]?.hasReplicas == true }.flatMap(\.value)
        for kind in workloadKinds.autoscalerKinds where !scaling.isEmpty { counted[kind] = scaling }
        return counted
    }

    /// The labels by which policies select objects.
    package var selectedLabels: Set<String> {
        let selectors = policies.compactMap(\.content.match.objectSelector)
        return Set(selectors.flatMap { Array($0.matchLabels.keys) + $0.matchExpressions.map(\.key) })
    }

    /// The policies whose verdicts depend on the pods that run.
    package var policiesLimitingPods: [CompiledPolicy] { policies.filter(limitsPods(by:)) }

    package var limitsPods: Bool { policies.contains(where: limitsPods(by:)) }

    package func limitsPods(by policy: CompiledPolicy) -> Bool {
        !policy.limits.totals.isEmpty && policy.countsPods(workloadKinds)
    }
}

extension CompiledPolicy {
    /// Whether the policy may limit the GPUs or the cost of workloads of a kind.
    public func limitsWorkloads(of kind: TargetKind, in namespace: String) -> Bool {
        !limits.totals.isEmpty && matches(kind) && covers(namespace: namespace, labels: nil)
    }

    func matches(_ kind: TargetKind) -> Bool {
        let kinds = content.match.kinds
        return kinds.isEmpty || kinds.contains(kind)
    }

    /// A policy that matches any kind of workload counts all pods of its namespaces, whatever owns them.
    func countsPods(_ kinds: WorkloadKinds) -> Bool {
        content.match.kinds.isEmpty || content.match.kinds.contains(where: kinds.mayRunPods)
    }

    package func countsPods(in namespace: String, labels: [String: String]?, _ kinds: WorkloadKinds) -> Bool {
        countsPods(kinds) && covers(namespace: namespace, labels: labels)
    }

    /// Whether its object selector may match a workload with these labels.
    package func selects(_ labels: [String: String]) -> Bool {
        content.match.objectSelector.map { !$0.isUsable || $0.matches(labels) } ?? true
    }
}
