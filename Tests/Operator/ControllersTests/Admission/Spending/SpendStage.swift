import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

/// A clock that only the test moves.
final class StageTime: Sendable {
    // A mutex: all parts of a controller read it.
    private let time: Mutex<Timestamp>

    init(_ text: String) { time = Mutex(Timestamp(parsing: text) ?? Timestamp(seconds: 0)) }

    var now: Timestamp { time.withLock { $0 } }

    /// Waits until the running controller has seen all earlier writes, and then moves the clock.
    func advance(by seconds: Int64) async throws {
        try await ControllerCaches.catchUp()
        time.withLock { $0 = $0 + .seconds(seconds) }
    }
}

/// A scenario with a budget in the policy `guard`, and a clock of its own. A node costs 80 USD per hour.
struct SpendStage: Sendable {
    let scenario: Scenario
    let time: StageTime

    var cluster: TestCluster { scenario.cluster }

    static func open(
        at start: String = "2026-11-21T10:00:00Z", _ body: @Sendable (SpendStage) async throws -> Void
    ) async throws {
        // Not on a shared server, because tests would share the month's spending.
        try await TestCluster.withDevCluster { cluster in
            try await body(SpendStage(scenario: Scenario(cluster: cluster), time: StageTime(start)))
        }
    }

    /// Runs a controller while `body` runs, and then kills it.
    func withController<Result: Sendable>(
        _ access: (any ClusterClient)? = nil, _ body: () async throws -> Result
    ) async throws -> Result {
        try await cluster.withController(access: access, now: { [time] in time.now }, body)
    }

    /// Creates the namespace, prices, an agent and the policy with this budget. Waits until its ledger is counted.
    func setUp(_ budget: (inout Budget) -> Void) async throws {
        try await cluster.createNamespace(Scenario.namespace)
        try await cluster.apply(PriceBook.make())
        var made = Budget()
        made.currency = "USD"
        budget(&made)
        try await cluster.apply(GuardPolicy.make("guard") { [made] in $0.budget = made })
        try await cluster.expectReason("Valid", of: GuardPolicy.self, ObjectKey(name: "guard"))
        try await cluster.apply(AgentConfig.make(scenario.agent, in: Scenario.namespace))
        try await cluster.expectReason("Delivered", of: AgentConfig.self, scenario.key(scenario.agent))
        try await expectCounted()
    }

    /// Waits until the ledger has counted up to now, or up to `until`.
    @discardableResult
    func expectCounted(_ name: String = "guard-2026-11", until: Timestamp? = nil) async throws -> SpendLedger {
        let wanted = until ?? time.now
        return try await cluster.expect(SpendLedger.self, ObjectKey(name: name), to: "count until \(wanted)") {
            $0.status.through == wanted
        }
    }

    func ledger(_ name: String = "guard-2026-11") async throws -> SpendLedger? {
        try await cluster.read(SpendLedger.self, ObjectKey(name: name))
    }

    /// Waits until a task has ended.
    func expectEnd(_ task: ObjectKey) async throws -> TaskPhase? {
        try await cluster.expect(AgentTask.self, task, to: "end") {
            $0.status.phase?.isEnd == true && $0.status.observedGeneration == $0.metadata.generation
        }.status.phase
    }

    func admitted(_ pool: String) async throws -> Int {
        try await cluster.read(GPUNodePool.self, scenario.key(pool))?.status.admitted?.desiredReplicas ?? 0
    }
}
