import InterlockAPI

extension InterlockMetrics {
    static let admissionHelp = [
        // counter: decision
        "interlock_admissions_total":
            "Decisions on a task or a direct edit: admitted, denied or waiting. A repeated decision counts once.",
        // counter: policy
        "interlock_break_glass_total":
            "Changes admitted by break-glass, without the required approvals or during a freeze.",
        // counter: reason
        "interlock_restraints_total": "Scale-downs by Interlock, by reason.",
    ]

    enum AdmissionDecision: String, Sendable {
        case admitted, denied, waiting
    }

    func count(_ decision: AdmissionDecision) {
        increment("interlock_admissions_total", label: "decision", value: decision.rawValue)
    }

    func count(breakGlassOf policy: String) { increment("interlock_break_glass_total", label: "policy", value: policy) }

    func count(_ reason: ScaleDownReason) {
        increment("interlock_restraints_total", label: "reason", value: reason.rawValue)
    }
}
