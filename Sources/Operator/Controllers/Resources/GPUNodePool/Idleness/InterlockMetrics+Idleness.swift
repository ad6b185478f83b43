extension InterlockMetrics {
    static let idlenessHelp = [
        // counter: result
        "interlock_idleness_answers_total":
            "Queries of a pool's GPU use: a number, or unknown. Pools with unknown use are not idle."
    ]

    func count(idlenessAnswerIsNumber isNumber: Bool) {
        increment("interlock_idleness_answers_total", label: "result", value: isNumber ? "number" : "unknown")
    }
}
