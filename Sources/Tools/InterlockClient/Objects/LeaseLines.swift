import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Text

/// Leases and scale-downs as lines of a report.
enum LeaseLines {
    static func lines(of task: AgentTask) -> [String] {
        if let grant = task.status.grant {
            let writes: [String] = grant.writes.suffix(5).map { "          \($0.at?.description ?? "") \($0.summary)" }
            let count: [String] =
                writes.isEmpty ? [] : ["writes    \(grant.writeCount.groupedText) under the grant; the latest:"]
            return ["grant     \(grant.summary(at: .systemNow()))"] + count + writes
        }
        guard let lease = task.status.lease, let until = lease.until else { return [] }
        return ["lease     " + (lease.endedAt.map { "ended at \($0)" } ?? "until \(until)")]
    }

    static func lines(of pool: GPUNodePool) -> [String] {
        let leases = pool.status.activeLeases.map { activeLease in
            "lease     \(pool.spec.sizeText(activeLease.replicas)) for task \(activeLease.task)"
                + (activeLease.until.map { " until \($0)" } ?? "")
        }
        let own = pool.status.ownLease.map { ["lease     the pool's own, until \($0.until)"] } ?? []
        let scaleDowns = pool.status.scaleDowns.map { scaleDown in
            let change = (scaleDown.task ?? scaleDown.agent).map { "by the nodes of \($0)" }
            return
                "scaled    down \(change ?? "to \(pool.spec.sizeText(scaleDown.replicas))") (\(scaleDown.reason.rawValue))"
                + (scaleDown.at.map { " at \($0)" } ?? "") + ": \(scaleDown.message)"
        }
        return leases + own + scaleDowns
    }
}
