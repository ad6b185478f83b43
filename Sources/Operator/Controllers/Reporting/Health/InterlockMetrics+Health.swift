import KubeCore
import KubeRuntime
import Metrics
import Summaries

extension InterlockMetrics {
    private static let stuck = "interlock_stuck"
    private static let stuckAge = "interlock_stuck_oldest_seconds"
    private static let clock = "interlock_clock_seconds"

    static let healthHelp = [
        // gauge: reason
        stuck: "The number of items that are stuck for this reason. Every replica reports it.",
        // gauge: reason
        stuckAge: "How long the oldest stuck item has been in that state; 0 if there is none.",
        // gauge
        clock: "The wall-clock time that this process uses to expire leases, in seconds since the Unix epoch.",
    ]

    func record(_ items: [StuckItem], at now: Timestamp) {
        for reason in StuckReason.allCases {
            let starts = items.filter { $0.reason == reason }.map(\.since)
            let labels = [("reason", reason.rawValue)]
            Gauge(label: Self.stuck, dimensions: labels, factory: factory).record(starts.count)
            Gauge(label: Self.stuckAge, dimensions: labels, factory: factory)
                .record(max(starts.min().map { (now - $0).components.seconds } ?? 0, 0))
        }
    }

    /// Read at each scrape, so that Prometheus can compare it with its own clock.
    func publishClock(_ now: @escaping @Sendable () -> Timestamp) {
        let gauge = Gauge(label: Self.clock, factory: factory)
        (factory as? any ReadMetricsFactory)?.beforeReading {
            gauge.record(now().microseconds / 1_000_000)
            return true
        }
    }
}
