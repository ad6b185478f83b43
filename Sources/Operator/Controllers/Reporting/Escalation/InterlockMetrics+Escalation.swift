extension InterlockMetrics {
    static let escalationHelp = [
        // counter: result
        "interlock_escalations_total":
            "Notifications by result: delivered, retried, refused, given_up, passed."
    ]

    func count(_ conclusion: EscalationMachine.Conclusion) {
        increment("interlock_escalations_total", label: "result", value: conclusion.label)
    }
}
