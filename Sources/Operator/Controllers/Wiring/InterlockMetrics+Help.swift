extension InterlockMetrics {
    /// The help text of each metric, by name, for a `PrometheusRegistry`.
    public static let help = [
        taskHelp, admissionHelp, driftHelp, idlenessHelp, escalationHelp, admissionPolicyHelp, journalHelp,
        webhookHelp, writeHelp, healthHelp, SpendMetrics.help, PoolMetrics.help,
    ].reduce(into: [:]) { help, next in help.merge(next) { first, _ in first } }
}
