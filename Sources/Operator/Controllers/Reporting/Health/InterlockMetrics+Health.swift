import KubeCore
import KubeRuntime
import Metrics
import Summaries

extension InterlockMetrics {
    private static let stuck = "interlock_stuck"
    private static let stuckAge = "interlock_stuck_oldest_seconds"
    private static let clock = "interlock_clock_seconds"
    private static let probe = "interlock_webhook_probe_success"
    private static let answers = "interlock_webhook_answers_total"

    static let healthHelp = [
        // gauge: webhook
        probe:
            "1 if the last dry run through the API server got an answer from this webhook, 0 if not, NaN if it is not installed or cannot be tested.",
        // counter: answer
        answers:
            "Answers to the direct writes of agents, including dry runs: allowed, refused, undecided (refused without a verdict) or unjudged (passed by an audit without one).",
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

    func record(_ webhooks: WebhookHealth) {
        for (webhook, result) in [("writes", webhooks.writes), ("stamps", webhooks.stamps)] {
            let value: Double = result == nil || result == .unknown ? .nan : result == .answered ? 1 : 0
            Gauge(label: Self.probe, dimensions: [("webhook", webhook)], factory: factory).record(value)
        }
    }

    func count(_ answer: AnswerKind) { increment(Self.answers, label: "answer", value: answer.rawValue) }

    /// A rate misses the first increase of a series that did not exist before.
    func publishAnswers() {
        for answer in AnswerKind.allCases {
            Counter(label: Self.answers, dimensions: [("answer", answer.rawValue)], factory: factory).increment(by: 0)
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
