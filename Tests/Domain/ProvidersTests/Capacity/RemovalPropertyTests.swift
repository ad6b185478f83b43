import InterlockAPI
import KubeCore
import Seeds
import Testing

@Suite("Node removal under random changes")
struct RemovalPropertyTests {
    @Test(
        "work is lost only if an approver saw it or after a full notice, leases take back their own, and budgets hold")
    func sequences() throws {
        var total: [RemovalWorld.Outcome: Int] = [:]
        // The provider launches a node above the limit in the step of an admission.
        let lateSurplus: UInt64 = 3_569_464_193
        for start in Array(1...24) + [lateSurplus] + (0..<12).map({ _ in SeededGenerator().seed }) {
            var world = RemovalWorld(seed: start)
            let seed: Comment = "seed \(world.random.seed)"
            for _ in 0..<400 {
                world.passTime()
                world.disturb()
                if world.downSteps == 0 { try world.reconcile(seed) }
                world.checkSpend(seed)
            }
            total.merge(world.outcomes, uniquingKeysWith: +)
        }
        #expect(Set(total.keys) == Set(RemovalWorld.Outcome.allCases), "each outcome happened: \(total)")
    }
}
