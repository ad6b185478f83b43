import InterlockAPI
import KubeCore

/// A group of existing workloads that are identical in everything that limits depend on. They count regardless of who
/// created them.
package struct ExistingWorkloads: Sendable, Hashable {
    /// Empty if the objects of all namespaces cannot be read.
    package let namespace: String
    package let kind: TargetKind
    /// Only those that policies select by.
    package let labels: [String: String]
    /// The kind of their controller.
    package let owner: TargetKind?
    package var shape: WorkloadShape
    /// Empty for objects that cannot be read.
    package var names: Set<String>

    /// One object; nil if it certainly costs nothing.
    ///
    /// - Parameter object: unchanged, with its claims and references.
    package init?(_ object: TargetChange, in namespace: String, selectedBy keys: Set<String>, _ kinds: WorkloadKinds) {
        guard let shape = kinds.shapes(of: object).after, shape.mayCost else { return nil }
        self.namespace = namespace
        self.shape = shape.scaled(least: object.state.minReplicasAfter, most: object.mostReplicas)
        (kind, owner, names) = (object.kind, object.state.owner, [object.target])
        labels = object.labels.filter { keys.contains($0.key) }
    }

    /// The same workloads, with those that autoscalers scale set apart.
    ///
    /// - Parameter ranges: the replicas that autoscalers allow, by the name of the workload.
    package func split(by ranges: [String: ClosedRange<Int>]) -> [ExistingWorkloads] {
        // An operator that creates its own autoscaler already has the replica range in the workload's spec.
        guard !ranges.isEmpty, shape.replicas != nil else { return [self] }
        var rest = self
        var scaled: [ExistingWorkloads] = []
        for name in names {
            guard let range = ranges[name] else { continue }
            var one = self
            (one.names, one.shape) = ([name], shape.scaled(least: range.lowerBound, most: range.upperBound))
            scaled.append(one)
            rest.names.remove(name)
        }
        return scaled + (rest.names.isEmpty ? [] : [rest])
    }

    /// Stands for the objects of a kind that cannot be read.
    package init(unread kind: TargetKind, in namespace: String, because reason: String) {
        (self.namespace, self.kind, labels, owner, names) = (namespace, kind, [:], nil, [])
        shape = WorkloadShape(unknown: reason)
    }
}

extension PolicySet {
    /// The kinds whose existing objects count toward a limit, each with the policies that name it.
    ///
    /// A policy that names no kinds limits those that the others name.
    package var countedKinds: [TargetKind: [CompiledPolicy]] {
        let limiting = policies.filter { !$0.totalChecks.isEmpty }
        var counted: [TargetKind: [CompiledPolicy]] = [:]
        for policy in limiting.contains(where: \.content.match.kinds.isEmpty) ? policies : limiting {
            for kind in policy.content.match.kinds
            where workloadKinds.mayRunPods(kind) && workloadKinds[kind]?.listedVersion != nil {
                counted[kind, default: []].append(policy)
            }
        }
        // The range of an autoscaler is part of the size of its workload.
        let scaling = counted.filter { workloadKinds[$0.key]?.hasReplicas == true }.flatMap(\.value)
        if !scaling.isEmpty { counted[.horizontalPodAutoscaler] = scaling }
        return counted
    }

    /// For each policy that limits a kind, the owners through which its objects count.
    package func countedOwners(of kind: TargetKind) -> Set<CountedOwners> {
        Set(policies.filter { !$0.totalChecks.isEmpty && $0.matches(kind) }.map(countedOwners))
    }

    /// The labels by which policies select objects, or recognize their owners.
    package var selectedLabels: Set<String> {
        let selectors = policies.compactMap(\.content.match.objectSelector)
        return Set(selectors.flatMap { Array($0.matchLabels.keys) + $0.matchExpressions.map(\.key) })
            .union(CountedOwners(policies.flatMap(\.content.match.kinds), workloadKinds).labelKeys)
    }

    func countedOwners(for policy: CompiledPolicy) -> CountedOwners {
        let named = policy.content.match.kinds
        return CountedOwners(named.isEmpty ? policies.flatMap(\.content.match.kinds) : named, workloadKinds)
    }
}

extension Commitments {
    /// For checks of files: lets a workload count as `group`, and no longer in any other way.
    package mutating func replace(_ workload: TargetChange, in namespace: String, by group: ExistingWorkloads?) {
        workloads.removeAll { $0.namespace == namespace && $0.kind == workload.kind && $0.name == workload.target }
        var groups = existing.groups
        for index in groups.indices.reversed()
        where groups[index].namespace == namespace && groups[index].kind == workload.kind {
            if groups[index].names.remove(workload.target) != nil, groups[index].names.isEmpty {
                groups.remove(at: index)
            }
        }
        existing = WorkloadInventory(groups + [group].compactMap(\.self))
    }
}
