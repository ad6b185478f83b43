import KubeCore

/// When a ScheduledTask creates tasks.
///
/// A local time that clocks skip counts when they are put forward. Of one that clocks show twice, only the first counts, unless
/// the schedule has every hour.
public struct TaskSchedule: Sendable {
    private let schedule: CronSchedule
    private let zone: any TimeZoneRules

    private static let secondsOfDay: Int64 = 86_400
    /// Every schedule has a start within this time: 29 February can be eight years away.
    private static let longestSearch: Int64 = 8 * 366

    /// - Throws: the error, with what to write.
    public init(
        _ text: String, timeZone: String?, zones: any TimeZoneDatabase = SystemTimeZones()
    ) throws(CronProblem) {
        schedule = try CronSchedule(text, dialect: .cronJob)
        let name = timeZone ?? "UTC"
        guard let zone = zones.zone(named: name) else { throw CronProblem(zones.problem(withZone: name)) }
        self.zone = zone
    }

    /// The last start after `earliest`, and not after `now`.
    public func last(after earliest: Timestamp, atOrBefore now: Timestamp) -> Timestamp? {
        let (first, end) = (day(of: earliest) - 1, day(of: now) + 1)
        guard first <= end else { return nil }
        let days = stride(from: end, through: max(first, end - Self.longestSearch), by: -1)
        for day in days {
            if let start = starts(on: day).last(where: { $0 > earliest && $0 <= now }) { return start }
        }
        return nil
    }

    /// The first start after `now`.
    public func next(after now: Timestamp) -> Timestamp? {
        let today = day(of: now)
        for day in (today - 1)...(today + Self.longestSearch) {
            if let start = starts(on: day).first(where: { $0 > now }) { return start }
        }
        return nil
    }

    private func day(of time: Timestamp) -> Int64 {
        let second = time.microseconds.floorDivided(by: 1_000_000)
        return (second + zone.offset(at: second)).floorDivided(by: Self.secondsOfDay)
    }

    private func starts(on day: Int64) -> [Timestamp] {
        guard schedule.matches(day: day) else { return [] }
        return schedule.startMinutes.flatMap { minute in
            let instants = zone.instants(ofLocal: day * Self.secondsOfDay + minute * 60).sorted()
            return schedule.hasEveryHour ? instants : Array(instants.prefix(1))
        }.sorted().map { Timestamp(seconds: $0) }
    }
}
