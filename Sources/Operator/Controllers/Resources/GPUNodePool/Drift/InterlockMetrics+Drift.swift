extension InterlockMetrics {
    static let driftHelp = [
        // counter: reason
        "interlock_shadow_changes_total":
            """
        Drift at providers: Changed fields, fields that were PutBack, Nodes that were not admitted, Widened \
        templates, and Unheld objects without a GPUNodePool.
        """
    ]

    func count(drift reason: String) { increment("interlock_shadow_changes_total", label: "reason", value: reason) }
}
