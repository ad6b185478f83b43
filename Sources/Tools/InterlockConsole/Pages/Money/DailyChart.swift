import HTML
import InterlockAPI
import InterlockClient

/// What each day has cost, stacked by namespace, agent or pool.
struct DailyChart {
    struct Series: Hashable {
        var name: String
        var amounts: [Money]
        var style: String = "series-rest"

        var sum: Money { amounts.reduce(.zero, +) }
    }

    /// More colours cannot be told apart.
    private static let mostSeries: Int = 6
    /// The amounts of days are rounded down, so their sum can be less than that of the month.
    private static let rounding: Money = Money(millionths: 10_000)

    let days: MonthDays
    let currency: String
    private(set) var series: [Series] = []
    /// Spent on days that the ledger does not name.
    let undated: Money
    private let begun: Int
    /// How much of the month is counted, from 0 to 1.
    private let elapsed: Double
    /// The forecast for the rest of the month; nil if there is none.
    var remaining: Money?

    /// - Parameter isWhole: whether the ledger still has all namespaces. Only then do its sums of days apply.
    init(_ ledger: SpendLedger, days: MonthDays, by grouping: CostStatement.Grouping, isWhole: Bool) {
        self.days = days
        currency = ledger.spec.currency
        begun = ledger.status.through.map(days.begun) ?? 0
        elapsed = ledger.status.through.map(days.place) ?? 1
        let zero = [Money](repeating: .zero, count: days.count)
        func sum(_ left: [Money], _ right: [Money]) -> [Money] { zip(left, right + zero).map(+) }
        var named: [String: [Money]] = [:]
        for spend in ledger.status.daily {
            let name = grouping.name(namespace: spend.namespace, pool: spend.pool, agent: spend.agent, in: ledger)
            named[name] = sum(named[name] ?? zero, spend.amounts)
        }
        let all = named.map { Series(name: $0, amounts: $1) }.sorted { ($1.sum, $0.name) < ($0.sum, $1.name) }
        series = all.prefix(Self.mostSeries).enumerated().map {
            Series(name: $1.name, amounts: $1.amounts, style: "series-\($0)")
        }
        let others = all.dropFirst(Self.mostSeries)
        if !others.isEmpty {
            series.append(Series(name: "\(others.count) more", amounts: others.map(\.amounts).reduce(zero, sum)))
        }
        let known = all.map(\.amounts).reduce(zero, sum)
        let rest = zip(isWhole ? days.amounts(ledger.status.days) : zero, known).map {
            $0 - $1 > Self.rounding ? $0 - $1 : .zero
        }
        if rest != zero {
            series.append(Series(name: all.isEmpty ? "All" : "Not broken down", amounts: rest, style: "series-unknown"))
        }
        let missing = (ledger.status.spent ?? .zero) - series.map(\.sum).reduce(.zero, +)
        undated = missing > Self.rounding * days.count ? missing : .zero
    }

    /// The sum of each day.
    var totals: [Money] { (0..<days.count).map { day in series.reduce(.zero) { $0 + $1.amounts[day] } } }

    /// The remaining forecast, spread evenly: the ledger does not say on which day each part of it falls.
    var expected: [Double] {
        let left = (1 - elapsed) * Double(days.count)
        return (0..<days.count).map { day in
            let part = min(1, max(0, Double(day + 1) - elapsed * Double(days.count)))
            return left > 0 ? max(0, remaining?.share ?? 0) * part / left : 0
        }
    }

    var html: [HTML] {
        let gap =
            "The chart omits \(undated.text) \(currency) of this month's spend, for which the ledger has no daily breakdown."
        let note = undated > .zero ? ConsoleParts.quiet(gap) : ""
        guard !series.isEmpty else { return [undated > .zero ? note : ConsoleParts.quiet("No spend was recorded.")] }
        let forecast = expected.contains { $0 > 0 } ? [("Forecast (daily average)", "expected")] : []
        return [chart.html, Chart.legend(series.map { ($0.name, $0.style) } + forecast), note, table]
    }

    private var chart: Chart {
        let totals = totals
        let (most, expected) = (totals.max() ?? .zero, expected)
        let highest = zip(totals, expected).map { $0.share + $1 }.max() ?? 0
        var chart = Chart(
            "Daily spend in \(days.title), up to \(most.text) \(currency)",
            scale: ChartScale(reaching: highest), marks: days.marks)
        let width = 1 / Double(days.count)
        for day in 0..<days.count {
            var below = 0.0
            for part in series where part.amounts[day] > .zero {
                let amount = part.amounts[day]
                chart.addBox(
                    x: (Double(day) + 0.12) * width, width: 0.76 * width, values: below...(below + amount.share),
                    style: part.style,
                    tip: "\(days.name(ofDay: day)), \(part.name): \(amount.text) of \(totals[day].text) \(currency)")
                below += amount.share
            }
            guard expected[day] > 0 else { continue }
            let amount = Money(millionths: Int64(min(expected[day], 9e12) * 1e6))
            chart.addBox(
                x: (Double(day) + 0.12) * width, width: 0.76 * width, values: below...(below + expected[day]),
                style: "expected", tip: "\(days.name(ofDay: day)), forecast: about \(amount.estimateText) \(currency)")
        }
        return chart
    }

    private var table: HTML {
        let totals = totals
        let rows = (0..<begun).map { day -> [HTML] in
            [HTML(days.name(ofDay: day)), HTML(totals[day].text)] + series.map { HTML($0.amounts[day].text) }
        }
        let table = ConsoleTable(
            caption: "Spend by day in \(currency)",
            columns: [.title("Day"), .number("Total in \(currency)")] + series.map { .number($0.name) }, rows: rows)
        return ConsoleParts.more("Show as a table", [table.html])
    }
}
