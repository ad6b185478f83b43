import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Budgets of days and months")
struct WindowBudgetTests {
    /// A Tuesday at noon, with twelve hours of the day left.
    static let now = SpendMeterTests.at(24 * 10 + 12)

    static func policy(
        daily: Int64? = nil, monthly: Int64? = nil, per: BudgetDivision = .policy, hourly: Int64? = nil
    ) -> CompiledPolicy {
        Fixture.policy { spec in
            var budget = Budget()
            budget.currency = "USD"
            budget.maxHourly = hourly.map { Money($0) }
            budget.maxDaily = daily.map { Money($0) }
            budget.maxMonthly = monthly.map { Money($0) }
            budget.division = per
            spec.budget = budget
        }
    }

    /// The ledger of a month in which `nodes` ran from its beginning.
    static func ledger(_ nodes: NodeCostInterval..., through: Timestamp = now) -> SpendLedger {
        let spec = SpendMeterTests.spec()
        let usage = [PoolUsage(key: ObjectKey(namespace: "shop", name: "h100"), nodes: nodes)]
        return SpendLedger(
            metadata: ObjectMeta(name: "guard-2026-11"), spec: spec,
            status: SpendMeter.advanced(
                SpendLedgerStatus(), of: spec, by: usage, to: through, zone: FixedOffset.utc))
    }

    static func assess(
        _ policy: CompiledPolicy, from before: Int = 2, to after: Int, lease: DurationString? = nil,
        ledgers: [SpendLedger], commitments: [Commitments.Pool] = [], allowsUnproven: Bool = false
    ) -> Assessment {
        let context = GateContext(
            policies: PolicySet([policy]), prices: PriceTable(books: [Fixture.book()], at: now),
            commitments: Commitments(pools: commitments), spend: SpendBook(ledgers), now: now)
        let request = Fixture.request([BudgetTests.scale(before, after)]) {
            $0.lease = lease
            $0.task = ["metadata": ["name": "more"]]
            $0.allowsUnproven = allowsUnproven
        }
        return Gate.assess(request, in: context)
    }

    /// A node costs 80 per hour: two came to 1920 since midnight, and come to 1920 until the next.
    static let spent = NodeCostInterval(name: "node", count: 2, hourly: Money(80), from: SpendMeterTests.start)

    @Test(
        "spent, committed and added cost must fit the day, and permanent cost every future day",
        arguments: [
            // Half of a day with two nodes and half with three come to 4800, a whole day with three to 5760.
            (3, nil, 4_799, ["guard/budget.maxDaily", "guard/budget.maxDaily"]),
            (3, nil, 4_800, ["guard/budget.maxDaily"]), (3, nil, 5_759, ["guard/budget.maxDaily"]),
            (3, nil, 5_760, []),
            (2, nil, 1, []), (1, nil, 1, []),
            // An hour of one node.
            (3, DurationString.hours(1), 3_920, []), (3, .hours(1), 3_919, ["guard/budget.maxDaily"]),
            // A lease through the night has its part in the next day.
            (3, .hours(36), 5_760, []), (3, .hours(36), 5_759, ["guard/budget.maxDaily"]),
        ] as [(Int, DurationString?, Int64, [String])])
    func daily(after: Int, lease: DurationString?, limit: Int64, ruleNames: [String]) {
        let names = Self.assess(
            Self.policy(daily: limit), to: after, lease: lease, ledgers: [Self.ledger(Self.spent)]
        ).ruleNames
        #expect(names == ruleNames)
    }

    @Test("a denial because of an outdated ledger is marked, and others are not")
    func uncounted() {
        let policy = Self.policy(daily: 1_000_000, monthly: 1_000_000)
        let counted = Self.ledger(Self.spent)
        #expect(Self.assess(policy, to: 3, ledgers: [counted]).uncounted.isEmpty)
        let stale = Self.ledger(Self.spent, through: Self.now + .seconds(-601))
        for ledgers in [[], [stale]] {
            let assessment = Self.assess(policy, to: 3, ledgers: ledgers)
            #expect(assessment.uncounted.map(\.rule) == ["budget.maxDaily", "budget.maxMonthly"])
            #expect(assessment.verdict.decision == .deny)
            #expect(Self.assess(policy, to: 2, ledgers: ledgers).uncounted.isEmpty)
            #expect(Self.assess(policy, to: 3, ledgers: ledgers, allowsUnproven: true).uncounted.isEmpty)
        }
        // What is used up is.
        #expect(Self.assess(Self.policy(daily: 1), to: 3, ledgers: [counted]).uncounted.isEmpty)
    }

