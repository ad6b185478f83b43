import Gate
import InterlockAPI
import KubeCore

/// The events and messages about the leases of a pool.
enum LeaseEvents {
    static func adopted(_ lease: ActiveLease, _ status: GPUNodePoolStatus) -> ResourceEvent {
        let end = lease.until.map { "until \($0)" } ?? "with no end time"
        return ResourceEvent(
            EventReason.leased,
            "AgentTask \(lease.task) has a lease for \(size(of: lease, status)) \(end); \(admitted(status))")
    }

    static func ended(_ lease: ActiveLease, _ status: GPUNodePoolStatus) -> ResourceEvent {
        ResourceEvent(
            EventReason.leaseEnded, "the lease of AgentTask \(lease.task) ended; \(admitted(status))\(leaving(status))")
    }

    static func ending(_ lease: ActiveLease, term: LeaseTerm, status: GPUNodePoolStatus) -> ResourceEvent {
        ResourceEvent(EventReason.leaseEnding, endingMessage(lease, term: term, status: status), isWarning: true)
    }

    /// Nil unless the pool's own lease ends soon and that removes nodes.
    static func ownEnding(_ status: GPUNodePoolStatus, at now: Timestamp) -> ResourceEvent? {
        guard let term = status.ownLease, term.isEnding(at: now), let base = status.admittedBase,
            (status.admitted?.desiredReplicas ?? 0) > base.floor
        else { return nil }
        return ResourceEvent(
            EventReason.leaseEnding,
            "the pool's own lease ends at \(term.until), and the pool then returns to its minimum size of \(base.floor); edit its spec to keep the nodes",
            isWarning: true)
    }

    static func isReported(_ event: ResourceEvent, _ status: GPUNodePoolStatus) -> Bool {
        status.conditions[ConditionType.leaseEnding]?.message.contains(event.note) ?? false
    }

    /// The message of the condition LeaseEnding; nil if no lease ends soon.
    static func endingMessage(_ status: GPUNodePoolStatus, at now: Timestamp) -> String? {
        var parts = status.activeLeases.compactMap { lease in
            lease.term.flatMap { $0.isEnding(at: now) ? endingMessage(lease, term: $0, status: status) : nil }
        }
        if let own = ownEnding(status, at: now) { parts.append(own.note) }
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }

    private static func endingMessage(_ lease: ActiveLease, term: LeaseTerm, status: GPUNodePoolStatus) -> String {
        var rest = status
        _ = rest.endLeases(of: [lease.taskUID], at: term.until)
        return
            "the lease of AgentTask \(lease.task) for \(size(of: lease, status)) ends at \(term.until), and then \(admitted(rest)); edit its spec.lease to request more time"
    }

    private static func size(of lease: ActiveLease, _ status: GPUNodePoolStatus) -> String {
        "\(lease.replicas) \(status.admitted?.sizeUnit ?? "nodes")"
    }

    private static func admitted(_ status: GPUNodePoolStatus) -> String {
        let spec = status.admitted ?? GPUNodePoolSpec()
        return "\(spec.sizeText(spec.desiredReplicas)) \(spec.desiredReplicas == 1 ? "is" : "are") admitted"
    }

    private static func leaving(_ status: GPUNodePoolStatus) -> String {
        let surplus = (status.existingSize ?? 0) - (status.admitted?.desiredReplicas ?? 0)
        return surplus > 0 ? ", and \(surplus) more will be removed" : ""
    }
}
