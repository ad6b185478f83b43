import KubeCore
import Testing

@testable import Gate

@Suite("Cron schedules")
struct CronScheduleTests {
    struct Case: Sendable, CustomTestStringConvertible {
        var schedule: String
        var now: String
        /// The last start at or before `now`.
        var start: String
        var testDescription: String { "\(schedule) at \(now)" }

        init(_ schedule: String, _ now: String, _ start: String) {
            (self.schedule, self.now, self.start) = (schedule, now, start)
        }
    }

    /// 2026-01-01 is a Thursday.
    static let cases: [Case] = [
        Case("0 20 * * *", "2026-01-01T20:00:00Z", "2026-01-01T20:00:00Z"),
        Case("0 20 * * *", "2026-01-01T19:59:59Z", "2025-12-31T20:00:00Z"),
        Case("* * * * *", "2026-01-01T12:34:56Z", "2026-01-01T12:34:00Z"),
        Case("*/15 * * * *", "2026-01-01T12:44:00Z", "2026-01-01T12:30:00Z"),
        Case("5-20/5 * * * *", "2026-01-01T12:59:00Z", "2026-01-01T12:20:00Z"),
        Case("5-20/7 * * * *", "2026-01-01T12:59:00Z", "2026-01-01T12:19:00Z"),
        Case("0,30 9-17 * * *", "2026-01-01T23:00:00Z", "2026-01-01T17:30:00Z"),
        Case("0 0 * * 1-5", "2026-01-04T12:00:00Z", "2026-01-02T00:00:00Z"),
        Case("0 0 * * mon-fri", "2026-01-04T12:00:00Z", "2026-01-02T00:00:00Z"),
        Case("0 0 * * SUN", "2026-01-05T12:00:00Z", "2026-01-04T00:00:00Z"),
        Case("0 0 * * 0", "2026-01-05T12:00:00Z", "2026-01-04T00:00:00Z"),
        Case("0 0 * * 7", "2026-01-05T12:00:00Z", "2026-01-04T00:00:00Z"),
        Case("0 0 * * 5-7", "2026-01-05T12:00:00Z", "2026-01-04T00:00:00Z"),
        Case("0 0 1 jan *", "2026-06-01T00:00:00Z", "2026-01-01T00:00:00Z"),
        Case("0 0 31 * *", "2026-03-15T00:00:00Z", "2026-01-31T00:00:00Z"),
        Case("0 0 29 2 *", "2024-12-31T00:00:00Z", "2024-02-29T00:00:00Z"),
        // Day of month or day of week, where both are restricted.
        Case("0 0 13 * fri", "2026-01-14T00:00:00Z", "2026-01-13T00:00:00Z"),
        Case("0 0 13 * fri", "2026-01-11T00:00:00Z", "2026-01-09T00:00:00Z"),
        // Both, where one begins with a star: an odd day that is a Monday.
        Case("0 0 */2 * mon", "2026-01-13T00:00:00Z", "2026-01-05T00:00:00Z"),
        Case("@weekly", "2026-01-06T09:00:00Z", "2026-01-04T00:00:00Z"),
        Case("10/20 * * * *", "2026-01-01T12:59:00Z", "2026-01-01T12:50:00Z"),
        Case("0 0 ? * tue", "2026-01-09T00:00:00Z", "2026-01-06T00:00:00Z"),
        // Monday, Wednesday and Friday, and not the Sunday that 7 is.
        Case("0 0 * * 1/2", "2026-01-04T12:00:00Z", "2026-01-02T00:00:00Z"),
        Case("0 0 * * *", "2026-01-02T00:00:00Z", "2026-01-02T00:00:00Z"),
        Case("  0   20 * *  * ", "2026-01-01T21:00:00Z", "2026-01-01T20:00:00Z"),
        Case("0 0 30 2 mon", "2026-02-24T00:00:00Z", "2026-02-23T00:00:00Z"),
    ]

    @Test("a schedule starts at exactly the minutes of its fields", arguments: cases)
    func starts(test: Case) throws {
        let schedule = try CronSchedule(test.schedule)
        let now = try #require(Timestamp(parsing: test.now))
        let start = schedule.lastStart(
            atOrBefore: now.microseconds / 1_000_000, in: FixedOffset.utc, reach: 366 * 86_400)
        #expect(start.map { Timestamp(seconds: $0).description } == test.start)
    }

