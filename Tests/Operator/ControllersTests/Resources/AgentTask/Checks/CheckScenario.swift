import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore

/// A scenario with a Prometheus server whose answers the test sets, and a clock that it sets forward.
struct CheckScenario: Sendable {
    let scenario: Scenario
    let prometheus: FakePrometheus
    let clock: LeapingClock
    private let url: String

    var cluster: TestCluster { scenario.cluster }

    static func withCluster(_ body: @escaping @Sendable (CheckScenario) async throws -> Void) async throws {
        try await Scenario.withCluster { scenario in
            let prometheus = FakePrometheus()
            try await prometheus.run { url in
                try await body(
                    CheckScenario(scenario: scenario, prometheus: prometheus, clock: LeapingClock(), url: url))
            }
        }
    }

    static func run(_ body: @escaping @Sendable (CheckScenario) async throws -> Void) async throws {
        try await withCluster { checks in
            try await checks.withController {
                try await checks.scenario.setUp()
                try await body(checks)
            }
        }
    }

    func withController(access: (any ClusterClient)? = nil, _ body: @Sendable () async throws -> Void) async throws {
        var configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000_000))
        configuration.prometheus = PrometheusAccess(url: url)
        try await cluster.withController(
            access: access, configuration: configuration, clock: clock, now: { [clock] in clock.time }, body)
    }

    /// Scales the pool from 2 to 3 nodes, with one check that `edit` completes.
    @discardableResult
    func submit(
        _ changes: [TaskChange] = [.scale("h100", to: 3)], onFailure: OnFailure = .rollback,
        _ edit: (inout Verification) -> Void = { $0.max = FixedDecimal(millionths: 800_000) }
    ) async throws -> ObjectKey {
        let check = Self.check("p95", edit)
        return try await scenario.submit(changes) {
            $0.spec.verify = [check]
            $0.spec.onFailure = onFailure
        }
    }

    static func check(_ name: String, _ edit: (inout Verification) -> Void) -> Verification {
        var check = Verification()
        var query = PrometheusQuery()
        query.query = "p95"
        (check.name, check.prometheus) = (name, query)
        edit(&check)
        return check
    }

    /// Sets the clock forward as soon as the check has this phase.
    func skip(_ duration: Duration, when phase: CheckPhase, of key: ObjectKey) async throws {
        try await cluster.expect(AgentTask.self, key, to: "have a check that is \(phase.rawValue)") {
            $0.status.checks.first?.phase == phase && $0.status.checks.first?.from != nil
        }
        try await advance(by: duration, of: key)
    }

    /// Sets the clock forward, and waits until the controller has gone on with the task.
    ///
    /// The controller may just be setting a timer by the earlier time. It would then sleep for a minute, so a change of
    /// the task wakes it.
    func advance(by duration: Duration, of key: ObjectKey) async throws {
        // Before the read, so that a write during the wait does not count as progress.
        try await ControllerCaches.catchUp()
        let before = try await cluster.read(AgentTask.self, key)?.metadata.resourceVersion
        clock.advanceWithoutWaiting(by: duration)
        var soon = cluster
        soon.patience = .seconds(1)
        do {
            try await soon.expect(AgentTask.self, key, to: "go on") {
                // A task that has ended before the clock moved has nothing left to do.
                $0.metadata.resourceVersion != before || $0.status.phase == .rolledBack
            }
        } catch is UnmetExpectation {
            let woken = try await cluster.edit(
                AgentTask.self, key, ["metadata": ["labels": ["clock": .string("\(clock.time)".filter(\.isNumber))]]])
            let version = woken[path: "metadata", "resourceVersion"]?.stringValue
            try await cluster.expect(AgentTask.self, key, to: "go on") { $0.metadata.resourceVersion != version }
        }
    }
}
