import InterlockAPI
import KubeCore
import Planning

extension AgentRelease {
    /// Measures the metrics that are due, while sessions have the new revision.
    mutating func measure(_ analysis: RolloutAnalysis) async {
        guard let begun = rollout.firstCanary, begun <= now else { return }
        var metrics: [RolloutMetricStatus] = []
        for metric in analysis.metrics {
            let earlier = rollout.metrics.first { $0.name == metric.name }
            if metric.nextMeasurement(after: earlier, every: analysis.interval, since: begun) <= now {
                metrics.append(await measured(earlier ?? RolloutMetricStatus(name: metric.name), metric))
            } else if let earlier {
                metrics.append(earlier)
            }
        }
        rollout.metrics = metrics
    }

    private func measured(_ status: RolloutMetricStatus, _ metric: RolloutMetric) async -> RolloutMetricStatus {
        var next = status
        next.measuredAt = now
        next.value = nil
        next.stableValue = nil
        var baseline: Double?
        var missingBaseline: String?
        if metric.noWorseThan != nil {
            switch await facts.value(of: metric, for: rollout.shares.last?.stable ?? "") {
            case .unknown(let reason): missingBaseline = "no value for the stable revision: \(reason)"
            case .known(let value): baseline = value
            }
        }
        next.stableValue = baseline.map(CheckLimits.text)
        switch await facts.value(of: metric, for: rollout.revision) {
        case .unknown(let reason): return next.unknown(missingBaseline ?? reason, at: now)
        case .known(let value):
            next.value = CheckLimits.text(value)
            // The absolute limits apply without a value of the stable revision, too.
            next.message = CheckLimits(metric.verification, baseline: baseline, "with the stable revision")
                .problem(with: value)
            if next.message == nil, let missingBaseline { return next.unknown(missingBaseline, at: now) }
            next.phase = next.message == nil ? .passing : .failing
            next.unknownSince = nil
            if next.message != nil { next.failures += 1 }
            return next
        }
    }

    /// Why the canary is rolled back; nil if its metrics allow it to stay.
    func metricFailure(under analysis: RolloutAnalysis) -> String? {
        if let failed = rollout.metrics.first(where: { $0.failures > analysis.failureLimit }) {
            return "\(failed.name): \(failed.message ?? "")"
        }
        let timeout = analysis.noDataTimeout ?? RolloutAnalysis.defaultNoDataTimeout
        return rollout.metrics.first { $0.unknownSince.map { $0 + timeout.duration <= now } == true }
            .map { "\($0.name) could not be evaluated for \(timeout): \($0.message ?? "")" }
    }
}

extension AgentRolloutStatus {
    /// When this rollout gave the newest revision to the first sessions; nil if it did not yet.
    var firstCanary: Timestamp? {
        guard let startedAt else { return nil }
        return shares.lazy.filter { $0.canary == revision && $0.weight > 0 }.compactMap(\.from)
            .first { $0 >= startedAt }
    }
}

extension RolloutMetricStatus {
    /// Without a value, a metric has neither passed nor failed.
    fileprivate func unknown(_ reason: String, at now: Timestamp) -> RolloutMetricStatus {
        var next = self
        next.phase = .unknown
        next.unknownSince = unknownSince ?? now
        next.message = reason
        return next
    }
}

extension RolloutMetric {
    /// In queries: the name of the revision that the value is about.
    static let placeholder = "$revision"

    /// - Parameter begun: when the first sessions got the revision.
    func nextMeasurement(
        after status: RolloutMetricStatus?, every interval: DurationString, since begun: Timestamp
    ) -> Timestamp {
        // A query about the whole agent still contains values from before the rollout.
        let query = prometheus.query
        let first = query.contains(Self.placeholder) ? begun : begun + QueryRange.lookback(of: query)
        guard let last = status?.measuredAt else { return first }
        return Swift.max(first, last + Swift.max(interval.duration, .seconds(10)))
    }

    var verification: Verification {
        var check = Verification()
        check.name = name
        check.prometheus = prometheus
        check.min = min
        check.max = max
        check.noWorseThan = noWorseThan
        check.better = better
        check.slack = slack
        return check
    }
}
