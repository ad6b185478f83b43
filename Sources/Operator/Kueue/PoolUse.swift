import Gate
import InterlockAPI
import KubeCore

/// Who uses the nodes of a pool, through any queue. It decides when nodes are returned, and never what is requested.
///
/// Kueue takes quota from one workload a moment before it gives the quota to the next, which then needs a lease of its
/// own. Nodes that were returned in between would be drained and launched again.
struct PoolUse: Sendable, Hashable {
    /// A workload with quota, and its task.
    struct Holder: Sendable {
        var workload: QueuedWorkload
        var state: QueuedWorkload.CheckState
        var task: AgentTask?

        /// Whether the request of another workload has to leave room for it. An evicted workload gives up its nodes,
        /// although it keeps its lease for some time.
        var hasNodes: Bool { workload.keepsQuota && (state == .ready || task?.status.admission != nil) }
    }

    /// The size to keep for the workloads that have quota, and for those that are about to get it. An unknown size is
    /// the largest number, which keeps all nodes.
    private(set) var size: Int = .max
    /// The size that remains with only the leases of the workloads that keep their quota.
    private var secured: Int = 0
    /// Whether a workload is stopping or starting, or may be about to start.
    private var isChangingHands: Bool = false
    private var isEvicting: Bool = false

    init() {}

    init(_ holders: [Holder], of pool: GPUNodePool, _ devices: PriceTable) {
        let leases = holders.filter(\.workload.keepsQuota).compactMap { $0.task.flatMap(pool.leasedSize) }
        secured = max(pool.status.withoutLeases?.desiredReplicas ?? 0, leases.max() ?? 0)
        isEvicting = holders.contains { !$0.workload.keepsQuota }
        isChangingHands = isEvicting || holders.contains { $0.state != .ready || $0.task?.status.phase == .applying }
        let pods = holders.flatMap(\.workload.pods)
        // A claim may have been deleted after its pods have started. Their nodes then stay.
        guard let spec = pool.status.admitted,
            pods.map({ $0.accelerators(on: spec, devices) }).allSatisfy({ $0.total > 0 || $0.unknown == nil })
        else { return }
        size = pods.fitting(spec, devices).size(of: spec, devices) ?? .max
    }

    /// Records this use, and keeps the nodes that were needed a moment ago if a waiting workload could take them.
    mutating func consider(_ recent: inout RecentDemand, hasWaitingWorkloads: Bool, at now: Timestamp) {
        let peak = recent.peak(after: size, isEvicting: isEvicting, at: now)
        guard hasWaitingWorkloads, peak > size else { return }
        size = peak
        isChangingHands = true
    }

    /// Whether the lease of a workload that no longer needs it has nodes that another workload is about to take.
    func needsLease(ofSize leased: Int) -> Bool { isChangingHands && secured < min(leased, size) }
}

extension GPUNodePool {
    /// Nil if the task has no lease on this pool.
    func leasedSize(of task: AgentTask) -> Int? {
        status.activeLeases.first { $0.taskUID == task.metadata.uid }?.replicas
    }
}
