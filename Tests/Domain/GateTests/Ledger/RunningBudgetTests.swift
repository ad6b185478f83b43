import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Budgets that charge what runs")
struct RunningBudgetTests {
    private typealias World = RunningWorld

    /// One busy node, in the last minute in which 20000 USD still pay for seven more.
    private static func nearlySpent(
        enforcement: Enforcement = .enforce, _ edit: (inout Budget) -> Void = { _ in }
    ) -> World {
        var world = World(enforcement: enforcement) {
            $0.maxMonthly = Money(20_000)
            edit(&$0)
        }
        world.add("h100", World.spec(1))
        world.pools[0].status.nodes = 1
        world.pass(seconds: 250 * 3_600 - 420)
        return world
    }

    private static func closed(_ edit: (inout Budget) -> Void = { _ in }) -> World {
        var world = nearlySpent(edit)
        world.pass(seconds: 60)
        world.decide()
        world.pools[0].status.nodes = 0
        return world
    }

    private static func lease(_ replicas: Int, over: Int, by agent: String, at now: Timestamp) -> ActiveLease {
        var lease = ActiveLease()
        (lease.task, lease.taskUID, lease.agent) = ("shop/\(agent)-task", agent, agent)
        (lease.replicas, lease.over, lease.from, lease.until) = (replicas, over, now, now + .seconds(86_400))
        return lease
    }

    @Test("one H100 node is admitted under 20000 a month, and the default denies it")
    func admitted() {
        #expect(World { $0.maxMonthly = Money(20_000) }.denials("h100", to: World.spec(1)).isEmpty)
        #expect(!World { ($0.maxMonthly, $0.charge) = (Money(20_000), nil) }.denials("h100", to: World.spec(1)).isEmpty)
    }

