import HTML
import InterlockAPI
import KubeCore

/// The spend of a month as it adds up, where it is heading, and its budget.
struct ForecastChart {
    let days: MonthDays
    /// Of each day.
    let amounts: [Money]
    let spent: Money
    /// All cost until then is counted.
    let through: Timestamp
    let forecast: Money?
    let budget: Money?
    let currency: String

    /// The sum at the end of each day that has begun, from the first day that is on record. Money without a day was spent
    /// before that one.
    var sums: [(day: Int, sum: Money)] {
        var sum = spent
        var sums: [(day: Int, sum: Money)] = []
        let undated = spent - amounts.reduce(.zero, +) > Money(1)
        let first = undated ? amounts.firstIndex { $0 > .zero } ?? amounts.count : 0
        for day in (0..<min(amounts.count, days.begun(at: through))).reversed() where day >= first {
            sums.append((day, max(.zero, sum)))
            sum = sum - amounts[day]
        }
        return sums.reversed()
    }

    var html: [HTML] {
        let now = days.place(of: through)
        let ahead = now < 1 ? forecast : nil
        let tone: Tone = ahead.flatMap { end in budget.map { end > $0 } } == true ? .danger : .info
        let most = [spent, ahead, budget].compactMap(\.self).max() ?? .zero
        let words = [
            "\(spent.estimateText) \(currency) spent",
            ahead.map { "\($0.estimateText) forecast for the end of the month" },
            budget.map { "the budget is \($0.limitText)" },
        ]
        var chart = Chart(
            words.compactMap(\.self).joined(separator: ", "), scale: ChartScale(reaching: most.share * 1.05),
            marks: days.marks)
        let sums = sums
        let points = sums.map { Chart.Point(min(now, Double($0.day + 1) / Double(days.count)), $0.sum.share) }
        chart.addLine((sums.first?.day == 0 ? [(0, 0)] : []) + points, style: Tone.info.style, isFilled: true)
        if let budget { chart.addLimit(budget.share, name: "Budget \(budget.limitText)", tone: .plain) }
        if let ahead {
            chart.addLine([(now, spent.share), (1, ahead.share)], style: "dashed \(tone.style)")
            chart.addDot(
                at: (1, ahead.share), style: "open \(tone.style)", tip: "Forecast: \(ahead.estimateText) \(currency)")
        }
        chart.addDot(at: (now, spent.share), style: Tone.info.style, tip: "Spent: \(spent.estimateText) \(currency)")
        let legend =
            [("Spent \(spent.estimateText)", Tone.info.style)]
            + (ahead.map { [("Forecast \($0.estimateText)", "faint \(tone.style)")] } ?? [])
        let table = ConsoleTable(
            caption: "Cumulative spend by day in \(currency)",
            columns: [.title("Day"), .number("Total in \(currency)")],
            rows: sums.map { [HTML(days.name(ofDay: $0.day)), HTML($0.sum.text)] })
        return [
            chart.html, Chart.legend(legend), sums.isEmpty ? "" : ConsoleParts.more("Show as a table", [table.html]),
        ]
    }
}
