import InterlockAPI
import KubeCore

/// The days of a ledger's month, which begin at midnight in its time zone.
struct MonthDays: Sendable {
    let count: Int
    private let start: Timestamp
    private let end: Timestamp

    init?(of spec: SpendLedgerSpec) {
        guard let start = spec.start, let end = spec.end, start < end else { return nil }
        self.start = start
        self.end = end
        count = min(32, max(1, Self.days(end - start)))
    }

    /// Days of 23 and 25 hours count as one.
    private static func days(_ length: Duration) -> Int { Int((length.components.seconds + 43_200) / 86_400) }

    /// The amount of each day.
    func amounts(_ days: [SpentAmount]) -> [Money] {
        var amounts = [Money](repeating: .zero, count: count)
        for day in days {
            guard let since = day.since, since >= start, Self.days(since - start) < count else { continue }
            amounts[Self.days(since - start)] = day.amount
        }
        return amounts
    }

    /// `Nov 3`. The first day is the first of the month in the middle of the period, in every time zone.
    func name(ofDay index: Int) -> String { "\(CalendarText.month(of: middle).prefix(3)) \(index + 1)" }

    var title: String { CalendarText.month(of: middle) }

    private var middle: Timestamp { start + (end - start) / 2 }

    /// From 0 at the beginning of the month to 1 at its end.
    func place(of time: Timestamp) -> Double { min(1, max(0, (time - start) / (end - start))) }

    /// The number of days that have begun.
    func begun(at time: Timestamp) -> Int { Int((place(of: time) * Double(count)).rounded(.up)) }

    /// The name of each seventh day, below its middle.
    var marks: [(x: Double, text: String)] {
        stride(from: 0, to: count, by: 7).map { ((Double($0) + 0.5) / Double(count), name(ofDay: $0)) }
    }
}
