import Gate
import InterlockAPI
import KubeCore

extension StuckItem {
    /// Nil unless the end of the workload is late.
    package init?(_ lease: WorkloadLease, at now: Timestamp) {
        let key = ObjectKey(namespace: lease.namespace, name: lease.name)
        if let overdueAt = lease.overdueAt {
            let address: String = "\(lease.kind.rawValue.lowercased())/\(lease.name) -n \(lease.namespace)"
            self.init(
                reason: .endOverdue, kind: lease.resourceKind, key: key, since: overdueAt, message: lease.summary,
                remedy: lease.endedAt != nil
                    ? "delete its pods"
                    : "remove the cause or stop it yourself; to keep it, run kubectl annotate \(address) \(InterlockKey.keep)=true"
            )
            return
        }
        // A controller that is down, or that cannot write its ledger, records nothing.
        guard lease.endedAt == nil, lease.dueAt == nil, lease.from != nil, let end = lease.endsAt,
            now - end > StuckAfter.limit
        else { return nil }
        self.init(
            reason: .endOverdue, kind: lease.resourceKind, key: key, since: end,
            message: "its end is overdue: no controller has begun it (\(lease.costText))",
            remedy: ObservedObject.checkController)
    }
}
