import KubeCore
import Text

/// Dates as the axes and tables of charts have them.
enum CalendarText {
    private static let months: [String] = [
        "January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November",
        "December",
    ]

    /// `November 2026`.
    static func month(of time: Timestamp) -> String { "\(name(of: date(time))) \(date(time).year)" }

    /// `Nov 3`, in UTC.
    static func day(of time: Timestamp) -> String { "\(name(of: date(time)).prefix(3)) \(date(time).day)" }

    /// `14:05`, in UTC.
    static func clock(of time: Timestamp) -> String { String(time.description.dropFirst(11).prefix(5)) }

    private static func date(_ time: Timestamp) -> CivilDate {
        CivilDate(daysSinceEpoch: time.microseconds.floorDivided(by: 86_400_000_000))
    }

    private static func name(of date: CivilDate) -> String { months[Int(date.month) - 1] }
}