    @Test("the message has what is needed, left, spent and committed")
    func message() {
        let messages = Self.assess(Self.policy(monthly: 120_000), to: 3, ledgers: [Self.ledger(Self.spent)])
            .messages(of: "guard/budget.maxMonthly")
        #expect(
            messages == [
                """
                the change costs 37,440.00 USD until 2026-12-01T00:00:00Z, but only 4,800.00 of the 120,000.00 set by budget.maxMonthly of policy \
                guard remains: 40,320.00 is spent and 74,880.00 is committed
                """,
                """
                a full month of 31 days with the change costs 178,560.00 USD, which exceeds the limit of 120,000.00 set by budget.maxMonthly of policy guard; \
                without the change it costs 119,040.00
                """,
            ])
    }

    @Test("messages round amounts up to hundredths, and what is left down")
    func hundredths() {
        // Of an hour that costs 80, a second is 0.0222….
        let now = Self.now + .seconds(1)
        let context = GateContext(
            policies: PolicySet([Self.policy(daily: 4_799)]), prices: PriceTable(books: [Fixture.book()], at: now),
            commitments: Commitments(pools: []), spend: SpendBook([Self.ledger(Self.spent, through: now)]), now: now)
        let messages = Gate.assess(Fixture.request([BudgetTests.scale(2, 3)]), in: context)
            .messages(of: "guard/budget.maxDaily")
        #expect(
            messages.first == """
                the change costs 959.98 USD until 2026-11-12T00:00:00Z, but only 959.00 of the 4,799.00 set by budget.maxDaily of policy \
                guard remains: 1,920.05 is spent and 1,919.96 is committed
                """)
    }

    @Test("without an up-to-date ledger, only changes that cost more are denied")
    func unknown() {
        let policy = Self.policy(daily: 1_000_000)
        let stale = Self.ledger(Self.spent, through: Self.now + .seconds(-601))
        let ahead = Self.ledger(Self.spent, through: Self.now + .seconds(601))
        let uncounted = SpendLedger(metadata: ObjectMeta(name: "guard-2026-11"), spec: SpendMeterTests.spec())
        for (ledgers, words) in [
            ([], "there is no SpendLedger for policy guard"), ([stale], "more than 10m ago"),
            ([ahead], "after the current time"), ([uncounted], "has not been updated yet"),
        ] {
            let assessment = Self.assess(policy, to: 3, ledgers: ledgers)
            #expect(assessment.verdict.decision == .deny)
            #expect(assessment.messages(of: "guard/budget.maxDaily").first?.contains(words) == true)
            #expect(Self.assess(policy, to: 1, ledgers: ledgers).verdict.decision == .allow)
            #expect(Self.assess(policy, to: 3, ledgers: ledgers, allowsUnproven: true).verdict.decision == .warn)
        }
        let fresh = Self.ledger(Self.spent, through: Self.now + .seconds(-599))
        #expect(Self.assess(policy, to: 3, ledgers: [fresh]).verdict.decision == .allow)
    }

    @Test("each namespace or agent has its own amount")
    func scopes() {
        let others = NodeCostInterval(
            name: "node", count: 9, hourly: Money(80), from: SpendMeterTests.start, agent: "tuner", task: "t")
        let ledgers = [Self.ledger(others)]
        // The agent pays for the base that it brings: three nodes until midnight, and each day from then on.
        #expect(Self.assess(Self.policy(daily: 5_760, per: .agent), to: 3, ledgers: ledgers).ruleNames == [])
        #expect(Self.assess(Self.policy(daily: 5_760, per: .task), to: 3, ledgers: ledgers).ruleNames == [])
        #expect(
            Self.assess(Self.policy(daily: 5_759, per: .agent), to: 3, ledgers: ledgers)
                .messages(of: "guard/budget.maxDaily").first?.contains("for agent shop/devops") == true)
        #expect(Self.assess(Self.policy(daily: 5_760), to: 3, ledgers: ledgers).verdict.decision == .deny)
    }

    @Test("running nodes beyond the admitted ones count, and leases count until their end")
    func running() {
        var pool = Fixture.committed("h100", Fixture.pool(replicas: 2))
        let ledgers = [Self.ledger(Self.spent)]
        #expect(Self.assess(Self.policy(hourly: 240), to: 3, ledgers: ledgers, commitments: [pool]).ruleNames == [])
        var other = Fixture.committed("other", Fixture.pool(replicas: 0))
        other.machines = [MachineGroup(nodes: 1, like: Fixture.pool())]
        #expect(
            Self.assess(Self.policy(hourly: 240), to: 3, ledgers: ledgers, commitments: [pool, other]).ruleNames
                == ["guard/budget.maxHourly"])
        var activeLease = ActiveLease()
        (activeLease.task, activeLease.taskUID, activeLease.replicas) = ("shop/more-yet", "uid", 4)
        (activeLease.from, activeLease.until) = (Self.now, Self.now + .seconds(3_600))
        pool.activeLeases = [activeLease]
        pool.base = Fixture.pool(replicas: 2)
        // The lease of four ends within the day: what lasts is three nodes, for whole days.
        for (limit, isAllowed) in [(5_760, true), (5_759, false)] as [(Int64, Bool)] {
            let assessment = Self.assess(
                Self.policy(daily: limit), to: 3, ledgers: ledgers, commitments: [pool])
            #expect((assessment.verdict.decision == .allow) == isAllowed)
        }
    }
}
