import Gate
import HTML
import InterlockAPI
import InterlockClient
import KubeCore
import Testing

@testable import InterlockConsole

@Suite("Cost in the console")
struct MoneyPageTests {
    /// From 2026-11-01 until noon on the third, pools cost these amounts per hour.
    private static func ledger(policy: String? = nil, currency: String = "USD", _ rates: [String: Int64]) -> SpendLedger
    {
        var spec = SpendLedgerSpec()
        let start = Timestamp(seconds: 1_793_491_200)
        (spec.policy, spec.currency, spec.start, spec.end) = (
            policy, currency, start, Timestamp(seconds: 1_796_083_200)
        )
        let usage = rates.map { namespace, rate in
            PoolUsage(
                key: ObjectKey(namespace: namespace, name: "h100"),
                nodes: [NodeCostInterval(name: "nodes", count: 1, hourly: Money(rate), from: start)])
        }
        let status = SpendMeter.advanced(
            SpendLedgerStatus(), of: spec, by: usage, to: PageText.now, zone: FixedOffset.utc)
        return SpendLedger(metadata: ObjectMeta(name: policy ?? currency), spec: spec, status: status)
    }

    private func page(
        _ ledgers: [SpendLedger], budget: String? = nil, pools: [GPUNodePool]? = [], in namespaces: [String]? = nil
    ) throws -> ConsolePage {
        let policy: GuardPolicy? = try budget.map {
            try PageText.object("gpus", "spec: {budget: {currency: USD, \($0)}}")
        }
        return MoneyPage(
            month: CostMonth(at: PageText.now), ledgers: ledgers, policies: [policy].compactMap(\.self), pools: pools,
            namespaces: namespaces, address: PageAddress("/money"), now: PageText.now
        ).page
    }

    @Test("each day is stacked by namespace, and the table has the same amounts")
    func days() throws {
        let page = try page([Self.ledger(["shop": 100, "search": 10])])
        #expect(page.title == "Cost in November 2026" && page.words.contains("Month to date 6,600 USD"))
        #expect(page.words.contains("Nov 2, shop: 2,400.00 of 2,640.00 USD"))
        #expect(page.words.contains("Nov 3 1,320.00 1,200.00 120.00") && !page.words.contains("Nov 4 "))
        #expect(!page.markup.contains("style="))
    }

    @Test("a chosen namespace has only its own money")
    func namespace() throws {
        let words = try page([Self.ledger(["shop": 100, "search": 10])], in: ["search"]).words
        #expect(words.contains("Month to date 600 USD") && !words.contains("shop") && !words.contains("2,640.00"))
    }

    @Test("the days of an earlier version's ledger are shown for the cluster, and named as missing for a namespace")
    func earlier() throws {
        var ledger = Self.ledger(["shop": 100, "search": 10])
        ledger.status.daily = []
        #expect(try page([ledger]).words.contains("Nov 2, All: 2,640.00"))
        #expect(try page([ledger], in: ["search"]).words.contains("The chart omits 600.00 USD"))
    }

