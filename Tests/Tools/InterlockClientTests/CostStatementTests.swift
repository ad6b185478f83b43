import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports

@Suite("The costs of a month")
struct CostStatementTests {
    /// Ten days into November 2026.
    static let now = Timestamp(parsing: "2026-11-11T00:00:00Z") ?? Timestamp(seconds: 0)

    private func ledger(
        _ policy: String?, _ accounts: [SpendAccount] = [], start: String = "2026-11-01T00:00:00Z",
        end: String = "2026-12-01T00:00:00Z", spent: Money? = nil, forecast: Money? = nil, through: Timestamp? = now
    ) -> SpendLedger {
        var spec = SpendLedgerSpec()
        (spec.policy, spec.currency) = (policy, "USD")
        (spec.start, spec.end) = (Timestamp(parsing: start), Timestamp(parsing: end))
        var status = SpendLedgerStatus()
        (status.accounts, status.spent, status.forecast, status.through) = (accounts, spent, forecast, through)
        return SpendLedger(
            metadata: ObjectMeta(name: "\(policy ?? "interlock-all")-2026-11"), spec: spec, status: status)
    }

    private func account(
        _ namespace: String, _ pool: String, agent: String? = nil, task: String? = nil, _ amount: Money,
        remainder: Int = 0
    ) -> SpendAccount {
        var account = SpendAccount()
        (account.namespace, account.pool, account.agent, account.task) = (namespace, pool, agent, task)
        (account.month.amount, account.month.remainder) = (amount, remainder)
        return account
    }

    private func policy(_ name: String, per: BudgetDivision = .policy, monthly: Int64) -> GuardPolicy {
        var spec = GuardPolicySpec()
        var budget = Budget()
        (budget.currency, budget.maxMonthly, budget.division) = ("USD", Money(monthly), per)
        spec.budget = budget
        return GuardPolicy(metadata: ObjectMeta(name: name), spec: spec)
    }

    @Test("a budget that charges what runs keeps its own forecast, and says when it closes")
    func closing() {
        var (policy, closing) = (policy("gpu", monthly: 1_000), BudgetClosing())
        policy.spec.budget?.charge = .running
        var ledger = ledger("gpu", [account("shop", "a", Money(100))], spent: Money(100), forecast: Money(1_000))
        (closing.at, closing.until, closing.message) = (Self.now + .seconds(90 * 3_600), ledger.spec.end, "will close")
        ledger.status.closings = [closing]
        let statement = CostStatement(
            .policy, of: CostMonth(at: Self.now), ledgers: [ledger], policies: [policy], now: Self.now)
        #expect(statement.rows.map(\.forecast) == [Money(1_000)] && statement.rows.map(\.left) == [.zero])
        #expect(CostDocument.json(statement)["closings"]?.arrayValue?.first?["policy"] == "gpu")
        var overview = Overview(
            server: "s", user: "u", policies: .success([policy]),
            costs: .success((whole: statement, budgets: statement)))
        let lines = OverviewReport(overview, on: Terminal(isColoured: false, isInteractive: false) { _ in }).lines
        #expect(lines.contains("  closing     will close"), "\(lines)")
        ledger.status.closings[0].of = "agent lab/bot"
        let other = CostStatement(.policy, of: statement.month, ledgers: [ledger], policies: [policy], now: Self.now)
        overview.costs = .success((whole: other, budgets: other))
        overview.namespaces = ["shop"]
        #expect(overview.closings.isEmpty)
        overview.namespaces = ["lab"]
        #expect(overview.closings.count == 1)
    }

    /// 10 per node and hour.
    private static let prices: [PriceBook] = {
        var price = Price()
        (price.gpuClass, price.hourly) = ("h100", Money(10))
        var spec = PriceBookSpec()
        (spec.currency, spec.prices) = ("USD", [price])
        return [PriceBook(metadata: ObjectMeta(name: "list"), spec: spec)]
    }()

