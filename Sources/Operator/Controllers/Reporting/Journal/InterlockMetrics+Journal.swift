import Metrics

extension InterlockMetrics {
    private static let waiting = "interlock_journal_waiting_acts"
    private static let uncopied = "interlock_journal_uncopied_lines"

    static let journalHelp = [
        // gauge
        waiting: "Audit events that are not on record yet, because the journal cannot be written.",
        // gauge
        uncopied: "Signed lines of this process that were not in the bucket after the last attempt to copy them.",
    ]

    func journalWaiting(_ count: Int) { Gauge(label: Self.waiting, factory: factory).record(count) }

    func journalUncopied(_ count: Int) { Gauge(label: Self.uncopied, factory: factory).record(count) }
}
