import ClusterAccess
import KubeCore
import Summaries

/// What the API server did with the dry run that tests a webhook.
enum ProbeResult: Sendable, Hashable {
    case answered
    /// The webhook was reached, but no leader could have judged a write.
    case undecided
    /// The call failed, or the API server did not make it.
    case unanswered
    /// Something else stopped the request before the webhook, or the configuration does not cover it.
    case unknown

    /// - Parameters:
    ///   - refusal: nil if the dry run succeeded.
    ///   - webhook: its name in the configuration. Only the API server's message says which webhook it is about.
    ///   - isMutating: a failure of such a webhook is ignored, and the request goes on to validation.
    init(_ refusal: Status?, of webhook: String, isMutating: Bool) {
        guard let refusal else {
            self = .unanswered
            return
        }
        if refusal.reason == WebhookProbeRequest.answer.reason {
            self = .answered
        } else if refusal.message.contains("webhook \"\(webhook)\"") {
            self = refusal.hasCode(.internalError) ? .unanswered : refusal.code == 503 ? .undecided : .unknown
        } else {
            self = isMutating && refusal.message.contains("ValidatingAdmissionPolicy '") ? .unanswered : .unknown
        }
    }
}

/// One look at the webhooks from the outside.
struct WebhookHealth: Sendable, Hashable {
    /// Nil if the configuration could not be read.
    var writeGuard: WriteGuard?
    /// Whether an agent could make a write that a policy or a halt is meant to stop.
    var isGuardNeeded: Bool = false
    /// Nil if that webhook is not installed.
    var writes: ProbeResult?
    var stamps: ProbeResult?
    /// Whether the mutating webhook has disappeared, and no MutatingAdmissionPolicy has replaced it.
    var hasLostStamps: Bool = false

    var faults: [ControllerReport.Fault] {
        var faults: [ControllerReport.Fault] = []
        if writeGuard == .absent, isGuardNeeded { faults.append(.guardMissing) }
        if writeGuard == .incomplete { faults.append(.guardIncomplete) }
        if writes == .unanswered { faults.append(.guardUnreachable) }
        if writes == .undecided { faults.append(.writesWithoutVerdict) }
        if hasLostStamps { faults.append(.stampsMissing) }
        if stamps == .unanswered { faults.append(.stampsUnreachable) }
        return faults
    }
}