    @Test("the remaining days have bars that add up to the rest of the forecast")
    func forecastBars() throws {
        let ledger = Self.ledger(["shop": 100])
        var chart = DailyChart(ledger, days: try #require(MonthDays(of: ledger.spec)), by: .namespace, isWhole: true)
        #expect(chart.expected.allSatisfy { $0 == 0 })
        chart.remaining = Money(66_000)
        #expect(chart.expected.map { Int($0.rounded()) } == [0, 0, 1_200] + Array(repeating: 2_400, count: 27))
        #expect(try page([ledger]).words.contains("Nov 30, forecast: about 2,400 USD"))
    }

    @Test("large estimates have no cents, and rounding never hides cost")
    func estimates() throws {
        let large = try #require(Money(parsing: "225800.58"))
        #expect(large.estimateText == "225,801" && large.signedEstimateText == "+225,801")
        #expect((-large).signedEstimateText == "-225,801" && Money(parsing: "12.5")?.estimateText == "12.50")
        #expect(large.remainderText == "225,800" && Money(parsing: "100.01")?.upperBoundText == "101")
        #expect(large.limitText == "225,800.58" && Money(8_000).limitText == "8,000")
    }

    @Test("a currency stays on the line of its amount, and the text around it stays text")
    func amounts() {
        let markup = ConsoleParts.amounts("<b> up to 1,200 USD/h in 3 days").markup
        #expect(markup == #"&lt;b&gt; up to <span class="amount">1,200 USD/h</span> in 3 days"#)
    }

    @Test("currencies are not added")
    func currencies() throws {
        let words = try page([Self.ledger(["shop": 100]), Self.ledger(currency: "EUR", ["shop": 1])]).words
        #expect(words.contains("60.00 EUR + 6,000 USD") && !words.contains("6,060"))
    }

    @Test("a budget shows what is spent, committed and left, and its line stands over its own spend")
    func budget() throws {
        let ledgers = [Self.ledger(["shop": 100, "search": 10]), Self.ledger(policy: "gpus", ["search": 10])]
        let words = try page(ledgers, budget: #"maxMonthly: "8000", maxDaily: "100""#).words
        #expect(words.contains("600 spent · 6,600 committed · 800 remaining"))
        #expect(words.contains("120 spent today · 20.00 over"))
        #expect(words.contains("Budget 8,000") && words.contains("Spent 600 Forecast 7,200"))
        #expect(words.contains("Monthly budgets Within limits"))
        let over = try page(ledgers, budget: #"maxMonthly: "7000""#).words
        #expect(over.contains("Monthly budgets 1 of 1 over") && over.contains("6,600 committed · 200 over"))
    }

    @Test("a budget for each namespace stands against the highest one, and not against their sum")
    func each() throws {
        let ledger = Self.ledger(policy: "gpus", ["shop": 100, "search": 10])
        let words = try page([ledger], budget: #"maxMonthly: "6500", per: Namespace"#).words
        #expect(words.contains("6,000 spent by namespace shop (the highest) · 500 remaining"))
    }

    @Test("the parts of a ledger give the forecast of a namespace, and of a budget for each namespace")
    func parts() throws {
        var part = ForecastPart()
        (part.namespace, part.pool, part.amount) = ("search", "h100", Money(5_700))
        var breakdown = ForecastBreakdown()
        breakdown.parts = [part]
        var ledgers = [nil, "gpus"].map { Self.ledger(policy: $0, ["shop": 100, "search": 10]) }
        for index in ledgers.indices {
            ledgers[index].status.breakdown = breakdown
            ledgers[index].status.forecast = Money(6_600 + 5_700)
        }
        #expect(try page([ledgers[0]], pools: nil, in: ["search"]).words.contains("Forecast 6,300 USD"))
        let words = try page(ledgers, budget: #"maxMonthly: "6500", per: Namespace"#).words
        #expect(words.contains("600 spent by namespace search (the highest) · 5,700 committed · 200 remaining"))
    }

    @Test("what nobody counted, and what the visitor may not read, is unknown and not zero")
    func unknown() throws {
        let empty = try page([], budget: #"maxMonthly: "8000""#).words
        #expect(
            empty.contains("Month to date unknown") && empty.contains("Monthly budgets unknown")
                && empty.contains("No data yet"))
        let refused = try page([Self.ledger(["shop": 1])], pools: nil, in: ["shop"]).words
        #expect(
            refused.contains("Current rate unknown no permission to read pools") && refused.contains("Forecast unknown")
        )
    }

    @Test(
        "an axis has few round ticks and reaches every value", arguments: [0, 0.004, 1, 7, 49, 51, 12_345, 9e12, .nan])
    func scale(most: Double) {
        let ticks = ChartScale(reaching: most).ticks
        #expect((2...6).contains(ticks.count) && ticks[0] == 0 && !(ticks[ticks.count - 1] < most))
        #expect(Set(ticks.map(ChartScale.text)).count == ticks.count)
    }
}
