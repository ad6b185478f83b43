import InterlockAPI
import KubeCore

/// A time window without changes, with its parsed schedule.
struct Freeze: Sendable {
    enum Period: Sendable {
        case once(start: Timestamp, end: Timestamp)
        case scheduled(CronSchedule, seconds: Int64, zone: any TimeZoneRules)
    }

    /// When changes are allowed again.
    enum End: Sendable, Hashable {
        case at(Timestamp)
        /// Windows follow each other without a gap for as long as was searched.
        case notBefore(Timestamp)
    }

    /// The longest scheduled window: a leap year.
    static let longest = DurationString.hours(8_784)

    let name: String
    let period: Period

    /// When the active freeze ends; nil if none is active. Windows without a gap between them count as one.
    func end(at now: Timestamp) -> End? {
        switch period {
        case .once(let start, let end): return start <= now && now < end ? .at(end) : nil
        case .scheduled(let schedule, let seconds, let zone):
            let instant = now.microseconds.floorDivided(by: 1_000_000)
            // A window that began 60 s ago and lasts 60 s is over.
            guard let start = schedule.lastStart(atOrBefore: instant, in: zone, reach: seconds - 1) else { return nil }
            var end = start + seconds
            for _ in 0..<Self.maximumWindows {
                guard let next = schedule.lastStart(atOrBefore: end, in: zone, reach: seconds - 1), next + seconds > end
                else { return .at(Timestamp(seconds: end)) }
                end = next + seconds
                // Stops searching, because an end that far away is not useful to report.
                if end - instant > 2 * Self.longest.milliseconds / 1_000 { break }
            }
            return .notBefore(Timestamp(seconds: end))
        }
    }

    private static let maximumWindows = 1_000
}

extension Freeze {
    /// - Throws: the error, with the field of the window.
    init(_ window: FreezeWindow, zones: any TimeZoneDatabase) throws(PolicyProblem) {
        name = window.name
        guard let text = window.schedule else {
            if window.duration != nil || window.timeZone != nil {
                throw PolicyProblem(field: "", message: "has a duration or timeZone without a schedule")
            }
            guard let start = window.start, let end = window.end else {
                throw PolicyProblem(field: "", message: "requires a start and an end, or a schedule and a duration")
            }
            guard start < end else { throw PolicyProblem(field: ".end", message: "must be after start") }
            period = .once(start: start, end: end)
            return
        }
        if window.start != nil || window.end != nil {
            throw PolicyProblem(field: "", message: "has both a schedule and a start or end; use one of them")
        }
        guard let duration = window.duration else {
            throw PolicyProblem(field: ".duration", message: "is required: it sets how long each window lasts")
        }
        guard duration >= .minutes(1), duration <= Self.longest else {
            throw PolicyProblem(field: ".duration", message: "must be between 1m and \(Self.longest), not \(duration)")
        }
        let zoneName = window.timeZone ?? "UTC"
        guard let zone = zones.zone(named: zoneName) else {
            throw PolicyProblem(field: ".timeZone", message: zones.problem(withZone: zoneName))
        }
        do throws(CronProblem) {
            // Rounds up, so that a fraction of a second is part of the freeze.
            period = .scheduled(
                try CronSchedule(text, dialect: .crontab), seconds: (duration.milliseconds + 999) / 1_000, zone: zone)
        } catch {
            throw PolicyProblem(field: ".schedule", message: error.description)
        }
    }
}
