import InterlockAPI
import KubeCore

/// When the pods of leased workloads are expected to stop. An overdue end has no time.
struct LeaseForecast {
    struct End {
        let time: Timestamp
        /// Thousandths of the cost that remain.
        let lastingShare: Int
    }

    private var ends: [String: [WorkloadID: End]] = [:]

    init(_ runs: [(namespace: String, run: PodCosts.Run, amount: WorkloadAmount)], in context: GateContext) {
        let now: Timestamp = context.now
        var exhaustions: [ObjectKey: Timestamp] = [:]
        func rate(in namespace: String, where isIncluded: (PodCosts.Run) -> Bool) -> Money {
            runs.filter { $0.namespace == namespace && $0.run.isRunning(at: now) && isIncluded($0.run) }.reduce(.zero) {
                $0 + $1.amount.hourly
            }
        }
        for grant in context.commitments.grants {
            let rate: Money = rate(in: grant.namespace) { $0.task == grant.task }
            guard rate > .zero else { continue }
            let seconds = Int64(min(Int128(grant.left.millionths) * 3_600 / Int128(rate.millionths), 1 << 31))
            exhaustions[ObjectKey(namespace: grant.namespace, name: grant.task)] = now + .seconds(seconds)
        }
        // An exhausted budget promises no end, because it can be raised.
        for lease in context.commitments.leases
        where lease.endedAt == nil && lease.overdueAt == nil && lease.policy == nil {
            guard let until = lease.dueAt ?? lease.until else { continue }
            let exhaustion: Timestamp? = exhaustions[ObjectKey(namespace: lease.namespace, name: lease.task ?? "")]
            let end: Timestamp = max(min(until, exhaustion ?? until), lease.postponedUntil ?? now)
            var id = WorkloadID(lease.kind, lease.name)
            var share: Int = lease.ending.isCreated == true ? 0 : lease.lastingShare ?? 1_000
            if lease.kind == .horizontalPodAutoscaler,
                let scaled = context.commitments.workloads.first(where: { $0.isScaled(by: lease) })
            {
                let whole: Money = rate(in: lease.namespace) { $0.owner == scaled.id }
                let lasting: Money = max(.zero, whole - (lease.hourly ?? .zero))
                (id, share) = (scaled.id, Int(Int128(lasting.millionths) * 1_000 / Int128(max(1, whole.millionths))))
            }
            // The pods are charged until they are gone, so the forecast never ends in the past.
            ends[lease.namespace, default: [:]][id] = End(time: max(end, now + .seconds(1)), lastingShare: share)
        }
    }

    subscript(id: WorkloadID, in namespace: String) -> End? { ends[namespace]?[id] }
}

extension CountedWorkload {
    func isScaled(by lease: WorkloadLease) -> Bool {
        namespace == lease.namespace && scaler?.name == lease.name && scaler?.kind == lease.kind.name
    }
}
