import KubeCore
import Text

/// The clocks of one place.
public protocol TimeZoneRules: Sendable {
    /// How many seconds local time is ahead of UTC, with daylight saving.
    func offset(at seconds: Int64) -> Int64
}

/// Time zones by name.
public protocol TimeZoneDatabase: Sendable {
    /// Nil if there is no zone with this IANA name.
    func zone(named name: String) -> (any TimeZoneRules)?

    /// Why the database cannot tell whether it has this zone, and what to do; nil if it can.
    func failure(readingZone name: String) -> String?
}

extension TimeZoneDatabase {
    public func failure(readingZone name: String) -> String? { nil }
}

/// A zone whose clocks never change.
public struct FixedOffset: TimeZoneRules, Hashable {
    public let seconds: Int64

    public init(seconds: Int64) {
        self.seconds = seconds
    }

    public static let utc = FixedOffset(seconds: 0)

    public func offset(at instant: Int64) -> Int64 { seconds }
}

extension TimeZoneRules {
    /// The instants at which clocks show a local time, given as seconds since 1970 as if it were UTC.
    ///
    /// Usually one. Two where clocks are put back and show it twice. Where clocks skip it: the instant at which they
    /// are put forward.
    func instants(ofLocal local: Int64) -> [Int64] {
        // No zone is more than 15 hours from UTC, and none changes twice within this span.
        let reach: Int64 = 26 * 3_600
        let (before, after) = (offset(at: local - reach), offset(at: local + reach))
        if before == after { return [local - before] }
        let candidates = [local - before, local - after].filter { offset(at: $0) == local - $0 }
        if !candidates.isEmpty { return candidates.sorted() }
        var (earlier, later) = (local - reach, local + reach)
        while later - earlier > 1 {
            let middle = earlier + (later - earlier) / 2
            if offset(at: middle) == before { earlier = middle } else { later = middle }
        }
        return [later]
    }
}

/// The parts of a date that schedules need.
struct CivilDay {
    let month: Int64
    let day: Int64
    /// Sunday is 0.
    let weekday: Int64

    /// - Parameter number: days since 1970-01-01, a Thursday.
    init(_ number: Int64) {
        let date = CivilDate(daysSinceEpoch: number)
        month = date.month
        day = date.day
        weekday = number + 4 - (number + 4).floorDivided(by: 7) * 7
    }
}
