import InterlockAPI
import KubeCore

/// An upper bound for the time that a schedule keeps pods running.
///
/// It depends only on the length of a period, because the time zone of a schedule is often that of a controller, and a
/// missed run can start late. A run counts in the month in which it starts.
struct Duty: Sendable, Hashable {
    private let runSeconds: Int64
    private let startsPerHour: Int64
    private let startsPerDay: Int64
    private let days: StartDays
    /// The most runs at a time.
    private(set) var concurrentRuns: Int = 1

    private static let hour: Int64 = 3_600
    private static let day: Int64 = 86_400

    /// - Parameters:
    ///   - deadline: of one run.
    ///   - overlaps: whether a run can start before the previous one has ended.
    init(_ schedule: CronSchedule, deadline: DurationString, overlaps: Bool) {
        runSeconds = min(max(1, deadline.milliseconds / 1_000), 1 << 31)
        startsPerHour = Int64(schedule.minutes.nonzeroBitCount)
        startsPerDay = startsPerHour * Int64(schedule.hours.nonzeroBitCount)
        days = schedule.startDays
        guard overlaps else { return }
        let minutes = schedule.startMinutes
        let gaps = zip(minutes, minutes.dropFirst() + minutes.prefix(1).map { $0 + 24 * 60 }).map { ($1 - $0) * 60 }
        let gap = gaps.min() ?? 60
        // Runs overlap across the ends of months, and a day of the month can recur after 28 days.
        let runs = min((runSeconds + gap - 1) / gap, starts(within: runSeconds, monthLength: 28))
        concurrentRuns = Int(max(1, runs))
    }

    /// For how long `concurrentRuns` runs together cost as much as all runs in a period of this length.
    func seconds(within length: Int64) -> Int64 {
        let length = min(max(0, length), 1 << 40)
        // A day or month in which clocks go back is an hour longer, but has no additional night.
        let rest = length % Self.day
        let isLongDay = length > Self.day && rest <= Self.hour && startsPerDay < 24 * startsPerHour
        let total = Int128(starts(within: isLongDay ? length - rest : length, monthLength: 31)) * Int128(runSeconds)
        let runs = Int128(concurrentRuns)
        return min(length, Int64(clamping: (total + runs - 1) / runs))
    }

    /// In the month of `Money.hoursPerMonth`, which plans show.
    var secondsPerMonth: Int64 { seconds(within: Int64(Money.hoursPerMonth) * Self.hour) }

    /// Whether the runs can fill all the time.
    var isConstant: Bool { seconds(within: 31 * Self.day) == 31 * Self.day }

    /// Whether it can run longer than another duty in a day or in a month.
    func exceeds(_ other: Duty) -> Bool {
        [Self.day, 31 * Self.day].contains { seconds(within: $0) > other.seconds(within: $0) }
    }

    private func starts(within length: Int64, monthLength: Int64) -> Int64 {
        let (whole, rest) = length.quotientAndRemainder(dividingBy: Self.day)
        func starts(inDays count: Int64) -> Int64 { startsPerDay * days.most(in: count, monthLength: monthLength) }
        let inRest = startsPerHour * ((rest + Self.hour - 1) / Self.hour)
        return min(starts(inDays: whole + 1), starts(inDays: whole) + inRest)
    }
}

/// How many days of the week and of the month a schedule names.
struct StartDays: Sendable, Hashable {
    let perWeek: Int
    let perMonth: Int
    /// Whether a day must match both fields. Otherwise one is enough.
    let needsBoth: Bool

    /// The most matching days among consecutive ones.
    ///
    /// - Parameter monthLength: the number of days within which no day of the month recurs.
    func most(in count: Int64, monthLength: Int64) -> Int64 {
        func most(_ named: Int, per period: Int64) -> Int64 {
            count / period * min(Int64(named), period) + min(Int64(named), count % period)
        }
        let byWeek = most(perWeek, per: 7)
        let byMonth = most(perMonth, per: monthLength)
        return needsBoth ? min(byWeek, byMonth) : min(count, byWeek + byMonth)
    }
}
