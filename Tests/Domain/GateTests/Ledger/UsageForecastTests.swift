import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("The usage that forecasts assume")
struct UsageForecastTests {
    private static let start = SpendMeterTests.start
    private static let end = SpendMeterTests.at(240)

    /// What a pool comes to in ten days; a node costs 80 an hour, and 160 after five.
    private static func amount(_ status: GPUNodePoolStatus, agent: String? = nil) -> Money? {
        var prices = [Fixture.price(gpuClass: "nvidia-h100-80gb", 10), Fixture.price(gpuClass: "nvidia-h100-80gb", 20)]
        (prices[0].until, prices[1].from) = (SpendMeterTests.at(120), SpendMeterTests.at(120))
        let table = PriceTable(books: [Fixture.book("prices", prices)], at: start)
        let key = ObjectKey(namespace: "shop", name: "h100")
        return PoolUsage(forecasting: status, of: key, from: start, until: end, at: table)?.nodes
            .filter { agent == nil || $0.agent == agent }
            .reduce(ExactAmount.zero) { $0 + $1.amount(from: start, until: end) }.money
    }

    private static func status(_ replicas: Int) -> GPUNodePoolStatus {
        var status = GPUNodePoolStatus()
        status.admitted = Fixture.pool(replicas: replicas)
        return status
    }

    @Test("admitted nodes cost the price of each day, and running nodes count where they are known")
    func nodes() {
        var status = Self.status(2)
        #expect(Self.amount(status) == Money(2 * (80 + 160) * 120))
        status.nodes = 3
        #expect(Self.amount(status) == Money(3 * (80 + 160) * 120))
        #expect(Self.amount(GPUNodePoolStatus()) == .zero)
    }

    @Test("a lease counts until its end")
    func leases() {
        var status = Self.status(2)
        var activeLease = ActiveLease()
        (activeLease.task, activeLease.taskUID, activeLease.agent) = ("shop/more", "uid", "devops")
        (activeLease.replicas, activeLease.over) = (3, 2)
        (activeLease.from, activeLease.until) = (Self.start, SpendMeterTests.at(130))
        status.take(activeLease, at: Self.start)
        #expect(Self.amount(status, agent: "devops") == Money(80 * 120 + 160 * 10))
        status.activeLeases[0].until = SpendMeterTests.at(-1)
        #expect(Self.amount(status, agent: "devops") == .zero)
    }

    @Test("a leased node whose drain is blocked counts until the end of the period")
    func blocked() {
        var status = Self.status(2)
        var activeLease = ActiveLease()
        (activeLease.task, activeLease.taskUID, activeLease.agent) = ("shop/more", "uid", "devops")
        (activeLease.replicas, activeLease.over) = (4, 2)
        (activeLease.from, activeLease.until) = (Self.start, SpendMeterTests.at(10))
        status.take(activeLease, at: Self.start)
        var node = LeavingNode()
        node.heldBy = "a PodDisruptionBudget"
        status.nodes = 4
        status.leaving = [node, LeavingNode()]
        #expect(Self.amount(status, agent: "devops") == Money(800 + 28_800))
    }

    @Test("a pool without a price has no usage")
    func unpriced() {
        var status = Self.status(2)
        status.admitted?.gpuClass = "unknown"
        #expect(Self.amount(status) == nil)
    }
}
