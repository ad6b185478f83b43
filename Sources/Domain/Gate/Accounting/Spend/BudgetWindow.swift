import KubeCore
import Text

/// An hour, a day or a month of a time zone's calendar.
///
/// Windows of one kind and zone have no gaps and no overlaps. When clocks change, a day has 23 or 25 hours.
public struct BudgetWindow: Sendable, Hashable {
    public enum Kind: String, Sendable, Hashable, CaseIterable {
        case hour = "Hour"
        case day = "Day"
        case month = "Month"
    }

    public let kind: Kind
    public let start: Timestamp
    /// The first instant after it.
    public let end: Timestamp

    private init(_ kind: Kind, _ start: Int64, _ end: Int64) {
        self.kind = kind
        self.start = Timestamp(seconds: start)
        self.end = Timestamp(seconds: end)
    }

    /// The window that contains an instant.
    public static func containing(
        _ instant: Timestamp, kind: Kind, zone: any TimeZoneRules
    ) -> BudgetWindow {
        let second = instant.second
        switch kind {
        case .hour: return hour(of: second, in: zone)
        case .day, .month: return calendar(kind, of: second, in: zone)
        }
    }

    /// The window after this one.
    public func next(in zone: any TimeZoneRules) -> BudgetWindow {
        Self.containing(end, kind: kind, zone: zone)
    }

    /// Its length.
    public var seconds: Int64 { end.second - start.second }

    public func contains(_ instant: Timestamp) -> Bool { start <= instant && instant < end }

    /// The longest possible length of a window, in seconds. It is longer than the usual one where clocks change.
    public static func longestSeconds(_ kind: Kind, zone: any TimeZoneRules, near instant: Timestamp) -> Int64 {
        let length: Int64
        switch kind {
        case .hour: return 3_600
        case .day: length = 86_400
        case .month: length = 31 * 86_400
        }
        // Weekly samples over a year find every offset, because no zone changes its clocks and changes them back within
        // a week.
        let offsets = (0..<54).map { zone.offset(at: instant.second + $0 * 7 * 86_400) }
        return length + (offsets.max() ?? 0) - (offsets.min() ?? 0)
    }

    /// The calendar window that contains an instant. If clocks are set back across midnight, the local date can be the
    /// day before the window that has already begun, so neighboring windows are checked too.
    private static func calendar(_ kind: Kind, of second: Int64, in zone: any TimeZoneRules) -> BudgetWindow {
        let days = (second + zone.offset(at: second)).floorDivided(by: 86_400)
        let date = CivilDate(daysSinceEpoch: days)
        let begin = { (count: Int64) in
            // The first instant at which clocks show 00:00 on that date, or skip past it.
            let local = date.advanced(by: count, kind).daysSinceEpoch * 86_400
            return zone.instants(ofLocal: local).first ?? local
        }
        var (start, end) = (begin(0), begin(1))
        var count: Int64 = 0
        while end <= second, count < 3 {
            count += 1
            (start, end) = (end, begin(count + 1))
        }
        while start > second, count > -3 {
            count -= 1
            (start, end) = (begin(count), start)
        }
        return BudgetWindow(kind, start, end)
    }

    /// An hour on the clock. It ends early if clocks change in it.
    private static func hour(of second: Int64, in zone: any TimeZoneRules) -> BudgetWindow {
        let offset = zone.offset(at: second)
        let local = second + offset
        var start = local.floorDivided(by: 3_600) * 3_600 - offset
        var end = start + 3_600
        if zone.offset(at: start) != offset { start = change(after: start, until: second, in: zone) }
        if zone.offset(at: end - 1) != offset { end = change(after: second, until: end - 1, in: zone) }
        return BudgetWindow(.hour, start, end)
    }

    /// The first instant whose UTC offset differs from that at `earlier`. The offset at `later` must differ.
    private static func change(after earlier: Int64, until later: Int64, in zone: any TimeZoneRules) -> Int64 {
        let before = zone.offset(at: earlier)
        var (earlier, later) = (earlier, later)
        while later - earlier > 1 {
            let middle = earlier + (later - earlier) / 2
            if zone.offset(at: middle) == before { earlier = middle } else { later = middle }
        }
        return later
    }
}

extension Timestamp {
    /// Whole seconds since 1970, as statuses store them.
    var second: Int64 { microseconds.floorDivided(by: 1_000_000) }

    var secondRoundedUp: Int64 { -(-microseconds).floorDivided(by: 1_000_000) }
}

extension CivilDate {
    /// The date some days later, or the first day of the month some months later.
    fileprivate func advanced(by count: Int64, _ kind: BudgetWindow.Kind) -> CivilDate {
        guard kind == .month else { return CivilDate(daysSinceEpoch: daysSinceEpoch + count) }
        let months = year * 12 + month - 1 + count
        let year = months.floorDivided(by: 12)
        return CivilDate(year: year, month: months - year * 12 + 1, day: 1)
    }
}
