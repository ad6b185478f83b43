extension InterlockMetrics {
    static let idlenessHelp = [
        // counter: result
        "interlock_idleness_answers_total":
            "GPU utilization queries by result: a number, or unknown. A pool with unknown utilization is not idle."
    ]

    func count(idlenessAnswerIsNumber isNumber: Bool) {
        increment("interlock_idleness_answers_total", label: "result", value: isNumber ? "number" : "unknown")
    }
}
