import InterlockAPI
import JSON
import KubeCore

/// The pods that the changes of one workload ask for, before anything is priced.
extension WorkloadChange {
    /// With the widest range that its autoscalers allow on each side.
    static func shapes(of changes: [TargetChange], _ kinds: WorkloadKinds, withAllRequests: Bool = false)
        -> (before: WorkloadShape?, after: WorkloadShape?)
    {
        let scalings = changes.filter { $0.through != nil && $0.state.minReplicasAfter != nil }
        func most(_ side: KeyPath<TargetChange, JSONValue?>) -> Int? {
            let limits = scalings.compactMap { $0[keyPath: side]?["replicas"]?.integerValue }
            return (limits.map { Int(clamping: $0) } + changes.compactMap(\.mostReplicas)).max()
        }
        var (old, new) = kinds.shapes(of: changes[0], withAllRequests: withAllRequests)
        // Otherwise each move of a nightly schedule could start one more run beside those that the earlier moves have started.
        if new?.overlappingStarts != nil, changes[0].canStartRun {
            new = new?.adding(runs: changes[0].runningJobs.count)
        }
        return (
            old?.scaled(
                least: changes[0].wakes ? 0 : changes.compactMap(\.state.minReplicasBefore).max(), most: most(\.before)),
            new?.scaled(least: changes.compactMap(\.state.minReplicasAfter).max(), most: most(\.after))
        )
    }

    static func mayGrow(from old: WorkloadShape?, to new: WorkloadShape?, _ changes: [TargetChange]) -> Bool {
        guard let new else { return false }
        // The shape of a DaemonSet leaves out which nodes it selects.
        if changes[0].kind == .daemonSet, new.mayCost,
            PodView.template(in: changes[0].before).placement != PodView.template(in: changes[0].after).placement
        {
            return true
        }
        guard new.unknown != nil || old?.unknown != nil else { return new.mayGrow(from: old ?? WorkloadShape()) }
        guard new.mayCost else { return false }
        let raisesMinimum = changes.contains { ($0.state.minReplicasAfter ?? 0) > ($0.state.minReplicasBefore ?? 0) }
        let differences = changes.flatMap { JSONDifference.between(before: $0.before, after: $0.after) }
        return old?.unknown == nil || raisesMinimum || !differences.allSatisfy(\.stopsOrShrinks)
    }
}

extension WorkloadKinds {
    /// False if the changes of one workload, the direct one first, certainly add nothing.
    package func mayGrow(by changes: [TargetChange]) -> Bool {
        guard !changes.isEmpty else { return false }
        let (old, new) = WorkloadChange.shapes(of: changes, self)
        return WorkloadChange.mayGrow(from: old, to: new, changes)
    }
}