    @Test("floors, fixed sizes, pools that wait for pods, and other policies still reserve")
    func stillReserved() {
        let world = World { $0.maxMonthly = Money(20_000) }
        var waiting = NodeRemoval()
        waiting.busyNodes = .wait
        let specs = [
            World.spec(1) { $0.floor = 1 }, World.spec(1) { $0.provider.karpenter?.sizing = .fixed },
            World.spec(1) { $0.removal = waiting }, Fixture.pool(replicas: 1),
        ]
        for spec in specs { #expect(world.denials("h100", to: spec).first?.rule == "budget.maxMonthly") }
        let other = World.policy("other") { ($0.maxMonthly, $0.charge) = (Money(20_000), .admitted) }
        #expect(Set(world.denials("h100", to: World.spec(1), with: [other]).map(\.policy)) == ["other"])
    }

    @Test("an admitted pool cannot become one that no budget can close")
    func noEscape() {
        var world = World { $0.maxMonthly = Money(20_000) }
        world.add("h100", World.spec(1))
        let fixed = World.spec(1) { $0.provider.karpenter?.sizing = .fixed }
        #expect(!world.denials("h100", to: fixed).isEmpty)
        #expect(!world.denials("h100", to: World.spec(1) { $0.floor = 1 }).isEmpty)
        world.pools[0].status.nodes = 1
        #expect(world.denials("h100", to: nil).isEmpty)
    }

    @Test("Cluster API is charged by its nodes only after its autoscaler was seen", arguments: [true, false])
    func clusterAPI(isAutoscaled: Bool) {
        func spec(_ replicas: Int) -> GPUNodePoolSpec {
            World.spec(replicas) { ($0.provider.karpenter, $0.provider.clusterAPI) = (nil, ClusterAPIPool()) }
        }
        var world = World { $0.maxMonthly = Money(20_000) }
        world.add("h100", spec(0))
        world.pools[0].status.provider = ProviderObservation()
        world.pools[0].status.provider?.isAutoscaled = isAutoscaled
        #expect(world.denials("h100", to: spec(1)).isEmpty == isAutoscaled)
    }

    @Test("maxHourly and maxPerTask count the admitted size")
    func rates() {
        let world = World { ($0.maxMonthly, $0.maxHourly, $0.maxPerTask) = (Money(20_000), Money(200), Money(100)) }
        #expect(world.denials("h100", to: World.spec(2)).map(\.rule) == ["budget.maxPerTask"])
        #expect(world.denials("h100", to: World.spec(3)).map(\.rule).contains("budget.maxHourly"))
    }

    @Test("a size is denied if the budget cannot pay for closing it, also beside another admitted change")
    func tooLargeToClose() {
        // Seven minutes of nine nodes cost 84.
        var world = World { $0.maxDaily = Money(84) }
        #expect(world.denials("a", to: World.spec(9)).isEmpty && !world.denials("a", to: World.spec(10)).isEmpty)
        world.add("a", World.spec(5))
        #expect(world.denials("b", to: World.spec(4)).isEmpty && !world.denials("b", to: World.spec(5)).isEmpty)
    }

    @Test("the closing is forecast, warned of a day before, and comes when the rest pays for seven minutes")
    func closes() {
        var early = World { $0.maxMonthly = Money(20_000) }
        early.add("h100", World.spec(1))
        early.pools[0].status.nodes = 1
        let forecast = early.decide()
        #expect(forecast.all.map(\.at) == [World.start + .seconds(250 * 3_600 - 420)])
        #expect(forecast.all.map(\.warnedAt) == [nil] && early.forecast.forecast == Money(20_000))
        var world = Self.nearlySpent()
        #expect(world.decide().all.map(\.warnedAt) == [world.now] && world.sizes == [1])
        world.pass(seconds: 1)
        #expect(world.decide().all.map(\.isClosed) == [true] && world.sizes == [0])
        let status = world.pools[0].status
        world.decide()
        #expect(world.pools[0].status == status)
    }

    @Test("what other pools have reserved until the month ends is kept for them")
    func keepsReserved() {
        var world = World { $0.maxMonthly = Money(720 * 80 + 800) }
        world.add("h100", World.spec(1))
        world.add("fixed", World.spec(1) { $0.provider.karpenter?.sizing = .fixed })
        (world.pools[0].status.nodes, world.pools[1].status.nodes) = (1, 1)
        world.pass(seconds: 10 * 3_600 - 419)
        world.decide()
        #expect(world.sizes == [0, 1])
    }

    @Test("a closed pool can shrink and stays closed; an increase is denied with the date")
    func whileClosed() {
        var world = Self.closed()
        let sentence = """
            the budget of 20,000.00 USD set by budget.maxMonthly of policy guard is exhausted, and autoscaled pools are closed until \
            2026-12-01T00:00:00Z; retry then, or ask an administrator to increase the budget
            """
        #expect(world.denials("h100", to: World.spec(2)).map(\.message) == [sentence])
        #expect(world.denials("new", to: World.spec(1)).map(\.message) == [sentence])
        let relabelled = World.spec(1) { $0.ceiling = 5 }
        #expect(world.denials("h100", to: relabelled).isEmpty && world.denials("h100", to: World.spec(0)).isEmpty)
        world.pools[0].status.admit(relabelled, broughtBy: nil, at: world.now)
        world.pools[0].status.take(Self.lease(3, over: 1, by: "late", at: world.now + .seconds(5)), at: world.now)
        #expect(world.sizes == [0])
    }

    @Test("a closed pool keeps its room in other limits")
    func keepsRoom() {
        let other = World.policy("other") { ($0.maxHourly, $0.charge) = (Money(100), nil) }
        let denials = Self.closed().denials("new", to: Fixture.pool(replicas: 1), with: [other])
        #expect(denials.contains { $0.policy == "other" })
    }

    @Test("a higher amount opens the pools, and money that trickles back does not")
    func opens() {
        var world = Self.closed()
        // Near the end of the month, closing costs less than the rest.
        world.pass(seconds: 470 * 3_600 + 240)
        world.decide()
        #expect(world.sizes == [0])
        world.policy = World.policy { $0.maxMonthly = Money(20_100) }
        #expect(world.denials("h100", to: World.spec(2)).isEmpty)
        world.decide()
        #expect(world.sizes == [1] && world.pools[0].status.scaleDowns.isEmpty)
    }

    @Test("a day closes and the next one opens; the month's forecast knows that")
    func days() {
        var world = World { ($0.maxDaily, $0.maxMonthly) = (Money(400), Money(20_000)) }
        world.add("h100", World.spec(1))
        world.pools[0].status.nodes = 1
        let closings = world.decide()
        #expect(closings.all.map(\.window) == ["Day"] && world.forecast.forecast == Money(30 * 400))
        world.pass(seconds: 5 * 3_600 - 400)
        world.decide()
        #expect(world.sizes == [0])
        world.pools[0].status.nodes = 0
        world.pass(seconds: 19 * 3_600 + 400)
        world.decide()
        #expect(world.sizes == [1])
    }

    @Test("a policy that is not enforced says what it would do", arguments: [Enforcement.audit, .warn])
    func notEnforced(enforcement: Enforcement) {
        var world = Self.nearlySpent(enforcement: enforcement)
        #expect(world.decide().all.first?.message.contains("would close its autoscaled pools") == true)
        world.pass(seconds: 60)
        #expect(world.decide().all.first?.message.contains("would have closed") == true)
    }

    @Test("each namespace closes by itself")
    func namespaces() {
        var world = Self.nearlySpent { $0.per = .namespace }
        world.add("idle", in: "lab", World.spec(2))
        world.pass(seconds: 60)
        #expect(world.decide().all.map(\.of) == ["namespace shop"] && world.sizes == [0, 2])
    }

    @Test("an agent loses only its own nodes", arguments: [("owner", 6), ("guest", 1)])
    func agents(spender: String, base: Int) {
        var world = World { ($0.maxDaily, $0.per) = (Money(500), .agent) }
        world.add("h100", World.spec(base), by: "owner")
        world.pools[0].status.take(Self.lease(7, over: base, by: "guest", at: world.now), at: world.now)
        world.pools[0].status.nodes = 7
        world.pass(seconds: 3_600)
        #expect(Array(world.decide().closed.keys) == [.agent(namespace: "shop", name: spender)])
        #expect(world.sizes == [1])
        let payers = PoolOwners(world.pools[0].status).shares(of: 1).map(\.agent)
        #expect(payers == [spender == "owner" ? "guest" : "owner"])
    }

    @Test("a ledger that cannot count closes nothing and announces nothing", arguments: [true, false])
    func stalled(isPriced: Bool) {
        var world = World { $0.maxDaily = Money(800) }
        world.add("h100", World.spec(10))
        if !isPriced { world.books = [] }
        for seconds in [60, 3_600, 80_000] {
            world.now = World.start + .seconds(seconds)
            let closings = world.decide(isStalled: true)
            #expect(closings.all.isEmpty && world.sizes == [10])
        }
    }

    @Test("a closed pool stays closed while the ledger cannot count, and opens with the next count after a raise")
    func stalledWhileClosed() {
        var world = Self.closed()
        let kept = world.decide(isStalled: true)
        #expect(kept.closed.count == 1 && world.sizes == [0])
        world.policy = World.policy { $0.maxMonthly = Money(30_000) }
        let raised = world.decide(isStalled: true)
        #expect(raised.closed.isEmpty && world.sizes == [0])
        world.decide()
        #expect(world.sizes == [1])
    }

    @Test("without prices, pools stay open until measured spend exceeds the amount")
    func unpriced() {
        var world = World { $0.maxMonthly = Money(20_000) }
        world.add("h100", World.spec(1))
        world.pools[0].status.nodes = 1
        for (hours, size) in [(249, 1), (2, 0)] as [(Int64, Int)] {
            world.books = [World.book]
            world.pass(seconds: hours * 3_600)
            world.books = []
            world.decide()
            #expect(world.sizes == [size])
        }
    }

    @Test("a budget that reserves again does not open a pool that it never reserved")
    func reservesAgain() {
        var world = Self.closed()
        world.policy = World.policy { ($0.maxMonthly, $0.charge) = (Money(30_000), nil) }
        #expect(world.decide().step(for: world.pools[0], by: world.policy, mayOpen: true, at: world.now) == .keepLow)
    }

    @Test("another scale-down of a closed pool outlasts the closing")
    func otherScaleDown() throws {
        let world = Self.closed()
        var ended = ScaleDown()
        ended.reason = .leaseEnded
        let status = try #require(world.pools[0].status.scaledDown(by: ended, at: world.now))
        #expect(status.opened(from: "guard", at: world.now).admitted?.desiredReplicas == 0)
    }

    @Test("a plan says what is not reserved, and until when pools are closed")
    func outlook() {
        let open = World { $0.maxMonthly = Money(20_000) }
        let first = Gate.budgets(of: open.request("h100", to: World.spec(3)), in: open.context()).first
        #expect(first?.left == Money(19_972) && first?.unreservedHourly == Money(240) && first?.closedUntil == nil)
        let closed = Self.closed()
        let second = Gate.budgets(of: closed.request("h100", to: World.spec(3)), in: closed.context()).first
        #expect(second?.closedUntil == closed.ledger.spec.end)
    }
}