    @Test("no start is further back than the reach")
    func reach() throws {
        let schedule = try CronSchedule("0 0 1 1 *")
        #expect(schedule.lastStart(atOrBefore: 3_600, in: FixedOffset.utc, reach: 3_600) == 0)
        #expect(schedule.lastStart(atOrBefore: 3_601, in: FixedOffset.utc, reach: 3_600) == nil)
    }

    static let mistakes: [(String, String)] = [
        (
            "0 20 * *",
            "has 4 fields instead of five (minute, hour, day of month, month and day of week); use a schedule such as 0 20 * * 1-5"
        ),
        ("", "has 0 fields instead of five"),
        ("0 0 20 * * *", "has 6 fields"),
        ("@Weekly", "\"@Weekly\" is not a five-field schedule; use 0 0 * * 0"),
        ("@every 2h", "\"@every 2h\" is not a five-field schedule; use a schedule such as 0 20 * * 1-5"),
        ("0 20 *\t* mon", "contains a tab, a line break or other special whitespace; separate its fields with spaces"),
        ("0 20\u{A0}* * mon", "contains a tab, a line break or other special whitespace"),
        ("TZ=Europe/Berlin 0 20 * * *", "cannot contain TZ=; set timeZone instead"),
        ("60 * * * *", "minute: \"60\" is not a number from 0 to 59"),
        ("-1 * * * *", "minute: \"\" is not a number from 0 to 59"),
        ("0 24 * * *", "hour: \"24\" is not a number from 0 to 23"),
        ("0 0 0 * *", "day of month: \"0\" is not a number from 1 to 31"),
        ("0 0 * 13 *", "month: \"13\" is not a number from 1 to 12 or a name such as jan"),
        ("0 0 * mon *", "month: \"mon\" is not a number from 1 to 12 or a name such as jan"),
        ("0 0 * * 8", "day of week: \"8\" is not a number from 0 to 7 or a name such as sun"),
        ("0 0 L * *", "day of month: L and W (the last day, the nearest weekday) are not supported"),
        ("0 0 L-3 * *", "day of month: L and W"), ("0 0 15W * *", "day of month: L and W"),
        ("0 0 * * 5L", "day of week: L and W"),
        ("0 0 * * 5#2", "day of week: # (the nth day of week in a month) is not supported"),
        ("0 22-2 * * *", "hour: 22-2 is a descending range; use 22-23,0-2"),
        ("0 0 * * sat-sun", "day of week: sat-sun is a descending range; use sat-7,0-sun"),
        ("*/0 * * * *", "minute: a step must be a positive integer, not \"0\""),
        ("*/x * * * *", "minute: a step must be a positive integer"),
        ("*/5/5 * * * *", "minute: \"*/5/5\" has more than one step"),
        ("1-2-3 * * * *", "minute: \"1-2-3\" is not a valid range"), ("1,,2 * * * *", "minute: \"\" is not a number"),
        ("** * * * *", "minute: \"**\" is not a number"), ("٣ * * * *", "minute: \"٣\" is not a number"),
        ("00000 * * * *", "minute: \"00000\" is not a number"),
        ("0 0 30 2 *", "specifies days that do not occur in any of its months"),
        ("0 0 31 4,6,9,11 *", "specifies days that do not occur in any of its months"),
    ]

    @Test("other texts are rejected with what to write", arguments: mistakes)
    func mistake(text: String, message: String) {
        do throws(CronProblem) {
            _ = try CronSchedule(text)
            Issue.record("was read")
        } catch {
            #expect(error.description.hasPrefix(message), "\(error)")
        }
    }

    @Test("a schedule equals a search minute by minute")
    func walked() throws {
        let texts = ["7 */5 * * *", "0 0 13 * 5", "*/20 8-10 * 2-4 1,3", "59 23 28-31 * *", "0 12 */10 * */3"]
        for text in texts {
            let schedule = try CronSchedule(text)
            var last: Int64?
            // From Monday 2026-01-05 on, for eleven weeks.
            let first: Int64 = 1_767_571_200
            for minute in stride(from: first, to: first + 77 * 86_400, by: 60) {
                let (day, time) = (minute / 86_400, minute % 86_400 / 60)
                let isStart =
                    schedule.matches(day: day) && schedule.hours & 1 << UInt64(time / 60) != 0
                    && schedule.minutes & 1 << UInt64(time % 60) != 0
                if isStart { last = minute }
                guard minute % 4_020 == 0, let last else { continue }
                #expect(
                    schedule.lastStart(atOrBefore: minute + 59, in: FixedOffset.utc, reach: 80 * 86_400) == last,
                    "\(text)")
            }
        }
    }
}