    private func pool(
        _ namespace: String, _ name: String, base: Int, _ activeLeases: [(agent: String, nodes: Int, hours: Int64)] = []
    ) -> GPUNodePool {
        var pool = GPUNodePool(metadata: ObjectMeta(name: name), spec: GPUNodePoolSpec())
        pool.metadata.namespace = namespace
        var spec = GPUNodePoolSpec()
        (spec.gpuClass, spec.gpusPerNode) = ("h100", 1)
        spec.replicas = base
        pool.status.base = spec
        spec.replicas = max(base, activeLeases.map(\.nodes).max() ?? 0)
        pool.status.admitted = spec
        pool.status.activeLeases = activeLeases.enumerated().map { index, lease in
            var activeLease = ActiveLease()
            (activeLease.agent, activeLease.replicas, activeLease.from) = (
                lease.agent, lease.nodes, Self.now + .seconds(Int64(index))
            )
            activeLease.until = Self.now + .seconds(lease.hours * 3_600)
            return activeLease
        }
        return pool
    }

    /// The ledger with the forecast that the controller stores for these pools.
    private func forecasting(_ ledger: SpendLedger, _ pools: [GPUNodePool], at books: [PriceBook] = prices)
        -> SpendLedger
    {
        guard let start = ledger.status.through, let end = ledger.spec.end else { return ledger }
        let table = PriceTable(books: books, at: start)
        var usage: [PoolUsage] = []
        var unpriced: [ObjectKey] = []
        for pool in pools {
            let key = ObjectKey(namespace: pool.metadata.namespace, name: pool.metadata.name)
            if let found = PoolUsage(forecasting: pool.status, of: key, from: start, until: end, at: table) {
                usage.append(found)
            } else {
                unpriced.append(key)
            }
        }
        var stored = ledger
        stored.status.spent = ledger.status.spent ?? SpendMeter.spent(ledger.status).money
        SpendForecast(usage, from: start, until: end).store(in: &stored.status, unpriced: unpriced)
        return stored
    }

    /// - Parameter pools: those of every ledger's forecast; nil leaves the ledgers as they are.
    private func statement(
        _ grouping: CostStatement.Grouping, _ ledgers: [SpendLedger], policies: [GuardPolicy] = [],
        pools: [GPUNodePool]? = [], prices: [PriceBook] = prices, month: String = "2026-11", now: Timestamp = now
    ) throws -> CostStatement {
        let stored: [SpendLedger] = ledgers.map { ledger in pools.map { forecasting(ledger, $0, at: prices) } ?? ledger
        }
        return CostStatement(
            grouping, of: try #require(CostMonth(parsing: month)), ledgers: stored, policies: policies, now: now)
    }

    @Test("namespaces, pools and agents have the exact sums of their accounts")
    func groups() throws {
        let whole = ledger(
            nil,
            [
                account("shop", "a", Money(10), remainder: 1_800),
                account("shop", "b", agent: "bot", Money(5), remainder: 1_800),
                account("lab", "a", agent: "bot", Money(7)),
            ], spent: Money(millionths: 22_000_001), forecast: Money(100))
        let names = { (grouping: CostStatement.Grouping) in
            try self.statement(grouping, [whole], pools: nil).rows.map { "\($0.name) \($0.spent)" }
        }
        #expect(try names(.namespace) == ["lab 7", "shop 15.000001"])
        #expect(try names(.pool) == ["lab/a 7", "shop/a 10.000001", "shop/b 5.000001"])
        #expect(try names(.agent) == ["(nobody) 10.000001", "lab/bot 7", "shop/bot 5.000001"])
        #expect(try statement(.pool, [whole], pools: nil).totals.map(\.forecast) == [Money(100)])
        #expect(try statement(.pool, [whole], pools: []).totals.map(\.forecast) == [Money(millionths: 22_000_001)])
    }

    @Test("merged accounts of a ledger are in the row (others)")
    func broughtTogether() throws {
        let rows = try statement(.pool, [ledger(nil, [account("shop", "", Money(3))])]).rows
        #expect(rows.map(\.name) == ["shop/(others)"])
    }

    @Test("the forecast contains admitted nodes, and leases until their end")
    func forecast() throws {
        let whole = ledger(nil, [account("shop", "a", Money(1_000))])
        // 20 days of 480 hours: 1 node that stays, 1 more for 10 hours, 2 more for 1.
        let pools = [pool("shop", "a", base: 1, [("bot", 2, 10), ("other", 4, 1)])]
        let byPool = try statement(.pool, [whole], pools: pools)
        #expect(byPool.rows.map(\.forecast) == [Money(1_000 + 4_800 + 100 + 20)])
        #expect(byPool.totals.map(\.forecast) == byPool.rows.map(\.forecast))
        let agents = try statement(.agent, [whole], pools: pools).rows
        #expect(agents.map(\.name) == ["(nobody)", "shop/bot", "shop/other"])
        #expect(agents.map(\.forecast) == [Money(5_800), Money(100), Money(20)])
        #expect(try statement(.pool, [whole], pools: nil).rows.map(\.forecast) == [nil])
    }

    @Test("it uses the running nodes if the provider reports them, and the prices of each day")
    func dated() throws {
        var running = pool("shop", "a", base: 4)
        running.status.nodes = 1
        var books = Self.prices
        var dearer = books[0].spec.prices[0]
        (dearer.hourly, dearer.from) = (Money(30), Self.now + .seconds(10 * 86_400))
        books[0].spec.prices[0].until = dearer.from
        books[0].spec.prices.append(dearer)
        let whole = ledger(nil, [account("shop", "a", Money(1_000))])
        let rows = try statement(.pool, [whole], pools: [running], prices: books).rows
        #expect(rows.map(\.forecast) == [Money(1_000 + 2_400 + 7_200)])
        let unknown = try statement(.pool, [whole], pools: [running], prices: [])
        #expect(unknown.rows.map(\.forecast) == [Money(1_000)])
        #expect(
            unknown.warnings.contains("the forecast does not include GPUNodePool shop/a, because no price is known"))
    }

