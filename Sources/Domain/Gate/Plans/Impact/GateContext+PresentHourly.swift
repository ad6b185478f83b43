import InterlockAPI

extension GateContext {
    /// The least and the most that a workload costs per hour at present; zero if it has ended or is not counted.
    ///
    /// - Returns: nil if the workload or its autoscaler cannot be read, as in the first moments after a restart.
    func presentHourly(of kind: TargetKind, named name: String, in namespace: String) -> (least: Money, most: Money)? {
        let entry: CountedWorkload? = commitments.workloads.first {
            $0.endedAt == nil && $0.name == name && $0.kind == kind && $0.namespace == namespace
        }
        guard let entry else { return (.zero, .zero) }
        guard entry.isObserved == true else { return (entry.minHourly ?? entry.hourly, entry.hourly) }
        guard unread(forWorkloadOf: kind, in: namespace).isEmpty else { return nil }
        let branch = ownerTrees { $0 == namespace }.first?.branches[entry.id]
        func hourly(_ bound: WorkloadShape.Bound) -> Money {
            let pods: Money = branch?.pods.reduce(.zero) { $0 + $1.amount.hourly } ?? .zero
            let size = WorkloadSize(of: branch?.shape, bound, in: namespace, PoolRoom(commitments), prices: prices)
            return kind == .pod ? max(pods, size.hourly) : size.hourly
        }
        return (hourly(.least), hourly(.most))
    }
}
