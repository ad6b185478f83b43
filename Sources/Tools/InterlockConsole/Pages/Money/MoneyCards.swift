import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// The forecast, the budgets and the table of the Cost page.
struct MoneyCards {
    let statement: CostStatement
    let uses: [BudgetGauge]
    let address: PageAddress

    /// The fullest first.
    private var monthly: [BudgetGauge] {
        uses.filter { $0.window == .month }.sorted { ($1.percent ?? -1, $0.policy) < ($0.percent ?? -1, $1.policy) }
    }

    var closings: [HTML] {
        let messages = statement.closings.sorted { $0.key < $1.key }.flatMap(\.value).map(\.message)
        guard !messages.isEmpty else { return [] }
        let more = messages.count > 5 ? ["and \(messages.count - 5) more"] : []
        return [
            ConsoleParts.notice(
                .wait, HTML("ul", ["class": "links"], (messages.prefix(5) + more).map { HTML("li", [:], HTML($0)) }))
        ]
    }

    /// A budget counts only what its policy matches, so its line is drawn over its own ledger and never over all spend.
    func forecast(of whole: [(ledger: SpendLedger, chart: DailyChart)]) -> HTML {
        let budgets = monthly.filter { $0.per == .policy && $0.spent != nil }
        let chosen = address["budget"] == "*" ? nil : budgets.first { $0.policy == address["budget"] } ?? budgets.first
        let charts = chosen.map { [Self.chart(of: $0)] } ?? whole.map(chart)
        guard charts.contains(where: { $0 != nil }) else { return "" }
        let offered = budgets.enumerated().filter { $0 < 4 || $1.policy == chosen?.policy }.map(\.element.policy)
        let tabs = (["*"] + offered).map {
            ConsoleParts.Tab(
                title: $0 == "*" ? "All spend" : $0, address: address.with("budget", $0),
                isCurrent: $0 == chosen?.policy ?? "*")
        }
        return ConsoleParts.card(
            "Forecast", id: "forecast", aside: budgets.isEmpty ? "" : ConsoleParts.tabs("Forecast for", tabs),
            charts.flatMap { $0?.html ?? [] })
    }

    private static func chart(of use: BudgetGauge) -> ForecastChart? {
        guard let ledger = use.ledger, let days = MonthDays(of: ledger.spec), let through = ledger.status.through,
            let spent = use.spent
        else { return nil }
        return ForecastChart(
            days: days, amounts: days.amounts(ledger.status.days), spent: spent, through: through,
            forecast: use.committed.map { spent + $0 }, budget: use.limit, currency: use.currency)
    }

    private func chart(of ledger: SpendLedger, _ daily: DailyChart) -> ForecastChart? {
        guard let through = ledger.status.through,
            let total = statement.totals.first(where: { $0.currency == daily.currency })
        else { return nil }
        return ForecastChart(
            days: daily.days, amounts: daily.totals, spent: total.spent, through: through, forecast: total.forecast,
            budget: nil, currency: total.currency)
    }

    var budgets: HTML { Self.card("Monthly budgets", id: "budgets", monthly) }

    var limits: HTML { Self.card("Daily and hourly budgets", id: "limits", uses.filter { $0.window != .month }) }

    private static func card(_ title: String, id: String, _ uses: [BudgetGauge]) -> HTML {
        guard !uses.isEmpty else { return "" }
        let items = uses.map { use in
            let name = ConsoleParts.inline([
                ConsoleParts.link(use.policy, to: PolicyFacts.address(of: use.policy)),
                use.enforcement == .enforce ? "" : PolicyFacts.badge(use.enforcement),
                HTML("span", ["class": "quiet"], ConsoleParts.amounts(use.limitText)),
            ])
            let percent = HTML("strong", [:], HTML(use.percent.map { "\($0) %" } ?? ""))
            return HTML(
                "li", ["class": "budget"], HTML("div", ["class": "spread"], name, percent), use.bar,
                ConsoleParts.quiet(use.useText))
        }
        let legend = Chart.legend(
            uses.contains { $0.committed != nil }
                ? [("Spent", Tone.info.style), ("Committed", "faint \(Tone.info.style)"), ("Alert", "mark")]
                : [("Used", Tone.info.style), ("Alert", "mark")])
        return ConsoleParts.card(title, id: id, aside: legend, [HTML("ul", ["class": "budgets"], items)])
    }

    var breakdown: HTML {
        let rows = statement.rows.sorted { ($0.currency, $1.spent, $0.name) < ($1.currency, $0.spent, $1.name) }
        guard !rows.isEmpty else { return "" }
        let totals = Dictionary(statement.totals.map { ($0.currency, $0.spent.share) }) { first, _ in first }
        let hasBudgets = rows.contains { $0.budget != nil }
        let paging = Paging(total: rows.count, at: address)
        let cells = rows[paging.range].map { row -> [HTML] in
            let total = totals[row.currency] ?? 0
            let percent = total > 0 ? Int(min(100, max(0, row.spent.share / total * 100)).rounded()) : 0
            let bar = Bar(label: "\(percent) % of the spend", parts: [.init(amount: row.spent.share)], total: total)
            return [
                HTML(row.name), HTML("div", ["class": "share"], bar.html, HTML("span", [:], "\(percent) %")),
                ConsoleParts.amounts("\(row.spent.estimateText) \(row.currency)"),
                row.forecast.map { HTML($0.estimateText) } ?? ConsoleParts.unknown,
                HTML(row.budget?.limitText ?? ""), HTML(row.left?.remainderText ?? ""),
            ]
        }
        let name = statement.grouping.rawValue
        let table = ConsoleTable(
            caption: "Spend by \(name)",
            columns: [
                .title(name.prefix(1).uppercased() + name.dropFirst()), .prose("Share"), .number("Spent"),
                .number("Forecast"),
            ] + (hasBudgets ? [.number("Budget"), .number("Remaining")] : []), rows: cells)
        return HTML([ConsoleParts.card("By \(name)", id: "breakdown", [table.html]), paging.html])
    }
}
