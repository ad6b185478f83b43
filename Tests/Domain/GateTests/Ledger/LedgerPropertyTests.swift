import Gate
import InterlockAPI
import KubeCore
import Seeds
import Testing

@Suite("Budgets under random changes")
struct LedgerPropertyTests {
    @Test("reserved and running cost stays within every budget, and the ledger is the integral of the usage")
    func everything() throws {
        var (admissions, denials, approvals, late, kept) = (0, 0, 0, 0, 0)
        // Without these the test would pass if nothing happened.
        var hasSeenAll: Bool { admissions > 50 && denials > 25 && approvals > 10 && late > 0 && kept > 5 }
        // Some of them are rare, so sixteen random worlds may lack one.
        for count in 0...160 where count <= 16 || !hasSeenAll {
            // The first world has a price reduction announced for later, and then gets a new price book.
            var world = LedgerWorld(count == 0 ? SeededGenerator(seed: 3_012_514_840) : SeededGenerator())
            let seed: Comment = "seed \(world.generator.seed)"
            for step in 0..<120 {
                try world.step()
                try check(world, step: step, seed)
                if world.hasRisen { break }
            }
            world.advance(by: 1)
            world.tick()
            compare(world, seed)
            admissions += world.admissions
            denials += world.denials
            approvals += world.approvals
            late += world.lateApprovals
            kept += world.hasRisen ? 0 : 1
        }
        #expect(hasSeenAll)
    }

    @Test("the ledger is the integral of the usage, also when prices rise")
    func rises() throws {
        for _ in 0..<8 {
            var world = LedgerWorld(SeededGenerator())
            for _ in 0..<150 { try world.step(mayRise: true) }
            world.advance(by: 1)
            world.tick()
            compare(world, "seed \(world.generator.seed)")
        }
    }

    private func check(_ world: LedgerWorld, step: Int, _ seed: Comment) throws {
        if world.hasRisen { return }
        let place: Comment = "\(seed) step \(step)"
        for use in world.budgetUse() { #expect(use.amount <= use.limit, "\(place): \(use)") }
        let budget = world.budget
        let owners = world.naive.owners
        let scopes = Set(
            owners.map {
                SpendScope(budget.division, Teams(), namespace: $0.pool.namespace, agent: $0.agent, task: $0.task)
            }
        ).filter { scope in
            switch scope {
            case .agent(_, nil), .task(_, nil): false
            default: true
            }
        }
        for scope in scopes {
            if let limit = budget.maxHourly {
                let rate = world.poolUsage.reduce(Money.zero) { sum, pool in
                    pool.nodes.filter {
                        $0.until == nil && scope.counts(namespace: pool.key.namespace, agent: $0.agent, task: $0.task)
                    }.reduce(sum) { $0 + $1.hourly * $1.count }
                }
                #expect(rate <= limit, place)
            }
            if let limit = budget.maxDaily {
                for day in world.naive.days.keys {
                    let spent = world.naive.sum(day: day) { $0.counts(for: scope) }
                    #expect(spent <= Int128(limit.millionths) * 3_600, "\(place) day \(day)")
                }
            }
            if let limit = budget.maxMonthly {
                for month in world.naive.months {
                    let spent = world.naive.sum(month: month) { $0.counts(for: scope) }
                    #expect(spent <= Int128(limit.millionths) * 3_600, "\(place) month \(month)")
                }
            }
        }
    }

    /// Every account, to the last unit.
    private func compare(_ world: LedgerWorld, _ seed: Comment) {
        var months: [Int64: SpendLedger] = [:]
        for ledger in world.ledgers {
            guard let start = ledger.spec.start else { continue }
            months[NaiveLedger.month(of: world.naive.localDay(start.microseconds / 1_000_000))] = ledger
        }
        for month in world.naive.months {
            let accounts = months[month]?.status.accounts ?? []
            for owner in world.naive.owners {
                let account = accounts.first {
                    $0.namespace == owner.pool.namespace && $0.pool == owner.pool.name && $0.agent == owner.agent
                        && $0.task == owner.task
                }
                let expected = world.naive.sum(month: month) { $0 == owner }
                #expect(account.map { ExactAmount($0.month).ticks } ?? 0 == expected, "\(seed) \(owner)")
            }
            let total = months[month].map { SpendMeter.spent($0.status).ticks }
            #expect(total == world.naive.sum(month: month), seed)
        }
    }
}

extension LedgerWorld {
    mutating func step(mayRise: Bool = false) throws {
        let key = Self.keys.randomElement(using: &generator) ?? Self.keys[0]
        let replicas = Int.random(in: 0...12, using: &generator)
        let agent = ["devops", "tuner"].randomElement(using: &generator)
        switch Int.random(in: 0..<26, using: &generator) {
        case 0, 1: ask(key, for: replicas, agent: nil, lease: nil)
        case 2, 3, 4: ask(key, for: replicas, agent: agent, lease: nil)
        case 5, 6, 7:
            let lease = Int64.random(in: 1...200_000, using: &generator)
            ask(key, for: replicas, agent: agent, lease: .seconds(lease))
        case 8, 9, 10: if !pending.isEmpty { adopt(Int.random(in: 0..<pending.count, using: &generator)) }
        case 11: if !pending.isEmpty { pending.remove(at: Int.random(in: 0..<pending.count, using: &generator)) }
        case 12, 13: for key in Self.keys { provide(key) }
        case 14: applyScaleDown(key)
        case 15: try restart()
        case 16, 23: changePrices(mayRise: mayRise)
        case 17:
            // A small step back is tolerated. A large one stops admissions until the clock has caught up.
            clock =
                clock
                + .seconds(-Int64.random(in: 1...(Bool.random(using: &generator) ? 500 : 4_000), using: &generator))
        case 18: advance(by: Int64.random(in: 1...20, using: &generator))
        case 19, 20, 21, 22:
            if !waiting.isEmpty { approve(Int.random(in: 0..<waiting.count, using: &generator)) }
        default: advance(by: Int64.random(in: 1...40_000, using: &generator))
        }
        // Updates come late, or not at all for a while.
        if Int.random(in: 0..<3, using: &generator) > 0 { tick() }
    }

    private mutating func changePrices(mayRise: Bool) {
        let old = hourly
        // Admissions rely on a reduction that is announced for later, so a book that withdraws it raises a price.
        let lowest = min(old, hourly(at: prices.nextChange(after: clock) ?? clock))
        let most = mayRise ? 200_000 : max(2, lowest.millionths)
        let now = Int64.random(in: 1..<most, using: &generator)
        // A different price applies from a later time.
        let later = Int64.random(in: 1...(mayRise ? 200_000 : now), using: &generator)
        let turn = latest + .seconds(Int64.random(in: 1...100_000, using: &generator))
        let book = Self.book(now) { spec in
            var next = spec.prices[0]
            spec.prices[0].until = turn
            next.from = turn
            next.hourly = Money(millionths: later)
            spec.prices.append(next)
        }
        prices = PriceTable(books: [book], at: clock)
        if hourly > old { hasRisen = true }
        for key in Self.keys { settle(key) }
    }
}
