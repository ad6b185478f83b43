extension InterlockMetrics {
    static let driftHelp = [
        // counter: reason
        "interlock_shadow_changes_total":
            """
        Drift at providers: changed fields (Changed), reverted fields (PutBack), nodes that were not admitted (Nodes), \
        widened templates (Widened), and objects without a GPUNodePool (Unheld).
        """
    ]

    func count(drift reason: String) { increment("interlock_shadow_changes_total", label: "reason", value: reason) }
}
