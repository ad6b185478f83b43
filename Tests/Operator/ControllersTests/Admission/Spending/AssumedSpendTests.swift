import Gate
import InterlockAPI
import InterlockTestKit
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Last known prices and assumed spend")
struct AssumedSpendTests {
    private static let start: Timestamp = Timestamp(parsing: "2026-11-01T00:00:00Z") ?? Timestamp(seconds: 0)
    private static let end: Timestamp = start + .seconds(3_600)

    /// `small` costs 2 and `large` costs 80. `far` has prices only in other regions.
    private static var prices: PriceTable {
        var book = PriceBook.make()
        book.spec.prices = []
        let rows: [(String, String?, Int64)] = [
            ("small", nil, 2), ("large", nil, 80), ("far", "north", 5), ("far", "south", 7),
        ]
        for (name, region, hourly) in rows {
            var price = Price()
            (price.instanceType, price.region, price.hourly) = (name, region, Money(hourly))
            book.spec.prices.append(price)
        }
        for name in ["small", "large"] {
            var facts = InstanceTypeFacts()
            (facts.name, facts.gpuClass, facts.gpus) = (name, "nvidia-h100-80gb", 8)
            book.spec.instanceTypes.append(facts)
        }
        return PriceTable(books: [book], at: start)
    }

    /// Four nodes of the type `small` are admitted.
    private static var pool: GPUNodePool {
        var pool = GPUNodePool.make("p", in: "n", floor: 0) {
            ($0.spec.replicas, $0.spec.instanceType) = (4, "small")
            ($0.spec.provider.none, $0.spec.provider.karpenter) = (nil, KarpenterPool())
        }
        pool.status.admitted = pool.spec
        return pool
    }

    /// One hour with one machine of each type.
    private static func usage(_ types: [String], _ pricing: PoolPricing, watched: Timestamp? = nil) throws -> PoolUsage
    {
        let nodes = types.map { (type: String) -> MachineLifetime in
            var node = MachineLifetime(name: type, spec: pool.spec, created: start, goneAt: nil)
            node.machine.instanceType = type
            return node
        }
        let machines = MachineLifetimes(nodes: nodes, watched: watched).priced(by: pricing)
        return try pricing.usage(of: pool, nodes: machines, pastStates: [], from: start, to: end)
    }

    /// The measured and the assumed cost.
    private static func sums(_ usage: PoolUsage) -> [Money] {
        [false, true].map { (isAssumed: Bool) -> Money in
            let nodes = usage.nodes.filter { $0.isAssumed == isAssumed }
            return nodes.reduce(ExactAmount.zero) { $0 + $1.amount(from: start, until: end) }.money
        }
    }

    @Test("an unpriced type is charged its highest price elsewhere, or else that of the most expensive node")
    func upperBound() throws {
        let pricing = PoolPricing(prices: Self.prices)
        #expect(try Self.sums(Self.usage(["small", "far"], pricing)) == [Money(2), Money(7)])
        #expect(try Self.sums(Self.usage(["small", "new"], pricing)) == [Money(2), Money(80)])
    }

    @Test("the report of an unpriced type states the upper bound")
    func reported() {
        var pool = Self.pool
        var unlisted = MachineGroup(nodes: 1, like: pool.spec)
        (unlisted.instanceType, unlisted.gpuClass) = ("new", "")
        pool.status.machines = [MachineGroup(nodes: 1, like: pool.spec), unlisted]
        let missing = PoolPricing(prices: Self.prices).missingPrices(of: pool, in: "USD")
        #expect(missing.map(\.isUpperBound) == [true])
        #expect(missing.first?.message.contains("upper bound of 80.00 USD per hour for 1 node of new") == true)
    }

    @Test("without a PriceBook, the last known prices are kept and charged")
    func lastKnown() throws {
        let known = Self.prices.knownPrices(of: [Self.pool.status], keeping: [])
        #expect(known.map(\.hourly) == [Money(2)])
        #expect(PriceTable.none.knownPrices(of: [Self.pool.status], keeping: known) == known)
        let pricing = PoolPricing(prices: PriceTable.none, known: known)
        #expect(try Self.sums(Self.usage(["small"], pricing)) == [Money(2), Money.zero])
    }

    @Test("without any price, usage is unknown and not free")
    func nothingKnown() {
        #expect(throws: UnknownUsage.self) { try Self.usage(["small"], PoolPricing(prices: PriceTable.none)) }
    }

    @Test("after downtime, surviving machines are measured, and the rest of the size is assumed")
    func downtime() throws {
        let usage = try Self.usage(["small"], PoolPricing(prices: Self.prices), watched: Self.end)
        #expect(Self.sums(usage) == [Money(2), Money(6)])
    }

    @Test("assumed spend exhausts a budget, but does not scale pools down")
    func exhausted() throws {
        let policy = GuardPolicy.make("guard") {
            var budget = Budget()
            (budget.currency, budget.maxMonthly, budget.onExhausted) = ("USD", Money(50), .scaleToFloor)
            $0.budget = budget
        }
        let owner = try #require(LedgerOwner(PolicySet.compile(policy)))
        let identity = try #require(owner.identity(at: Self.end))
        let ledger = SpendLedger(metadata: ObjectMeta(name: identity.names[0]), spec: identity.spec)
        var update = LedgerUpdate(ledger, owner: owner, zone: FixedOffset.utc, now: Self.end)
        update.count([try Self.usage(["small", "new"], PoolPricing(prices: Self.prices))])
        #expect(update.status.spent == Money(82))
        #expect(SpendMeter.spent(update.status.ofNodes).money == Money(2))
        #expect(update.exhausted.count == 1 && update.exhaustedByNodes.isEmpty)
        let message = update.status.conditions[ConditionType.exhausted]?.message
        #expect(message?.contains("80.00 USD of this month's spend is assumed") == true)
    }
}
