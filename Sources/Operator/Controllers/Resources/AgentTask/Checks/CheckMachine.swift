import InterlockAPI
import KubeCore
import Planning

/// The answer to a query.
enum MeasuredValue: Sendable, Hashable {
    case known(Double)
    /// With the reason.
    case unknown(String)
}

/// One check as a pure state machine that interprets each measurement.
///
/// A check passes when its value has stayed within the limits for long enough, and fails as soon as it can no longer
/// pass in time. Without a value it does neither, and that time does not count.
enum CheckMachine {
    static let defaultTime = Duration.seconds(600)

    /// Starts the check's time when its changes are done.
    static func started(_ status: CheckStatus, _ check: Verification, at now: Timestamp) -> CheckStatus {
        var next = status
        let from = now + (check.prometheus.map { QueryRange.lookback(of: $0.query) } ?? .zero)
        next.from = from
        next.until = from + (check.timeout?.duration ?? check.length + defaultTime)
        guard from > now else { return next }
        next.message = "measurement starts at \(from), when the query no longer contains values from before the change"
        return next
    }

    /// Starts the check if it has not started, or restarts it if it passed before the task made further changes.
    ///
    /// A running check is not restarted, because a task with many steps could otherwise postpone its result.
    ///
    /// - Parameter progress: the task's progress for a policy check; otherwise nil.
    static func current(_ status: CheckStatus, _ check: Verification, progress: Int?, at now: Timestamp) -> CheckStatus
    {
        let isOutdated = status.phase == .passed && status.progress != nil && status.progress != progress
        guard status.from == nil || isOutdated else { return status }
        var next = CheckStatus(name: status.name)
        next.baseline = status.baseline
        next.progress = progress
        return started(next, check, at: now)
    }

    /// How often the value is measured.
    static func interval(of check: Verification) -> Duration { min(max(check.length / 10, .seconds(10)), .seconds(60)) }

    /// When the next measurement is due; nil if the check has ended.
    static func nextMeasurement(_ status: CheckStatus, _ check: Verification) -> Timestamp? {
        guard !status.phase.isEnd else { return nil }
        return status.measuredAt.map { $0 + interval(of: check) } ?? status.from
    }

    static func measured(
        _ status: CheckStatus, check: Verification, value: MeasuredValue, at now: Timestamp
    ) -> CheckStatus {
        var next = status
        next.measuredAt = now
        switch value {
        case .unknown(let reason):
            if status.phase != .unknown { next.since = now }
            next.phase = .unknown
            next.value = nil
            next.message = reason
            return next
        case .known(let number):
            next.value = CheckLimits.text(number)
            if status.phase == .unknown, let since = status.since {
                next.until = status.until.map { $0 + (now - since) }
            }
            let limits = CheckLimits(check, baseline: status.baseline.flatMap(Double.init))
            guard let problem = limits.problem(with: number) else {
                return passing(next, earlier: status, check: check, at: now)
            }
            if status.phase != .failing { next.since = now }
            let isTooLate = next.until.map { now + check.length >= $0 } ?? false
            next.phase = isTooLate ? .failed : .failing
            next.message = problem
            return next
        }
    }

    private static func passing(
        _ measured: CheckStatus, earlier: CheckStatus, check: Verification, at now: Timestamp
    ) -> CheckStatus {
        var next = measured
        // A gap in the measurements, for example while no controller ran, does not count as time within the limits.
        let isContinuous = earlier.measuredAt.map { now - $0 <= max(interval(of: check) * 3, .seconds(120)) } ?? false
        if earlier.phase != .passing || !isContinuous { next.since = now }
        let since = next.since ?? now
        guard now - since < check.length else {
            next.phase = .passed
            next.message = nil
            return next
        }
        next.phase = .passing
        next.message = "within the limits since \(since), and must remain so until \(since + check.length)"
        return next
    }
}
