import KubeCore

/// Start times in local time, as in crontab(5): minute, hour, day of month, month, day of week.
///
/// Fields have numbers, names of months and days (`jan`, `mon`), `*` or `?`, ranges (`1-5`), steps (`9-17/2`, `*/15`,
/// `5/15`), and lists of these. Sunday is 0 and 7. Names such as `@daily` stand for five fields. If day of month and day
/// of week are both restricted, a day needs to match only one of them. `L`, `W`, `#`, `@every` and `TZ=` are errors.
public struct CronSchedule: Sendable, Hashable {
    /// Crons disagree on whether `*/2` restricts a field of days.
    public enum Dialect: Sendable {
        /// It does not, like every field that begins with `*`. Stored freezes depend on this.
        case crontab
        /// It does. Only a field with a plain `*` in its list is not restricted.
        case cronJob

        fileprivate func restricts(_ field: Substring) -> Bool {
            switch self {
            case .crontab: !field.hasPrefix("*") && !field.hasPrefix("?")
            case .cronJob: !field.split(separator: ",").contains { ["*", "?", "*/1", "?/1"].contains($0) }
            }
        }
    }

    /// One bit for each value that matches.
    let minutes: UInt64
    let hours: UInt64
    private let days: UInt64
    private let months: UInt64
    private let weekdays: UInt64
    private let needsBothDays: Bool

    /// - Throws: an error with what to write.
    public init(_ written: String, dialect: Dialect = .crontab) throws(CronProblem) {
        let text = Self.nicknames[written] ?? written
        let fields = text.split(separator: " ", omittingEmptySubsequences: true)
        if text.contains("=") {
            throw CronProblem("cannot contain TZ=; set timeZone instead")
        }
        if text.hasPrefix("@") {
            let meant = Self.nicknames[text.lowercased()] ?? "a schedule such as 0 20 * * 1-5"
            throw CronProblem("\"\(text.prefix(20))\" is not a five-field schedule; use \(meant)")
        }
        if text.unicodeScalars.contains(where: { $0 != " " && $0.properties.isWhitespace }) {
            throw CronProblem(
                "contains a tab, a line break or other special whitespace; separate its fields with spaces")
        }
        guard fields.count == 5 else {
            throw CronProblem(
                """
                has \(fields.count) fields instead of five (minute, hour, day of month, month and day of week); use \
                a schedule such as 0 20 * * 1-5
                """)
        }
        minutes = try CronField.minute.bits(of: fields[0])
        hours = try CronField.hour.bits(of: fields[1])
        days = try CronField.day.bits(of: fields[2])
        months = try CronField.month.bits(of: fields[3])
        let named = try CronField.weekday.bits(of: fields[4])
        weekdays = named & 1 << 7 == 0 ? named : named | 1
        needsBothDays = !dialect.restricts(fields[2]) || !dialect.restricts(fields[4])
        guard hasStart else { throw CronProblem("specifies days that do not occur in any of its months") }
    }

    private static let nicknames = [
        "@yearly": "0 0 1 1 *", "@annually": "0 0 1 1 *", "@monthly": "0 0 1 * *", "@weekly": "0 0 * * 0",
        "@daily": "0 0 * * *", "@midnight": "0 0 * * *", "@hourly": "0 * * * *",
    ]

    /// True only if it has every start of another schedule.
    func includes(_ other: CronSchedule) -> Bool {
        (other.needsBothDays || !needsBothDays)
            && [\CronSchedule.minutes, \.hours, \.days, \.months, \.weekdays].allSatisfy {
                other[keyPath: $0] & ~self[keyPath: $0] & ($0 == \.weekdays ? 0x7F : .max) == 0
            }
    }

    /// - Parameter time: on the clock of the schedule, as if that were UTC.
    func starts(atLocal time: Timestamp) -> Bool {
        let minute: Int64 = max(0, time.second) / 60
        return minutes & 1 << UInt64(minute % 60) != 0 && hours & 1 << UInt64(minute / 60 % 24) != 0
            && matches(day: minute / 1_440)
    }

    /// Whether it starts on this day.
    func matches(day number: Int64) -> Bool {
        let date = CivilDay(number)
        guard months & 1 << UInt64(date.month) != 0 else { return false }
        let isDay = days & 1 << UInt64(date.day) != 0
        let isWeekday = weekdays & 1 << UInt64(date.weekday) != 0
        return needsBothDays ? isDay && isWeekday : isDay || isWeekday
    }

    /// The days on which it can start, whatever the month.
    var startDays: StartDays {
        StartDays(perWeek: (weekdays & 0x7F).nonzeroBitCount, perMonth: days.nonzeroBitCount, needsBoth: needsBothDays)
    }

    var hasEveryHour: Bool { hours == 1 << 24 - 1 }

    /// Whether any day matches. Each month has every day of the week.
    private var hasStart: Bool {
        if !needsBothDays { return true }
        let longest: [UInt64] = [31, 29, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]
        return longest.enumerated().contains { index, length in
            months & 1 << UInt64(index + 1) != 0 && days & ((1 << (length + 1)) - 1) != 0
        }
    }
}

/// An error in a schedule.
public struct CronProblem: Error, Sendable, Hashable, CustomStringConvertible {
    public let description: String

    init(_ description: String) {
        self.description = description
    }
}