    @Test("the forecast of an earlier month is what was spent")
    func past() throws {
        let end = Timestamp(parsing: "2026-12-01T00:00:00Z")
        let whole = ledger(nil, [account("shop", "a", Money(9))], through: end)
        let later = Self.now + .seconds(90 * 86_400)
        let statement = try statement(.namespace, [whole], pools: [pool("shop", "a", base: 3)], now: later)
        #expect(statement.rows.map(\.forecast) == [Money(9)])
        #expect(statement.warnings.isEmpty)
    }

    @Test("policies have their budget and the money left of it, which can be negative")
    func policies() throws {
        let ledgers = [
            ledger("gpu", spent: Money(40), forecast: Money(90)),
            ledger("lab", spent: Money(120), forecast: Money(150)),
            ledger(nil),
            ledger("each", spent: Money(1)),
        ]
        let rows = try statement(
            .policy, ledgers,
            policies: [
                policy("gpu", monthly: 100), policy("lab", monthly: 100), policy("each", per: .namespace, monthly: 5),
            ], pools: nil
        ).rows
        #expect(rows.map(\.name) == ["each", "gpu", "lab"])
        // Spent, committed and left come to the budget.
        #expect(rows.map(\.committed) == [nil, Money(50), Money(30)])
        #expect(rows.map(\.left) == [nil, Money(10), Money(-50)])
    }

    @Test("a policy, its namespaces and the total have the same forecast")
    func oneForecast() throws {
        let accounts = [account("shop", "a", Money(1))]
        let ledgers = [ledger("gpu", accounts), ledger(nil, accounts)]
        let pools = [pool("shop", "a", base: 2), pool("shop", "new", base: 1)]
        let policies = [policy("gpu", monthly: 20_000)]
        let expected: [Money?] = [Money(14_401)]
        #expect(try statement(.policy, ledgers, policies: policies, pools: pools).rows.map(\.forecast) == expected)
        let namespaces = try statement(.namespace, ledgers, policies: policies, pools: pools)
        #expect(namespaces.rows.map(\.forecast) == expected && namespaces.totals.map(\.forecast) == expected)
    }

    @Test("parts that do not add up to the forecast are unknown")
    func outdatedParts() throws {
        var whole = forecasting(ledger(nil, [account("shop", "a", Money(1))]), [pool("shop", "a", base: 1)])
        whole.status.forecast = Money(7)
        let found = try statement(.pool, [whole], pools: nil)
        #expect(found.rows.map(\.forecast) == [nil] && found.totals.map(\.forecast) == [Money(7)])
    }

