import InterlockAPI

extension GateContext {
    /// The least and the most that a workload costs per hour at present; zero if it has ended or is not counted.
    func presentHourly(of kind: TargetKind, named name: String, in namespace: String) -> (least: Money, most: Money) {
        let entry: CountedWorkload? = commitments.workloads.first {
            $0.endedAt == nil && $0.name == name && $0.kind == kind && $0.namespace == namespace
        }
        guard let entry else { return (.zero, .zero) }
        return (entry.minHourly ?? entry.hourly, entry.hourly)
    }
}
