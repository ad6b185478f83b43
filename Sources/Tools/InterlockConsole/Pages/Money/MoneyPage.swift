import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// The Cost page: a month's spend, its forecast, and its budgets.
struct MoneyPage {
    let month: CostMonth
    /// Of all months.
    let ledgers: [SpendLedger]
    let policies: [GuardPolicy]
    /// Nil if the visitor may not read them.
    let pools: [GPUNodePool]?
    /// Nil for the whole cluster.
    let namespaces: [String]?
    let address: PageAddress
    let now: Timestamp

    private static let groupings: [(CostStatement.Grouping, title: String)] = [
        (.namespace, "Namespace"), (.team, "Team"), (.agent, "Agent"), (.pool, "Pool or workload"),
    ]

    var grouping: CostStatement.Grouping {
        Self.groupings.first { $0.0.rawValue == address["by"] }?.0 ?? .namespace
    }

    private var shown: [SpendLedger] { ledgers.map { $0.only(in: namespaces) } }

    var statement: CostStatement {
        CostStatement(grouping, of: month, ledgers: shown, policies: policies, now: now)
    }

    var page: ConsolePage {
        let statement = statement
        let uses = policies.sorted { $0.metadata.name < $1.metadata.name }.flatMap {
            BudgetGauge.all(of: $0, in: month, ledgers: ledgers, now: now)
        }
        // One for each currency.
        let whole = shown.filter { $0.spec.policy == nil && CostMonth(of: $0.spec) == month }
            .sorted { $0.spec.currency < $1.spec.currency }
        let cards = MoneyCards(statement: statement, uses: uses, address: address)
        let charts = whole.compactMap { ledger in
            MonthDays(of: ledger.spec).map { days -> (SpendLedger, DailyChart) in
                var chart = DailyChart(ledger, days: days, by: grouping, isWhole: namespaces == nil)
                let total = statement.totals.first { $0.currency == ledger.spec.currency }
                chart.remaining = total.flatMap { total in total.forecast.map { $0 - total.spent } }
                return (ledger, chart)
            }
        }
        let byDay = charts.map { _, chart in
            ConsoleParts.card(
                "Daily spend in \(chart.currency)", id: "days-\(chart.currency)",
                aside: groupingTabs(label: "Stack \(chart.currency) by"), chart.html)
        }
        let messages: [String] = statement.warnings + statement.ungoverned.map(\.message)
        let warnings = messages.map { ConsoleParts.notice(.wait, "Warning: \($0).") }
        let place = namespaces.map { "in " + $0.joined(separator: ", ") } ?? "in the whole cluster"
        let counted = statement.through.map { HTML([" Last updated ", ConsoleParts.time($0, now: now), "."]) }
        let csv = PageAddress(Self.csvPath, query: ["month": "\(month)", "by": grouping.rawValue])
        let outlook = [cards.forecast(of: charts), cards.budgets].filter { !$0.markup.isEmpty }
        return ConsolePage(
            title: "Cost in \(title(of: month))", section: .money,
            below: HTML(["GPU spend \(place).", isPresent ? counted ?? "" : ""]),
            tools: [months, HTML("a", ["class": "button", "href": csv.text], "Download CSV")],
            content: warnings + cards.closings + [
                Tile.row(tiles(statement, budgets: uses.filter { $0.window == .month }))
            ] + byDay + [
                outlook.isEmpty ? "" : ConsoleParts.columns(outlook), cards.breakdown, cards.limits,
            ])
    }

    private var isPresent: Bool { month == CostMonth(at: now) }

    private func title(of month: CostMonth) -> String {
        Timestamp(parsing: "\(month)-15T00:00:00Z").map(CalendarText.month) ?? "\(month)"
    }

    private var months: HTML {
        let all = Set(ledgers.compactMap { CostMonth(of: $0.spec) } + [month, CostMonth(at: now)])
        let tabs = all.sorted { "\($0)" < "\($1)" }.map { other in
            let words = title(of: other).split(separator: " ")
            return ConsoleParts.Tab(
                title: "\(words[0].prefix(3)) \(words.dropFirst().joined())",
                address: address.with("month", other == CostMonth(at: now) ? nil : "\(other)"),
                isCurrent: other == month)
        }
        return tabs.count > 1 ? ConsoleParts.tabs("Months", tabs) : ""
    }

    private func groupingTabs(label: String) -> HTML {
        ConsoleParts.tabs(
            label,
            Self.groupings.map { .init(title: $1, address: address.with("by", $0.rawValue), isCurrent: $0 == grouping) }
        )
    }

    private func tiles(_ statement: CostStatement, budgets: [BudgetGauge]) -> [Tile] {
        var (spent, forecast) = (CurrencySums(), CurrencySums())
        for total in statement.totals {
            spent.add(total.spent, in: total.currency)
            if let amount = total.forecast { forecast.add(amount, in: total.currency) }
        }
        // A forecast for only some currencies would look like the whole.
        if statement.totals.contains(where: { $0.forecast == nil }) { forecast = CurrencySums() }
        guard isPresent else { return [spent.tile("Spent", note: "for the full month"), tile(of: budgets)] }
        let rate =
            pools.map { PoolFigures.costTile("Current rate", of: $0, andPods: statement.hourlyOfPods) }
            ?? Tile(label: "Current rate", value: "unknown", note: "no permission to read pools")
        return [
            rate, spent.tile("Month to date", note: "spent"),
            forecast.tile("Forecast", note: "month end, including lease expiry and budget closing"), tile(of: budgets),
        ]
    }

    /// Only a count: each budget covers a part of the spend, so its amounts do not belong beside the totals.
    private func tile(of budgets: [BudgetGauge]) -> Tile {
        let label = "Monthly budgets"
        guard !budgets.isEmpty else { return Tile(label: label, value: "none") }
        let over = budgets.filter { $0.tone == .danger }.map(\.policy)
        guard over.isEmpty else {
            return Tile(
                label: label, value: "\(over.count) of \(budgets.count) over",
                note: (isPresent ? "spent or forecast: " : "") + PoolFigures.list(over), tone: .danger)
        }
        guard budgets.allSatisfy({ $0.used != nil }) else {
            return Tile(label: label, value: "unknown", note: "not all budgets have data")
        }
        let near = budgets.count { $0.tone == .wait }
        let note =
            near > 0 ? "\(near) past an alert threshold" : budgets.contains(where: \.lacksForecast) ? "so far" : nil
        return Tile(label: label, value: "Within limits", note: note, tone: near > 0 ? .wait : .plain)
    }
}
