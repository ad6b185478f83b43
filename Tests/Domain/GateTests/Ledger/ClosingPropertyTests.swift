import Gate
import InterlockAPI
import KubeCore
import Seeds
import Testing

@Suite("Closing under random use")
struct ClosingPropertyTests {
    private static let namespaces: [String] = ["shop", "lab"]

    /// The last hours of a day. Counts come within a minute, providers take another, and nodes all of their removal time.
    private struct Evening {
        var random: SeededGenerator = SeededGenerator()
        var world: RunningWorld
        let per: BudgetDivision
        let limit: Int64
        let midnight: Timestamp = RunningWorld.start + .seconds(86_400)
        /// By the test's own arithmetic: node-seconds in each namespace.
        var used: [String: Int64] = [:]
        /// When the nodes of each closed pool must be gone.
        var deadlines: [Int: Timestamp] = [:]

        init() {
            let per: BudgetDivision = Bool.random(using: &random) ? .policy : .namespace
            var specs: [GPUNodePoolSpec] = []
            for _ in 0..<Int.random(in: 1...3, using: &random) {
                var spec = RunningWorld.spec(Int.random(in: 1...8, using: &random))
                spec.floor = Int.random(in: 0...1, using: &random)
                spec.removal = NodeRemoval()
                spec.removal?.notice = .seconds(Int64.random(in: 0...600, using: &random))
                specs.append(spec)
            }
            if Bool.random(using: &random) {
                specs.append(
                    RunningWorld.spec(1) {
                        $0.floor = 1
                        $0.provider.karpenter?.sizing = .fixed
                    })
            }
            let limit = Int64(specs.reduce(0) { $0 + $1.floor }) * 1_920 + Int64.random(in: 600...1_500, using: &random)
            (self.per, self.limit) = (per, limit)
            world = RunningWorld { ($0.maxDaily, $0.division) = (Money(limit), per) }
            for (index, spec) in specs.enumerated() {
                world.add("pool-\(index)", in: ClosingPropertyTests.namespaces[index % 2], spec)
                world.pools[index].status.nodes = spec.floor
            }
            run(for: 22 * 3_600)
        }

        mutating func run(for seconds: Int64) {
            for pool in world.pools {
                used[pool.metadata.namespace, default: 0] += Int64(pool.status.nodes ?? 0) * seconds
            }
            world.pass(seconds: seconds)
        }

        /// Asks for more nodes in the first pool, and says whether the gate allowed them.
        mutating func grow() -> Bool {
            guard var spec = world.pools[0].status.admittedBase else { return false }
            spec.replicas = spec.desiredReplicas + Int.random(in: 1...6, using: &random)
            guard world.denials("pool-0", to: spec).isEmpty else { return false }
            world.pools[0].status.admit(spec, broughtBy: nil, at: world.now)
            return true
        }

        mutating func step() {
            var seconds = min(Int64.random(in: 30...60, using: &random), (midnight - world.now).components.seconds)
            for (index, pool) in world.pools.enumerated() {
                guard let open = pool.status.whenOpen else { continue }
                var most = open.desiredReplicas
                if pool.status.scaleDowns.isEmpty {
                    deadlines[index] = nil
                } else {
                    let deadline =
                        deadlines[index] ?? world.now + .seconds(360) + (open.removal?.notice?.duration ?? .zero)
                    deadlines[index] = deadline
                    let left = (deadline - world.now).components.seconds
                    if left > 0 { seconds = min(seconds, left) } else { most = open.floor }
                }
                let isBusy = Int.random(in: 0..<10, using: &random) > 0
                world.pools[index].status.nodes = isBusy ? most : Int.random(in: open.floor...most, using: &random)
            }
            run(for: seconds)
        }

        /// In node-seconds, of which 45 cost one USD.
        var mostUsed: Int64 { per == .policy ? used.values.reduce(0, +) : used.values.max() ?? 0 }

        /// What a pool's scope could spend by midnight if it closed now, in node-seconds.
        func worstCase(in namespace: String) -> Int64 {
            let rest = (midnight - world.now).components.seconds
            let pools = world.pools.filter { per == .policy || $0.metadata.namespace == namespace }
            return pools.compactMap(\.status.whenOpen).reduce(per == .policy ? mostUsed : used[namespace] ?? 0) {
                let closing = 420 + ($1.removal?.notice?.duration.components.seconds ?? 0)
                return $0 + Int64($1.floor) * rest + Int64($1.desiredReplicas - $1.floor) * closing
            }
        }
    }

    @Test("a day ends within its amount, no pool closes before it must, and the next day opens all")
    func evenings() {
        var (closed, grown) = (0, 0)
        for count in 0..<200 where count < 12 || closed < 4 || grown < 4 {
            var evening = Evening()
            let seed: Comment = "seed \(evening.random.seed)"
            while evening.world.now < evening.midnight {
                evening.world.decide(forecasts: false)
                for (index, pool) in evening.world.pools.enumerated()
                where !pool.status.scaleDowns.isEmpty && evening.deadlines[index] == nil {
                    closed += 1
                    #expect(evening.worstCase(in: pool.metadata.namespace) > evening.limit * 45, seed)
                    #expect(evening.world.sizes[index] == pool.spec.floor, seed)
                }
                if Int.random(in: 0..<20, using: &evening.random) == 0, evening.grow() { grown += 1 }
                evening.step()
            }
            #expect(evening.mostUsed <= evening.limit * 45, seed)
            evening.world.decide(forecasts: false)
            #expect(evening.world.pools.allSatisfy { $0.status.scaleDowns.isEmpty }, seed)
        }
        #expect(closed >= 4 && grown >= 4)
    }
}
