import KubeCore
import Metrics
import Summaries

extension InterlockMetrics {
    private static let waiting = "interlock_journal_waiting_acts"
    private static let uncopied = "interlock_journal_uncopied_lines"
    private static let available = "interlock_journal_volume_available_bytes"
    private static let capacity = "interlock_journal_volume_capacity_bytes"
    private static let growth = "interlock_journal_daily_bytes"
    private static let left = "interlock_journal_volume_left_seconds"
    private static let gap = "interlock_journal_last_gap_timestamp_seconds"

    static let journalHelp = [
        // gauge
        growth: "How much the journal grew on an average day of the last week.",
        // gauge
        left:
            "Time until the journal's volume is full at that rate, in whole days; NaN if the retention frees space before.",
        // gauge
        gap:
            "The end of the last gap in the journal that this process knows of, in seconds since the Unix epoch; 0 if none.",
        // gauge
        waiting: "Audit events that have not been recorded yet, because the journal cannot be written.",
        // gauge
        uncopied: "Signed lines of this process that were not in the bucket after the last attempt to copy them.",
        // gauge
        available: "Free space of the journal's volume.",
        // gauge
        capacity: "Size of the journal's volume.",
    ]

    func record(_ report: JournalReport) {
        Gauge(label: Self.gap, factory: factory).record((report.history.lastGap?.microseconds ?? 0) / 1_000_000)
        guard let volume = report.volume else { return }
        Gauge(label: Self.available, factory: factory).record(volume.available)
        Gauge(label: Self.capacity, factory: factory).record(volume.capacity)
        Gauge(label: Self.growth, factory: factory).record(volume.bytesPerDay.map { Double($0) } ?? Double.nan)
        Gauge(label: Self.left, factory: factory).record(volume.daysLeft.map { Double($0) * 86_400 } ?? Double.nan)
    }

    func journalWaiting(_ count: Int) { Gauge(label: Self.waiting, factory: factory).record(count) }

    func journalUncopied(_ count: Int) { Gauge(label: Self.uncopied, factory: factory).record(count) }
}