    @Test("nodes without a pool have a row outside the total, in which the spend and a missing price are unknown")
    func ungoverned() throws {
        var whole = ledger(nil, [account("shop", "a", Money(1))])
        var nodes = UngovernedNodes()
        (nodes.nodes, nodes.hourly) = (3, Money(2))
        whole.status.ungoverned = nodes
        let terminal = Terminal(isColoured: false, isInteractive: false) { _ in }
        let priced = try statement(.namespace, [whole])
        #expect(
            CostDocument.lines(priced, terminal).suffix(4) == [
                "all            1.00       0.00      1.00       -     -  USD",
                "(ungoverned)      -     960.00         -       -     -  USD", "",
                "3 GPU nodes at 2.00 USD per hour are not governed by any pool; totals and budgets include only the shares that pods hold",
            ])
        #expect(CostDocument.json(priced)["ungoverned"]?[0]?["committed"] == "960")
        #expect(whole.only(in: ["shop"]).status.ungoverned == nil)
        (nodes.hourly, nodes.isComplete) = (.zero, false)
        whole.status.ungoverned = nodes
        let unpriced = try statement(.namespace, [whole])
        #expect(unpriced.ungoverned.map(\.row.committed) == [nil])
        #expect(unpriced.ungoverned.first?.message.contains("at an unknown cost") == true)
    }

    @Test("a namespace shows the budget with the least money left")
    func scopes() throws {
        let accounts = [account("shop", "a", Money(40)), account("lab", "a", Money(1))]
        let ledgers = [ledger(nil, accounts), ledger("wide", accounts), ledger("narrow", [accounts[0]])]
        let rows = try statement(
            .namespace, ledgers,
            policies: [policy("wide", per: .namespace, monthly: 100), policy("narrow", per: .namespace, monthly: 50)]
        ).rows
        #expect(rows.map(\.budget) == [Money(100), Money(50)])
        #expect(rows.map(\.left) == [Money(99), Money(10)])
    }

    @Test("only the committed money of a budget's own pools reduces what is left of it")
    func committed() throws {
        let accounts = [
            account("shop", "a", agent: "bot", Money(40)), account("shop", "b", Money(7)),
            account("shop", "a", agent: "*", Money(3)),
        ]
        // 480 hours: one node without an agent, one of the agent for 10 hours, and a node in a pool that the policy does not count.
        let pools = [pool("shop", "a", base: 1, [("bot", 2, 10)]), pool("shop", "b", base: 1)]
        let ledgers = [ledger(nil, accounts), ledger("own", [accounts[0]])]
        let stored = [forecasting(ledgers[0], pools), forecasting(ledgers[1], [pools[0]])]
        let agents = try statement(
            .agent, stored, policies: [policy("own", per: .agent, monthly: 200)], pools: nil)
        #expect(agents.rows.map(\.name) == ["(nobody)", "shop/(others)", "shop/bot"])
        #expect(agents.rows.map(\.committed) == [Money(9_600), .zero, Money(100)])
        #expect(agents.rows.map(\.left) == [nil, nil, Money(200 - 40 - 100)])
        let rooms = try statement(
            .namespace, stored, policies: [policy("own", per: .namespace, monthly: 5_000)], pools: nil)
        #expect(rooms.rows.map(\.left) == [Money(5_000 - 40 - 4_900)])
        #expect(
            try statement(
                .namespace, ledgers, policies: [policy("own", per: .namespace, monthly: 5_000)], pools: nil
            ).rows.map(\.left) == [nil])
    }

    @Test("a table has aligned hundredths, with spent money rounded up and the money left rounded down")
    func hundredths() throws {
        let ledgers = [
            ledger("gpu", spent: Money(millionths: 7_209_001), forecast: Money(millionths: 41_779_008_356)),
            ledger("lab", spent: Money(millionths: 1_000_000)),
        ]
        let statement = try statement(
            .policy, ledgers, policies: [policy("gpu", monthly: 40_000), policy("lab", monthly: 1)], pools: nil)
        #expect(
            CostDocument.lines(statement, Terminal(isColoured: false, isInteractive: false) { _ in }).dropFirst() == [
                "POLICY  SPENT  COMMITTED   FORECAST     BUDGET       LEFT  CURRENCY",
                "gpu      7.21  41,771.80  41,779.01  40,000.00  -1,779.01  USD",
                "lab      1.00          -          -       1.00          -  USD",
            ])
        #expect(CostDocument.json(statement)["rows"]?[0]?["left"] == "-1779.008356")
    }

    @Test("the shown time is that of the rows' ledgers, not of other budgets")
    func through() throws {
        let ledgers = [ledger(nil), ledger("gpu", through: Self.now + .seconds(-200))]
        #expect(try statement(.pool, ledgers).through == Self.now)
        let policies = [policy("gpu", monthly: 100)]
        #expect(try statement(.policy, ledgers, policies: policies).through == Self.now + .seconds(-200))
    }

    @Test("the ledger of a deleted budget is listed, and causes no warning")
    func gone() throws {
        let old = Self.now + .seconds(-86_400)
        let ledgers = [ledger("gone", spent: Money(7), through: old), ledger("gpu", spent: Money(2))]
        let statement = try statement(.policy, ledgers, policies: [policy("gpu", monthly: 100)])
        #expect(statement.rows.map(\.name) == ["gone", "gpu"])
        #expect(statement.warnings == [])
        #expect(statement.through == Self.now)
    }

    @Test("one namespace has its own rows, its own total, and no forecast of others")
    func oneNamespace() throws {
        let accounts = [account("shop", "a", Money(40)), account("shop", "b", Money(2)), account("lab", "a", Money(1))]
        let pools = [pool("shop", "a", base: 1), pool("lab", "a", base: 9)]
        func statement(_ pools: [GPUNodePool]?) throws -> CostStatement {
            let whole = ledger(nil, accounts, spent: Money(43), forecast: Money(900))
            return CostStatement(
                .pool, of: try #require(CostMonth(parsing: "2026-11")),
                ledgers: [pools.map { forecasting(whole, $0) } ?? whole], policies: [],
                in: "shop", now: Self.now)
        }
        let one = try statement(pools)
        #expect(one.rows.map(\.name) == ["shop/a", "shop/b"])
        #expect(one.totals.map(\.name) == ["shop"])
        #expect(one.totals.map(\.spent) == [Money(42)])
        #expect(one.totals.map(\.forecast) == [Money(42 + 4_800)])
        #expect(try statement(nil).totals.map(\.forecast) == [nil])
    }

    @Test("missing and old data cause warnings")
    func warnings() throws {
        #expect(
            try statement(.namespace, []).warnings == [
                "there is no SpendLedger for 2026-11; the controller writes them while it runs"
            ])
        let stale = ledger(nil, through: Self.now + .seconds(-601))
        #expect(
            try statement(.namespace, [stale], pools: nil).warnings == [
                "SpendLedger interlock-all-2026-11 has no forecast by namespace",
                "SpendLedger interlock-all-2026-11 contains costs only until \(Self.now + .seconds(-601))",
            ])
        #expect(
            try statement(.policy, [ledger("a", through: nil)], policies: [policy("a", monthly: 1)]).warnings == [
                "SpendLedger a-2026-11 contains no costs yet"
            ])
    }

    @Test("a ledger belongs to the month in its middle, in any time zone")
    func zones() throws {
        let berlin = ledger(nil, start: "2026-10-31T23:00:00Z", end: "2026-11-30T23:00:00Z")
        let honolulu = ledger(nil, start: "2026-11-01T10:00:00Z", end: "2026-12-01T10:00:00Z")
        for ledger in [berlin, honolulu] { #expect(CostMonth(of: ledger.spec)?.description == "2026-11") }
        #expect(CostMonth(of: SpendLedgerSpec()) == nil)
    }

    @Test(
        "a month is written as 2026-11", arguments: ["2026-13", "2026-00", "26-11", "2026-1", "2026/11", "+026-11", ""])
    func months(text: String) {
        #expect(CostMonth(parsing: text) == nil)
    }

    @Test("table, CSV and JSON have the same content, and no name becomes a formula")
    func documents() throws {
        let whole = ledger(
            nil, [account("shop", "a", agent: "=cmd|'x',1", Money(10))], spent: Money(10), forecast: Money(30))
        let statement = try statement(.agent, [whole], pools: nil)
        #expect(
            CostDocument.lines(statement, Terminal(isColoured: false, isInteractive: false) { _ in }) == [
                "2026-11, recorded up to 2026-11-11T00:00:00Z",
                "AGENT            SPENT  COMMITTED  FORECAST  BUDGET  LEFT  CURRENCY",
                "shop/=cmd|'x',1  10.00          -         -       -     -  USD",
                "all              10.00      20.00     30.00       -     -  USD",
            ])
        #expect(
            CostDocument.csv(statement) == """
                month,agent,spent,committed,forecast,budget,left,currency\r
                2026-11,"shop/=cmd|'x',1",10,,,,,USD\r

                """)
        let json = CostDocument.json(statement)
        #expect(json["rows"]?[0]?["spent"] == "10" && json["rows"]?[0]?["forecast"] == nil)
        #expect(json["totals"]?[0]?["forecast"] == "30")
    }
}
