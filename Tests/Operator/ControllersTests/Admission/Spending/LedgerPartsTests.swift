import Gate
import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

@testable import Controllers

@Suite("Ledgers: names, nodes over time, and alerts")
struct LedgerPartsTests {
    private func time(_ text: String) throws -> Timestamp { try #require(Timestamp(parsing: text)) }

    private func owner(_ policy: String?, currency: String = "USD", timeZone: String? = nil) throws -> LedgerOwner {
        guard let policy else { return LedgerOwner(clusterIn: currency) }
        let made = GuardPolicy.make(policy) {
            $0.budget = Budget()
            $0.budget?.currency = currency
            $0.budget?.timeZone = timeZone
            $0.budget?.maxMonthly = Money(100)
        }
        return try #require(LedgerOwner(PolicySet.compile(made)))
    }

    @Test("a ledger's name is its policy and the month in the policy's time zone")
    func names() throws {
        let instant = try time("2026-10-31T23:30:00Z")
        #expect(try owner("team").identity(at: instant)?.names.first == "team-2026-10")
        let berlin = try #require(try owner("team", timeZone: "Europe/Berlin").identity(at: instant))
        #expect(berlin.names.first == "team-2026-11")
        #expect(berlin.spec.start == (try time("2026-10-31T23:00:00Z")))
        #expect(berlin.spec.end == (try time("2026-11-30T23:00:00Z")))
        #expect(try owner(nil).identity(at: instant)?.names.first == "interlock-all-2026-10")
    }

    @Test("no two ledgers share all their names, whatever the policy's name")
    func collisions() throws {
        let instant = try time("2026-11-21T10:00:00Z")
        let identities = try [
            owner(nil), owner("interlock-all"), owner("interlock-all", currency: "EUR"),
            owner("interlock-all", timeZone: "Europe/Berlin"),
        ].compactMap { $0.identity(at: instant) }
        #expect(identities.count == 4)
        #expect(Set(identities.map { $0.names[1] }).count == 4)
    }

    @Test("a ledger's name is valid in Kubernetes, however long the policy's name is")
    func longNames() throws {
        let instant = try time("2026-11-21T10:00:00Z")
        let long = String(repeating: "abcdefghi.", count: 25) + "xyz"
        let names = try #require(try owner(long).identity(at: instant)?.names)
        let other = try #require(try owner(String(long.dropLast()) + "y").identity(at: instant)?.names)
        #expect(Set(names + other).count == 4)
        for name in names {
            #expect(name.utf8.count <= 253)
            #expect(!name.contains(".-") && !name.contains("-.") && !name.contains(".."))
        }
    }

    private func status(_ replicas: Int, _ records: [(Int64, Int, Int)], admittedAt: Int64? = nil) -> GPUNodePoolStatus
    {
        var status = GPUNodePoolStatus()
        status.admitted = GPUNodePool.make("p", in: "n", floor: replicas).spec
        status.scaling = records.map { at, from, to in
            var record = ScaleRecord()
            (record.at, record.from, record.to) = (Timestamp(seconds: at), from, to)
            return record
        }
        if let admittedAt {
            status.admittedBy = AdmittedBy()
            status.admittedBy?.at = Timestamp(seconds: admittedAt)
        }
        return status
    }

    @Test("the admitted numbers of nodes follow the pool's record, and no time counts twice")
    func intervals() {
        func seconds(_ status: GPUNodePoolStatus, _ from: Int64, _ to: Int64) -> Int64 {
            status.intervals(from: Timestamp(seconds: from), to: Timestamp(seconds: to)).reduce(0) {
                $0 + Int64($1.nodes) * ($1.until - $1.from).components.seconds
            }
        }
        let scaled = status(2, [(300, 6, 2), (200, 1, 6)])
        #expect(seconds(scaled, 100, 400) == 100 * 1 + 100 * 6 + 100 * 2)
        #expect(seconds(scaled, 250, 400) == 50 * 6 + 100 * 2)
        #expect(seconds(scaled, 350, 400) == 50 * 2)
        // The parts have the same sum wherever they are split.
        for cut in stride(from: Int64(100), through: 400, by: 37) {
            #expect(seconds(scaled, 100, cut) + seconds(scaled, cut, 400) == 1_00 * 1 + 100 * 6 + 100 * 2)
        }
        #expect(seconds(status(3, [], admittedAt: 150), 100, 200) == 50 * 3)
        // The clock was set back between two records.
        #expect(seconds(status(2, [(200, 6, 2), (300, 1, 6)]), 100, 400) == 100 * 1 + 200 * 2)
        #expect(seconds(GPUNodePoolStatus(), 0, 1_000) == 0)
    }

    @Test("the first nodes belong to the base, the next ones to leases in their order, and the rest to no agent")
    func owners() {
        var status = status(6, [])
        status.base = GPUNodePool.make("p", in: "n", floor: 2).spec
        status.admittedBy = AdmittedBy()
        status.admittedBy?.agent = "base"
        status.admittedBy?.task = "n/first"
        status.activeLeases = ([("late", 6, 20), ("early", 4, 10)] as [(String, Int, Int64)]).map {
            name, replicas, from in
            var activeLease = ActiveLease()
            (activeLease.task, activeLease.taskUID, activeLease.agent) = ("n/\(name)", name, name)
            (activeLease.replicas, activeLease.from) = (replicas, Timestamp(seconds: from))
            return activeLease
        }
        let owners = PoolOwners(status)
        #expect(owners.shares(of: 6).map(\.nodes) == [2, 2, 2])
        #expect(owners.shares(of: 6).map(\.task) == ["first", "early", "late"])
        #expect(owners.shares(of: 3).map(\.agent) == ["base", "early"])
        #expect(owners.shares(of: 7).map(\.agent) == ["base", "early", "late", nil])
        #expect(owners.owner(ofPlace: 4)?.agent == "late" && owners.owner(ofPlace: 6) == nil)
        #expect(owners.shares(of: 0).isEmpty)
    }

    @Test("a change after the clock was set back ends earlier states")
    func pastStates() {
        var states: [PoolHistory.PastState] = []
        for (until, nodes) in [(100, 1), (300, 2), (200, 3)] as [(Int64, Int)] {
            states.record(
                PoolHistory.PastState(
                    until: Timestamp(seconds: until), owners: PoolOwners(status(nodes, [])), spec: nil, labels: nil))
        }
        #expect(states.map(\.until) == [100, 200, 200].map { Timestamp(seconds: $0) })
    }

    @Test("a percentage is reported once per window")
    func alerts() throws {
        let now = try time("2026-11-21T10:00:00Z")
        var budget = Budget()
        budget.currency = "USD"
        budget.maxDaily = Money(100)
        budget.alertAt = [50, 80]
        func uses(_ spent: Int64, at now: Timestamp) -> [BudgetUse] {
            var account = SpendAccount()
            account.day = SpentAmount()
            account.day?.amount = Money(spent)
            account.day?.since = BudgetWindow.containing(now, kind: .day, zone: FixedOffset.utc).start
            var status = SpendLedgerStatus()
            status.accounts = [account]
            return BudgetUse.all(of: budget, status, at: now, zone: FixedOffset.utc)
        }
        var alerts: [SpendAlert] = []
        func reported(_ spent: Int64, _ now: Timestamp) -> [Int] {
            let next = alerts.updated(for: uses(spent, at: now), at: budget.alertAt, now: now)
            alerts = next.all
            return next.new.map(\.0.percent)
        }
        #expect(reported(49, now) == [])
        #expect(reported(50, now) == [50])
        #expect(reported(99, now) == [80])
        #expect(reported(100, now) == [])
        #expect(uses(100, at: now).map(\.isExhausted) == [true])
        #expect(reported(85, now + .seconds(86_400)) == [50, 80])
        #expect(alerts.count == 2)
    }

    @Test("nodes without an agent count for no agent's budget")
    func nobody() throws {
        let now = try time("2026-11-21T10:00:00Z")
        var budget = Budget()
        (budget.currency, budget.maxDaily, budget.division) = ("USD", Money(100), .agent)
        var status = SpendLedgerStatus()
        status.accounts = [nil, "devops", "*"].map { agent in
            var account = SpendAccount()
            (account.namespace, account.pool, account.agent) = ("shop", "h100", agent)
            account.month.amount = Money(5_000)
            return account
        }
        let uses = BudgetUse.all(of: budget, status, at: now, zone: FixedOffset.utc)
        #expect(uses.map(\.scope) == [.agent(namespace: "shop", name: "devops")])
        budget.division = .task
        #expect(BudgetUse.all(of: budget, status, at: now, zone: FixedOffset.utc).isEmpty)
    }

    @Test("new costs are reported once, even if accounts are merged")
    func added() throws {
        let (start, owner) = (try time("2026-11-21T10:00:00Z"), try owner("team"))
        let identity = try #require(owner.identity(at: start))
        var ledger = SpendLedger(metadata: ObjectMeta(name: identity.names[0]), spec: identity.spec)
        ledger.status.through = start
        var added = ExactAmount.zero
        for round in 1...3 {
            let usage = (0..<1_000).map { number in
                PoolUsage(
                    key: ObjectKey(namespace: "n", name: "pool-\(round)-\(number)"),
                    nodes: [.init(name: "node", hourly: Money(60), from: start, agent: "devops")])
            }
            let now = start + .seconds(Int64(round) * 60)
            var count = LedgerUpdate(ledger, owner: owner, zone: FixedOffset.utc, now: now)
            count.count(usage)
            ledger.status = count.status
            added = count.added.values.reduce(added, +)
        }
        #expect(ledger.status.accounts.contains { $0.pool.isEmpty })
        #expect(added.money == Money(3_000) && ledger.status.spent == Money(3_000))
    }

    @Test("each namespace with its own amount is reported once when it is exhausted")
    func exhaustion() throws {
        let start = try time("2026-11-21T10:00:00Z")
        var owner = try owner("team")
        owner.budget?.division = .namespace
        owner.budget?.maxDaily = Money(100)
        owner.budget?.maxMonthly = nil
        let identity = try #require(owner.identity(at: start))
        var ledger = SpendLedger(metadata: ObjectMeta(name: identity.names[0]), spec: identity.spec)
        ledger.status.through = start
        for (minute, spending, reported) in [(Int64(1), ["a"], ["a"]), (2, ["a", "b"], ["b"]), (3, ["a", "b"], [])] {
            var count = LedgerUpdate(
                ledger, owner: owner, zone: FixedOffset.utc, now: start + .seconds(minute * 60))
            count.count(
                spending.map { namespace in
                    PoolUsage(
                        key: ObjectKey(namespace: namespace, name: "pool"),
                        nodes: [.init(name: "node", hourly: Money(60_000), from: start)])
                })
            #expect(count.newlyExhausted.map(\.scope) == reported.map { .namespace($0) })
            ledger.status = count.status
        }
    }

    @Test("a budget of zero is exhausted by any cost, but not without one")
    func nothing() {
        let window = BudgetWindow.containing(Timestamp(seconds: 0), kind: .day, zone: FixedOffset.utc)
        #expect(!BudgetUse(window: window, scope: .all, limit: .zero, spent: .zero).isExhausted)
        let spent = ExactAmount(hourly: Money(millionths: 1), seconds: 1)
        #expect(BudgetUse(window: window, scope: .all, limit: .zero, spent: spent).isExhausted)
    }
}
