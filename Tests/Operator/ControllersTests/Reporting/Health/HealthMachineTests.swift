import Evidence
import InterlockAPI
import KubeCore
import KubeRuntime
import Summaries
import Testing

@testable import Controllers

@Suite("The controller's own health")
struct HealthMachineTests {
    /// What is stuck after each of some observations, 30 seconds apart.
    private func reasons(_ count: Int, _ change: (Int, inout HealthMachine.Observation) -> Void) -> [StuckReason?] {
        var machine = HealthMachine()
        return (0..<count).map { step in
            var observation = HealthMachine.Observation(
                now: Timestamp(seconds: 1_800_000_000) + .seconds(30 * step), uptime: .seconds(30 * step))
            (observation.isLeading, observation.reconciles) = (true, step / 2)
            change(step, &observation)
            machine.observe(observation)
            return machine.stuck.first?.reason
        }
    }

    @Test("a leader that completes no reconcile for three minutes is stuck until it completes one")
    func silent() {
        #expect(reasons(20) { _, _ in }.allSatisfy { $0 == nil })
        #expect(reasons(20) { ($1.isLeading, $1.reconciles) = (false, nil) }.allSatisfy { $0 == nil })
        #expect(reasons(8) { $1.reconciles = $0 / 7 }.suffix(3) == [nil, .leaderNotReconciling, nil])
    }

    @Test("a fault counts when two consecutive observations show it")
    func twice() {
        #expect(reasons(4) { $1.areCachesUsable = $0 == 1 } == [nil, nil, nil, .leaderNotReconciling])
        #expect(reasons(2) { $1.hasLostCertificate = true } == [nil, .certificateLost])
    }

    @Test("a clock that was set back is reported until it has made up the time")
    func clock() {
        let found = reasons(5) { if $0 > 0 { $1.now = $1.now + .seconds(-150) } }
        #expect(found == [nil, nil, .clockSetBack, .clockSetBack, nil])
    }

    @Test("a pool has gauges for what is known about it, until it is deleted")
    func pools() {
        let registry = PrometheusRegistry()
        var metrics = PoolMetrics(factory: registry)
        var pool = GPUNodePool(metadata: ObjectMeta(name: "gpus", namespace: "ml"), spec: GPUNodePoolSpec())
        pool.status.nodes = 3
        metrics.record([pool])
        #expect(registry.exposition().contains(#"interlock_pool_existing_size{namespace="ml",pool="gpus"} 3"#))
        #expect(!registry.exposition().contains("interlock_pool_admitted_size{"))
        metrics.record([])
        #expect(!registry.exposition().contains("gpus"))
    }

    @Test("admissions do not wait without end for a journal whose volume hangs", .timeLimit(.minutes(5)))
    func journal() async {
        let queue = JournalQueue()
        #expect(await queue.problem(within: .milliseconds(1))?.description == "its volume is not responding")
        #expect(await queue.problem(within: .seconds(3_600)) != nil)
        queue.take().end()
        let writer = Task { for await _ in queue.arrivals { queue.take().end() } }
        defer { writer.cancel() }
        #expect(await queue.problem(within: .seconds(3_600)) == nil)
    }
}
