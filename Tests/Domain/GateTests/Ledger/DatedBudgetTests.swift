import InterlockAPI
import KubeCore
import Testing

@testable import Gate

@Suite("Budgets with prices that will change")
struct DatedBudgetTests {
    static let now = WindowBudgetTests.now
    /// The next midnight.
    static let date = BudgetWindow.containing(now, kind: .day, zone: FixedOffset.utc).end

    static func price(_ hourly: Int64, from: Timestamp? = nil, until: Timestamp? = nil) -> Price {
        var price = Fixture.price(gpuClass: "nvidia-h100-80gb", hourly)
        (price.from, price.until) = (from, until)
        return price
    }

    /// A node costs 80 today, and 120 from tomorrow on.
    static let rise = [price(10, until: date), price(15, from: date)]
    static let fall = [price(10, until: date), price(5, from: date)]
    static let later = [price(10, until: date + .seconds(200_000)), price(15, from: date + .seconds(200_000))]
    static let dip = [
        price(10, until: date), price(15, from: date, until: date + .seconds(300_000)),
        price(5, from: date + .seconds(300_000)),
    ]
    static let end = [price(10, until: now + .seconds(9 * 86_400))]

    static func assess(
        _ policy: CompiledPolicy, to after: Int, lease: DurationString? = nil, at prices: [Price]
    ) -> Assessment {
        let context = GateContext(
            policies: PolicySet([policy]), prices: PriceTable(books: [Fixture.book("list", prices)], at: now),
            commitments: Commitments(), spend: SpendBook([WindowBudgetTests.ledger(WindowBudgetTests.spent)]),
            now: now)
        let request = Fixture.request([BudgetTests.scale(2, after)]) { $0.lease = lease }
        return Gate.assess(request, in: context)
    }

    @Test(
        "committed and added cost use the prices of each date",
        arguments: [
            // 40320 are spent; 2 nodes come to 1920 today and 109440 later, one more to 960 and 54720.
            (rise, nil, 207_359, nil, ["maxMonthly", "maxMonthly"]), (rise, nil, 207_360, nil, ["maxMonthly"]),
            // In a whole month to come three cost 120 each.
            (rise, nil, 267_839, nil, ["maxMonthly"]), (rise, nil, 267_840, nil, []),
            (fall, nil, 178_560, nil, []), (fall, nil, 97_919, nil, ["maxMonthly"]), (fall, nil, 97_920, nil, []),
            (rise, 8_639, nil, nil, ["maxDaily"]), (rise, 8_640, nil, nil, []),
            // The dearest of all days to come counts, not only the next.
            (later, 8_639, nil, nil, ["maxDaily"]), (later, 8_640, nil, nil, []), (dip, 8_639, nil, nil, ["maxDaily"]),
            (later, 5_760, nil, DurationString.hours(36), []),
            // A lease that ends before costs what things cost now; one that does not costs both.
            (rise, 5_760, nil, DurationString.hours(12), []), (rise, nil, 152_640, .hours(12), []),
            (rise, nil, 152_639, .hours(12), ["maxMonthly"]), (rise, nil, 153_840, .hours(22), []),
            (rise, nil, 153_839, .hours(22), ["maxMonthly"]),
        ] as [([Price], Int64?, Int64?, DurationString?, [String])])
    func courses(prices: [Price], daily: Int64?, monthly: Int64?, lease: DurationString?, ruleNames: [String]) {
        let policy = WindowBudgetTests.policy(daily: daily, monthly: monthly)
        let names = Self.assess(policy, to: 3, lease: lease, at: prices).ruleNames
        #expect(names == ruleNames.map { "guard/budget.\($0)" })
    }

    @Test(
        "a price that ends without a successor makes the current window unknown, and counts on in later ones")
    func ending() {
        let monthly = WindowBudgetTests.policy(monthly: 10_000_000)
        let denied = Self.assess(monthly, to: 3, at: Self.end)
        #expect(denied.verdict.decision == .deny)
        let message = denied.messages(of: "guard/budget.maxMonthly").first
        #expect(message?.contains("GPUNodePool shop/h100: no price is known from 2026-11-20T12:00:00Z onward") == true)
        #expect(Self.assess(monthly, to: 1, at: Self.end).verdict.decision == .allow)
        #expect(Self.assess(WindowBudgetTests.policy(daily: 5_760), to: 3, at: Self.end).ruleNames == [])
        #expect(
            Self.assess(WindowBudgetTests.policy(daily: 5_759), to: 3, at: Self.end).ruleNames == [
                "guard/budget.maxDaily"
            ])
    }

    @Test("the ending price of another pool is counted, and removed with that pool")
    func others() {
        let policy = WindowBudgetTests.policy(monthly: 10_000_000)
        let prices = PriceTable(books: [Fixture.book("list", Self.end)], at: Self.now)
        var commitments = Commitments().prepared(for: PolicySet([policy]), at: prices)
        let other = Fixture.committed("other", Fixture.pool(replicas: 2))
        commitments[other.key] = other
        #expect(commitments.ledger(of: policy).endings == [0, 1])
        #expect(
            commitments.ledger(of: policy).forecast(.cost, of: .all)?.pieces.map(\.hourly.lasting) == [
                160_000_000, 160_000_000,
            ])
        commitments[other.key] = nil
        #expect(commitments.ledger(of: policy).endings == [0, 0])
        #expect(commitments.ledger(of: policy).forecast(.cost, of: .all)?.isNothing == true)
    }

    @Test("a forecast has a limited number of dates, and then the highest price counts")
    func manyDates() {
        let dates = (0...12).map { Self.now + .seconds(Int64($0) * 86_400) }
        let prices = zip(dates, dates.dropFirst()).enumerated().map { index, span in
            Self.price(index == 10 ? 99 : Int64(index + 1), from: span.0, until: span.1)
        }
        let timeline = PriceTable(books: [Fixture.book("list", prices)], at: Self.now).timeline
        #expect(timeline.count == 9)
        let one = Fixture.pool(replicas: 1)
        let costs = timeline.map { table -> Int64? in
            guard case .success(let cost) = table.hourly(of: one) else { return nil }
            return cost.millionths / 8_000_000
        }
        #expect(costs == [1, 2, 3, 4, 5, 6, 7, 8, 99])
    }

    @Test("the worst case uses the prices of each date")
    func worstCase() {
        let changes = [DecodedChange(BudgetTests.scale(2, 3))]
        let table = PriceTable(books: [Fixture.book("list", Self.rise)], at: Self.now)
        let estimate = CostEstimate(of: changes, prices: table, at: Self.now)
        #expect(estimate.worstCase(over: .hours(12)) == Money(960))
        #expect(estimate.worstCase(over: .hours(24)) == Money(960 + 12 * 120))
        #expect(
            CostEstimate(of: [DecodedChange(BudgetTests.scale(3, 2))], prices: table).worstCase(over: .hours(24))
                == .zero)
    }
}
