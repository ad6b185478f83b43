import Gate
import InterlockAPI
import KubeCore
import Testing

/// The month has 720 hours, and a node costs 80 USD an hour.
@Suite("The forecast that a ledger stores")
struct SpendForecastTests {
    private typealias World = RunningWorld

    private static func amounts(_ status: SpendLedgerStatus) -> [Money] {
        (status.breakdown?.parts ?? []).map(\.amount)
    }

    @Test("pools that close together share what the floors leave of the budget")
    func shares() {
        var world = World { $0.maxMonthly = Money(61_600) }
        world.add("a", World.spec(2) { $0.floor = 1 })
        world.add("b", World.spec(3))
        world.pools[0].status.nodes = 2
        world.pools[1].status.nodes = 3
        #expect(Self.amounts(world.forecast) == [Money(58_600), Money(3_000)])
        #expect(world.forecast.forecast == Money(61_600))
    }

    @Test("a budget for each namespace closes only the namespace that would exceed it")
    func namespaces() {
        var world = World { ($0.maxMonthly, $0.per) = (Money(60_000), .namespace) }
        world.add("a", in: "lab", World.spec(1))
        world.add("a", in: "shop", World.spec(8))
        world.pools[0].status.nodes = 1
        world.pools[1].status.nodes = 8
        #expect(Self.amounts(world.forecast) == [Money(57_600), Money(60_000)])
    }

    @Test("a node whose drain is blocked counts until the month ends, beyond the budget")
    func blocked() {
        var world = World { $0.maxMonthly = Money(400) }
        world.add("a", World.spec(4))
        world.pools[0].status.nodes = 4
        var node = LeavingNode()
        node.heldBy = "a PodDisruptionBudget"
        world.pools[0].status.leaving = [node]
        #expect(world.forecast.forecast == Money(57_600 + 300))
    }

    @Test("a ledger in which nothing runs does not change with time")
    func quiet() {
        var world = World { $0.maxMonthly = Money(400) }
        world.add("a", World.spec(4))
        let before = world.forecast
        world.pass(seconds: 60)
        #expect(world.forecast.breakdown == before.breakdown && world.forecast.forecast == before.forecast)
    }

    @Test("the number of parts is limited, and they add up exactly", arguments: [1, 3_000])
    func bounded(namespaces: Int) {
        let start = World.start
        let usage: [PoolUsage] = (0..<3_000).map { index in
            let nodes = NodeCostInterval(
                name: "n", hourly: Money(millionths: Int64(1_000_001 + index)), from: start,
                agent: index % 2 == 0 ? "bot" : nil)
            return PoolUsage(key: ObjectKey(namespace: "n\(index % namespaces)", name: "p\(index)"), nodes: [nodes])
        }
        var status = SpendLedgerStatus()
        SpendForecast(usage, from: start, until: start + .seconds(7)).store(in: &status, unpriced: [])
        let amounts = Self.amounts(status)
        #expect(amounts.count == (namespaces == 1 ? 1_002 : ForecastBreakdown.maximumParts))
        #expect(amounts.reduce(Money.zero, +) == status.forecast)
        // The prices add up to 3,004,501,500 millionths an hour.
        #expect(status.forecast == Money(millionths: 5_842_087))
    }

    @Test("a scale-down saves the cost of the nodes that ran, not of the limit")
    func saving() {
        var world = World { $0.maxMonthly = Money(400) }
        world.add("a", World.spec(9))
        let prices = PriceTable(books: world.books, at: world.now)
        var status = world.pools[0].status
        #expect(prices.hourlySaving(of: status, loweredTo: 0) == Money.zero)
        status.nodes = 3
        #expect(prices.hourlySaving(of: status, loweredTo: 1) == Money(160))
        #expect(prices.hourlySaving(of: status, loweredTo: 5) == Money.zero)
        status.nodes = nil
        #expect(prices.hourlySaving(of: status, loweredTo: 0) == nil)
    }
}
