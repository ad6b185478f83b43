import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries

extension StuckItem {
    var notificationText: String { "\(reason.rawValue): \(message). Next step: \(remedy)" }

    /// Nil for an overdue approval, which has the message `WaitingForApproval`.
    var escalationSubject: EscalationSubject? {
        guard reason != .approvalOverdue else { return nil }
        if reason == .endOverdue { return .ledger(ObjectKey(name: SpendLedger.workloadsName)) }
        guard let kind else { return .controller }
        return kind == AgentTask.kind ? .task(key) : .pool(key)
    }
}

extension [StuckItem] {
    /// The messages about one subject. Of the tasks of a namespace, only the oldest gets one, because they usually have
    /// the same cause.
    func escalations(
        about subject: EscalationSubject, _ object: ObjectReference, to routes: [EscalationRoute]
    ) -> [EscalationOccasion] {
        guard !routes.isEmpty else { return [] }
        var items = self
        if case .task(let key) = subject {
            items = first { $0.reason == .taskWithoutVerdict && $0.key.namespace == key.namespace }.map { [$0] } ?? []
        }
        return items.filter { $0.escalationSubject == subject }.map { item in
            var escalation = EscalationMessage(
                .stuck, of: object, at: item.since,
                message: item.notificationText)
            escalation.command = "kubectl interlock doctor"
            let topic = "\(item.reason.rawValue) \(item.since)"
            return EscalationOccasion(escalation, topic: topic, routes: routes) { _ in Timestamp(seconds: 0) }
        }
    }
}
