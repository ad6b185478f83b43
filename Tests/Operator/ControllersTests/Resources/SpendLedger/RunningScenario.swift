import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

/// One H100 node beside the simulated Karpenter, whose pods always want it. Only the test moves the time of day.
struct RunningScenario: Sendable {
    /// After the clock of the API server, which dates the machines.
    static let april: String = "2099-04-01T00:00:00Z"

    let stage: SpendStage
    let capacity: CapacityScenario
    private let clock: LeapingClock = LeapingClock()

    var cluster: TestCluster { stage.cluster }
    var now: Timestamp { stage.time.now }

    static func run(_ body: @Sendable (RunningScenario) async throws -> Void) async throws {
        try await SpendStage.open(at: april) { stage in
            try await stage.cluster.install(ProviderDefinitions.karpenter())
            try await stage.cluster.createNamespace(Scenario.namespace)
            try await stage.cluster.apply(CapacityScenario.prices)
            let node = SimulatedResources(cpus: 192, gpus: 8, advertisedGPUs: 8, resource: "nvidia.com/gpu")
            let karpenter = SimulatedKarpenter(stage.cluster, supply: .busy(1, on: [CapacityScenario.type: node]))
            try await karpenter.serving {
                try await body(RunningScenario(stage: stage, capacity: CapacityScenario(base: stage.scenario)))
            }
        }
    }

    func withController(_ body: () async throws -> Void) async throws {
        let configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000), admissionGrace: .zero)
        try await cluster.withController(
            configuration: configuration, clock: clock, now: { [time = stage.time] in time.now }, body)
    }

    /// Writes the policy `guard`, with 20000 USD a month for what runs unless `edit` changes that.
    func setPolicy(_ edit: (inout GuardPolicySpec) -> Void = { _ in }) async throws {
        var policy = GuardPolicy.make("guard") { spec in
            var budget = Budget()
            (budget.currency, budget.maxMonthly, budget.charge) = ("USD", Money(20_000), .running)
            spec.budget = budget
        }
        edit(&policy.spec)
        try await cluster.apply(policy)
        _ = try await cluster.expect(GuardPolicy.self, ObjectKey(name: "guard"), to: "be read") {
            $0.status.observedGeneration == $0.metadata.generation
        }
    }

    func addPool() async throws {
        var pool = capacity.karpenterPool(1)
        pool.spec.provider.karpenter?.sizing = .limits
        try await cluster.apply(pool)
    }

    /// Lets time pass, and waits for the count that follows.
    @discardableResult
    func pass(seconds: Int64, in month: String = "2099-04") async throws -> SpendLedger {
        try await stage.time.advance(by: seconds)
        let name = "guard-\(month)"
        // The reconciler may begin its wait only after a leap.
        return try await withThrowingTaskGroup(of: Void.self) { [clock] group in
            group.addTask {
                while true {
                    clock.advanceWithoutWaiting(by: .seconds(61))
                    try await ContinuousClock().sleep(for: .seconds(1))
                }
            }
            defer { group.cancelAll() }
            return try await stage.expectCounted(name)
        }
    }

    /// Runs the node until the first count that closes the pool, a minute at a time near the end.
    func runUntilClosed() async throws {
        try await setPolicy()
        try await addPool()
        try await expectNodes(1)
        var ledger = try await pass(seconds: 250 * 3_600 - 540)
        for _ in 0..<9 where ledger.status.conditions["PoolsClosed"] == nil { ledger = try await pass(seconds: 60) }
        try await expectNodes(0)
    }

    /// Waits until so many machines fill the pool. Its size is their number by default.
    @discardableResult
    func expectNodes(_ count: Int, size: Int? = nil) async throws -> GPUNodePool {
        let size = size ?? count
        let pool = try await capacity.expect("have \(count) nodes") {
            $0.status.admitted?.desiredReplicas == size && $0.status.nodes == count && $0.status.readyReplicas == size
        }
        #expect(try await cluster.access.list(.nodeClaim, in: "", labelled: nil).count == count)
        return pool
    }
}
