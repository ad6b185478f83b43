import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries

extension ClusterCache {
    /// The messages about the ends of workloads. Those of one agent that are due together share a message.
    func leaseEscalations(at now: Timestamp) -> [EscalationOccasion] {
        let concerned: [WorkloadLease] = workloadLeases.filter {
            $0.endedAt.map { now - $0 < .seconds(3_600) } ?? ($0.dueAt != nil || $0.isUnexpected)
                || StuckItem($0, at: now) != nil
        }
        let batches = Dictionary(grouping: concerned) { lease in
            let subject: String = lease.isForeign == true ? lease.uid ?? "" : lease.grant ?? ""
            return
                "\(lease.namespace) \(lease.agent ?? "") \(subject) \((lease.dueAt ?? lease.endsAt ?? now).microseconds / 10_000_000)"
        }
        let candidates: [Candidate] = escalationRoutes.map { ($0.policy.spec?.match ?? PolicyMatch(), $0.route) }
        return batches.flatMap { topic, batch in
            let isComplete: Bool = batch.allSatisfy { $0.endedAt != nil || $0.overdueAt != nil }
            let hasGrant: Bool =
                batch[0].grant != nil
                && grants(in: batch[0].namespace).contains { $0.status.grant?.id == batch[0].grant }
            let news = batch.compactMap { lease in
                lease.news(at: now, hasGrant: hasGrant).map { (lease: lease, news: $0) }
            }
            return Dictionary(grouping: news, by: \.news.reason).filter { $0.key != .leaseEnded || isComplete }.values
                .map { all in
                    var escalation: EscalationMessage = all[0].news
                    let others: [String] = all.dropFirst().prefix(12).map { "\($0.lease.title): \($0.lease.summary)" }
                    if !others.isEmpty {
                        escalation.message += ". And \(all.count - 1) more: \(others.joined(separator: ". "))"
                    }
                    // Most obstacles that pass do so within moments.
                    let due: Timestamp = escalation.time + .seconds(escalation.reason == .stuck ? 15 : 0)
                    // An end that was overdue comes after the others of its batch.
                    let last: String =
                        escalation.reason == .leaseEnded ? all.map(\.news.time).max()?.description ?? "" : ""
                    return EscalationOccasion(
                        escalation, topic: topic + last, routes: routes(for: all.map(\.lease), among: candidates)
                    ) { _ in
                        due
                    }
                }
        }
    }

    private typealias Candidate = (match: PolicyMatch, route: EscalationRoute)

    /// - Parameter leases: of one namespace.
    private func routes(for leases: [WorkloadLease], among candidates: [Candidate]) -> [EscalationRoute] {
        let (work, labels) = (leases.map { AgentWork($0) }, labels(ofNamespace: leases[0].namespace))
        return candidates.filter { match, _ in
            match.mayCover(namespace: leases[0].namespace, labels: labels)
                && work.contains { $0.matched(by: match, namespaceLabels: labels) != nil }
        }.map(\.route)
    }
}

extension WorkloadLease {
    /// Whether no approver has seen the time of the end.
    fileprivate var isUnexpected: Bool { postponedUntil != nil || policy != nil }

    /// Nil for the ordinary end of a grant's workload, because the grant reports all of them.
    fileprivate func news(at now: Timestamp, hasGrant: Bool) -> EscalationMessage? {
        func news(_ reason: EscalationReason, at time: Timestamp, _ text: String) -> EscalationMessage {
            var escalation = EscalationMessage(
                reason, of: ObjectReference(resourceKind, workloadMetadata), at: time, message: text)
            (escalation.agent, escalation.requester) = (agent, user)
            escalation.command = "kubectl interlock status -n \(namespace)"
            return escalation
        }
        if let item = StuckItem(self, at: now) { return news(.stuck, at: item.since, item.notificationText) }
        if let endedAt, message != nil {
            if isForeign == true { return news(.leaseTakenOver, at: endedAt, summary) }
            return dueAt != nil && !hasGrant ? news(.leaseEnded, at: endedAt, summary) : nil
        }
        guard isUnexpected, dueAt == nil, endedAt == nil, let noticeAt else { return nil }
        return news(.leaseEnding, at: noticeAt, "\(summary), unless a person sets the annotation \(InterlockKey.keep)")
    }
}
