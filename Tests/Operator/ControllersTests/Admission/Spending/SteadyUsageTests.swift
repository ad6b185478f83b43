import Gate
import InterlockAPI
import InterlockTestKit
import KubeCore
import Seeds
import Testing

@testable import Controllers

@Suite("The usage of pools in which nothing happens")
struct SteadyUsageTests {
    /// One pool, with all that can change its cost.
    private struct World {
        var now = Timestamp(seconds: 1_795_000_000)
        var pool = GPUNodePool.make("p", in: "n", floor: 3)
        var machines = MachineLifetimes(nodes: [])
        var prices = PriceTable.none

        init() {
            pool.status.admittedBy = AdmittedBy()
            pool.status.admit(pool.spec, broughtBy: nil, at: now)
            setOwner("first")
            setPrice(10, changingAfter: 200)
            addMachine(after: 0)
        }

        mutating func setOwner(_ agent: String) {
            pool.status.admittedBy?.agent = agent
            pool.metadata.resourceVersion += "1"
        }

        /// The price doubles after some seconds.
        mutating func setPrice(_ hourly: Int64, changingAfter seconds: Int) {
            var (book, first) = (PriceBook.make(), Price())
            (first.gpuClass, first.hourly, first.until) = (pool.spec.gpuClass, Money(hourly), now + .seconds(seconds))
            var second = first
            (second.hourly, second.from, second.until) = (Money(2 * hourly), first.until, nil)
            book.spec.prices = [first, second]
            prices = PriceTable(books: [book], at: now)
        }

        mutating func addMachine(after seconds: Int) {
            machines.nodes.append(
                MachineLifetime(
                    name: "m\(machines.nodes.count)", spec: pool.spec, created: now + .seconds(seconds), goneAt: nil))
        }

        mutating func step(using random: inout SeededGenerator) {
            now = now + .seconds(Int.random(in: 0...30, using: &random))
            switch Int.random(in: 0..<60, using: &random) {
            case 0: setOwner("agent-\(now)")
            case 1: setPrice(.random(in: 1...20, using: &random), changingAfter: .random(in: 1...400, using: &random))
            case 2: addMachine(after: .random(in: -100...100, using: &random))
            case 3: machines.nodes[machines.nodes.count - 1].goneAt = now
            case 4: machines.watched = now
            default: break
            }
        }
    }

    @Test("it is what a new count gives, whatever happens to machines, owners and prices")
    func sameAsCounted() throws {
        var random = SeededGenerator()
        var reused = 0
        for count in 0..<400 where count < 20 || reused < 500 {
            var world = World()
            let steady = SteadyUsage()
            for _ in 0..<100 {
                world.step(using: &random)
                let time = (world.now + .seconds(-Int.random(in: 1...90, using: &random)))..<world.now
                let facts = SteadyUsage.Facts(of: world.pool, machines: world.machines, prices: world.prices)
                let counted = try PoolPricing(prices: world.prices).usage(
                    of: world.pool, nodes: world.machines, pastStates: [], from: time.lowerBound, to: time.upperBound)
                guard let known = steady.usage(with: facts, during: time) else {
                    steady.remember(counted, with: facts, during: time)
                    continue
                }
                reused += 1
                try #require(known == counted, "seed \(random.seed)")
            }
        }
        #expect(reused >= 500, "seed \(random.seed)")
    }
}
