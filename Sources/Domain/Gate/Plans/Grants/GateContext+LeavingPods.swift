import InterlockAPI
import KubeCore

extension GateContext {
    /// The default grace period of Kubernetes, in seconds.
    static let briefGrace: Int = 30

    /// The GPUs that pods of a grant hold beyond the room of their workloads, as they do after a deletion or a scale-down.
    ///
    /// Pods with a brief grace period count only beyond the grant's size. Otherwise an agent could not replace a Job in a full grant.
    ///
    /// - Parameter leases: of the grant, including the ended ones.
    func leavingGPUs(of leases: [WorkloadLease], under terms: Grant, in namespace: String) -> Int {
        let own: [WorkloadID: [WorkloadLease]] = Dictionary(grouping: leases, by: \.id).filter {
            $0.value.last?.isForeign != true
        }
        var room: [WorkloadID: Int] = own.mapValues { leases in
            leases.reduce(0) { $0 + ($1.endedAt == nil && $1.isHeld != true ? min($1.size?.gpus ?? 0, 1 << 20) : 0) }
                * Accelerators.unitsPerGPU
        }
        let runs: [(key: PodCosts.Run, value: WorkloadAmount)] =
            (costs(apart: Set(own.keys), in: namespace, since: now)?.runs ?? [:])
            .filter { $0.key.isRunning(at: now) }.sorted { $0.key.stopsWithin ?? .max > $1.key.stopsWithin ?? .max }
        var (slow, brief) = (0, 0)
        for (run, amount) in runs {
            guard let lease = own[run.owner]?.last else { continue }
            // A StatefulSet replaces a pod only when it is gone, and the room of a rollout includes its old pods.
            let fillsRoom: Bool =
                run.stopsWithin == nil || [.statefulSet, .pod].contains(lease.kind)
                || lease.size?.oldPodMilliGPUs != nil
            let covered: Int = fillsRoom ? min(amount.gpuUnits, room[run.owner] ?? 0) : 0
            room[run.owner]? -= covered
            if run.stopsWithin.map(Int.init) ?? lease.graceSeconds ?? 0 > Self.briefGrace {
                slow += amount.gpuUnits - covered
            } else {
                brief += amount.gpuUnits - covered
            }
        }
        return Accelerators.gpus(inUnits: slow) + max(0, Accelerators.gpus(inUnits: brief) - terms.gpus)
    }
}
