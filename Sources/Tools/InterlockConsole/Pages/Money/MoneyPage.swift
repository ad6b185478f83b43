import HTML
import InterlockAPI
import InterlockClient
import KubeCore

/// What a month costs, where the money goes, and what is left.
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
        (.namespace, "Namespace"), (.agent, "Agent"), (.pool, "Pool"),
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
            MonthDays(of: ledger.spec).map {
                (ledger, DailyChart(ledger, days: $0, by: grouping, isWhole: namespaces == nil))
            }
        }
        let byDay = charts.map { _, chart in
            ConsoleParts.card(
                "By day, in \(chart.currency)", id: "days-\(chart.currency)",
                aside: groupingTabs(label: "Stack \(chart.currency) by"), chart.html)
        }
        let messages: [String] = statement.warnings + statement.ungoverned.map(\.message)
        let warnings = messages.map { ConsoleParts.notice(.wait, "Warning: \($0).") }
        let place = namespaces.map { "in " + $0.joined(separator: ", ") } ?? "in the whole cluster"
        let counted = statement.through.map { HTML([" Counted until ", ConsoleParts.time($0, now: now), "."]) }
        let csv = PageAddress(Self.csvPath, query: ["month": "\(month)", "by": grouping.rawValue])
        let outlook = [cards.forecast(of: charts), cards.budgets].filter { !$0.markup.isEmpty }
        return ConsolePage(
            title: "Money in \(title(of: month))", section: .money,
            below: HTML(["What GPUs cost \(place).", isPresent ? counted ?? "" : ""]),
            tools: [months, HTML("a", ["class": "button", "href": csv.text], "Download CSV")],
            content: warnings + cards.closings + [Tile.row(tiles(statement, tightest: cards.tightest))] + byDay + [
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

    private func tiles(_ statement: CostStatement, tightest: BudgetGauge?) -> [Tile] {
        var (spent, forecast) = (CurrencySums(), CurrencySums())
        for total in statement.totals {
            spent.add(total.spent, in: total.currency)
            if let amount = total.forecast { forecast.add(amount, in: total.currency) }
        }
        // A forecast for only some currencies would look like the whole.
        if statement.totals.contains(where: { $0.forecast == nil }) { forecast = CurrencySums() }
        guard isPresent else { return [spent.tile("Spent", note: "in the whole month"), left(of: tightest)] }
        let rate =
            pools.map { PoolFigures.costTile("Rate now", of: $0) }
            ?? Tile(label: "Rate now", value: "unknown", note: "you may not read the pools")
        return [
            rate, spent.tile("Month so far", note: "spent"),
            forecast.tile("Forecast", note: "after leases end and budgets close pools"), left(of: tightest),
        ]
    }

    private func left(of use: BudgetGauge?) -> Tile {
        guard let use else {
            return isPresent
                ? Tile(label: "Left", value: "no limit", note: "no budget is for a month")
                : Tile(label: "Left", value: "unknown", note: "no budget is on record for this month")
        }
        guard let used = use.used else { return Tile(label: "Left", value: "unknown", note: "of \(use.policy)") }
        let isOver = used > use.limit
        return Tile(
            label: isOver ? "Over budget" : "Left",
            value: isOver ? (used - use.limit).text : (use.limit - used).roundedDown.text, unit: use.currency,
            note: "of budget \(use.policy)" + (use.highest.map { " for \($0)" } ?? "")
                + (use.lacksForecast ? ", so far" : isPresent ? ", by the forecast" : ""),
            tone: use.tone == .info ? .plain : use.tone)
    }
}
