import InterlockAPI
import KubeCore
import KubeRuntime
import Logging

extension Escalations {
    /// Records an event on the object, and counts the result. Never shows an address.
    func report(
        _ dispatch: EscalationMachine.Dispatch, conclusion: EscalationMachine.Conclusion, answer: EscalationAnswer,
        host: String?
    ) {
        metrics.count(conclusion)
        let receiver = "\(host ?? "the webhook") of GuardPolicy \(dispatch.policy)"
        let hours = limits.giveUpAfter.components.seconds / 3600
        let title = dispatch.escalation.reason.title
        func record(_ kind: ObservedEvent.Kind, _ reason: String, _ message: String) {
            events.record(
                ObservedEvent(
                    kind, reason: reason, action: "Escalate", note: message, regarding: dispatch.escalation.object))
        }
        switch conclusion {
        case .delivered:
            record(.normal, EventReason.notified, "sent to \(receiver): \(title)")
        case .again where dispatch.attempt == 1:
            record(
                .warning, EventReason.notificationDelayed,
                "cannot send to \(receiver): \(answer.message); the controller will retry for \(hours) h"
            )
        case .rejected:
            record(
                .warning, EventReason.notificationFailed,
                "cannot send to \(receiver): \(answer.message); the controller will not retry, so check the URL and format"
            )
        case .gaveUp:
            record(
                .warning, EventReason.notificationFailed,
                "gave up sending to \(receiver): \(answer.message)")
        case .again, .dropped: break
        }
    }
}
