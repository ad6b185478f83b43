import Metrics

extension InterlockMetrics {
    private static let waiting = "interlock_journal_waiting_acts"
    private static let uncopied = "interlock_journal_uncopied_lines"
    private static let available = "interlock_journal_volume_available_bytes"
    private static let capacity = "interlock_journal_volume_capacity_bytes"

    static let journalHelp = [
        // gauge
        waiting: "Audit events that have not been recorded yet, because the journal cannot be written.",
        // gauge
        uncopied: "Signed lines of this process that were not in the bucket after the last attempt to copy them.",
        // gauge
        available: "Free space of the journal's volume.",
        // gauge
        capacity: "Size of the journal's volume.",
    ]

    func journalVolume(available: Int64, capacity: Int64) {
        Gauge(label: Self.available, factory: factory).record(available)
        Gauge(label: Self.capacity, factory: factory).record(capacity)
    }

    func journalWaiting(_ count: Int) { Gauge(label: Self.waiting, factory: factory).record(count) }

    func journalUncopied(_ count: Int) { Gauge(label: Self.uncopied, factory: factory).record(count) }
}
