import InterlockAPI

extension InterlockMetrics {
    static let writeHelp = [
        // counter: outcome
        "interlock_agent_writes_total": "Direct writes by agents under enforced policies, by verdict.",
        // counter: outcome
        "interlock_agent_writes_audited_total":
            "Direct writes by agents that were allowed in Audit mode, by the verdict that they would have received.",
    ]

    func count(_ outcome: WriteOutcome, isAudited: Bool) {
        increment(
            isAudited ? "interlock_agent_writes_audited_total" : "interlock_agent_writes_total", label: "outcome",
            value: outcome.rawValue)
    }
}
