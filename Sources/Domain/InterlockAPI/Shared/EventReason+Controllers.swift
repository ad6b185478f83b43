/// The reasons of events about agents, policies, schedules and the controller itself.
extension EventReason {
    /// Warning on an agent: failed tasks or regressions have opened a policy's circuit breaker.
    package static let circuitBreakerOpen: String = "CircuitBreakerOpen"
    /// Warning on a workload: its pods began to fail after a direct write. The message has the command for a rollback.
    package static let regressed: String = "Regressed"
    /// Normal on an agent: a user changed one of its feature flags.
    package static let flagChanged: String = "FlagChanged"
    /// Warning on an agent: someone changed or deleted the agent's ConfigMap, and Interlock restored it.
    package static let configurationRestored: String = "DriftCorrected"
    /// Warning on an agent: all endpoints of its model are failing.
    package static let endpointsFailing: String = "EndpointsFailing"
    /// Normal on a schedule: it created a task.
    package static let taskCreated: String = "Created"
    /// Warning on a pool, agent or policy: a previously admitted spec exceeds a current limit. It remains in effect.
    package static let outOfBounds: String = "OutOfBounds"
    /// Warning on a policy: its limits cannot count every workload that it matches.
    package static let workloadsUnknown: String = "WorkloadsUnknown"
    /// Warning on a policy: its budget usage reached a threshold in `alertAt`.
    package static let budgetAlert: String = "BudgetAlert"
    /// Warning on a policy: its daily or monthly budget is exhausted.
    package static let exhausted: String = "Exhausted"
    /// Warning on a policy: its budget with `charge: Running` will close pools soon, or would have closed them if the
    /// policy were enforced.
    package static let closing: String = "Closing"
    /// Warning on a policy: its budget with `charge: Running` closed pools.
    package static let poolsClosed: String = "PoolsClosed"
    /// Warning on a policy: Interlock cannot count the spend of its budget. The message says what is missing.
    package static let spendUnknown: String = "SpendUnknown"
    /// Warning on a policy: nodes under its budget have no price, and are charged the last known price or an upper bound.
    package static let priceMissing: String = "PriceMissing"
    /// Normal on the object that a notification is about: the receiver accepted the notification.
    package static let notified: String = "Escalated"
    /// Warning on the object that a notification is about: the first attempt failed, and the controller will retry.
    package static let notificationDelayed: String = "EscalationDelayed"
    /// Warning on the object that a notification is about: the receiver rejected it permanently, or the controller gave
    /// up.
    package static let notificationFailed: String = "EscalationFailed"
    /// Warning on the journal's ConfigMap: journal entries cannot be copied to the bucket, and exist only in the
    /// volume.
    package static let journalNotCopied: String = "JournalNotCopied"
    /// Normal on the journal's ConfigMap: the journal is copied to its bucket again.
    package static let journalCopied: String = "JournalCopied"
    /// Warning on one of the API server's rules: the rule is missing, altered or not enforced, so no approval counts.
    package static let admissionPoliciesNotInForce: String = "AdmissionPoliciesNotInForce"
    /// Normal on one of the API server's rules: all are in force again. Approvals that are written from now on count.
    package static let admissionPoliciesInForce: String = "AdmissionPoliciesInForce"
    /// Warning on the webhook's Secret: the certificate expires within 28 days. The event repeats each hour.
    package static let webhookCertificateExpiring: String = "WebhookCertificateExpiring"
}
