import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Testing

@Suite("Ended tasks that a policy deletes")
struct RetentionScenarioTests {
    private static let tracking: String = "argocd.argoproj.io/tracking-id"

    private final class Stage: Sendable {
        let scenario: Scenario
        /// Only for the time of day; delays use the real clock.
        let clock: LeapingClock = LeapingClock()

        init(_ scenario: Scenario) { self.scenario = scenario }

        var cluster: TestCluster { scenario.cluster }

        /// With one worker, so that tasks are looked at in the order of their changes.
        func run(access: (any ClusterClient)? = nil, _ body: () async throws -> Void) async throws {
            var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
            configuration.workers = 1
            try await cluster.withController(
                access: access, configuration: configuration, now: { self.clock.time }
            ) {
                try await scenario.setUp()
                try await body()
            }
        }

        /// A task that is denied, because its pool does not exist.
        func end(_ name: String, _ edit: (inout AgentTask) -> Void = { _ in }) async throws {
            try await cluster.expectPhase(.denied, of: scenario.submit([.scale("none", to: 1)], as: name, edit))
        }

        /// Lets ten minutes pass, and then keeps ended tasks for five.
        func expire() async throws {
            try await clock.advance(by: .seconds(600))
            try await scenario.policy { spec in
                spec.retention = Retention()
                spec.retention?.endedTasks = .minutes(5)
            }
        }

        func expectGone(_ name: String) async throws {
            _ = try await cluster.expectObject(AgentTask.kind, scenario.key(name), to: "be deleted") { $0 == nil }
        }

        /// Returns when the tasks that were due before have been looked at.
        func release(_ name: String) async throws {
            try await cluster.edit(
                AgentTask.self, scenario.key(name), ["metadata": ["annotations": .object([tracking: .null])]])
            try await expectGone(name)
        }

        func remaining() async throws -> [String] {
            try await cluster.access.list(AgentTask.kind, in: Scenario.namespace, labelled: nil)
                .compactMap { $0[path: "metadata", "name"]?.stringValue }.sorted()
        }
    }

    @Test("old ended tasks go; open ones, a running lease, a task of GitOps and the pool's nodes stay")
    func deletion() async throws {
        try await Scenario.withCluster { scenario in
            let stage = Stage(scenario)
            try await stage.run {
                try await scenario.addPool("spare")
                try await scenario.cluster.expectPhase(
                    .succeeded, of: scenario.submit([.scale("h100", to: 3)], as: "done"))
                let leased = try await scenario.submit([.scale("spare", to: 3)], as: "leased") {
                    $0.spec.lease = .hours(1)
                }
                try await scenario.cluster.expectPhase(.succeeded, of: leased)
                try await scenario.cluster.expectPhase(.planning, of: scenario.submit([], as: "open"))
                try await stage.end("denied")
                for name in ["synced", "last"] {
                    try await stage.end(name) { $0.metadata.annotations[Self.tracking] = "a" }
                }
                try await stage.expire()
                for name in ["done", "denied"] { try await stage.expectGone(name) }
                try await stage.release("last")
                #expect(try await stage.remaining() == ["leased", "open", "synced"])
                #expect(try await scenario.admittedReplicas() == 3)
            }
        }
    }

    @Test("a halt and a policy with a longer time each keep a task, until they are gone")
    func held() async throws {
        try await Scenario.withCluster { scenario in
            let stage = Stage(scenario)
            try await stage.run {
                for name in ["halted", "audited"] {
                    try await stage.end(name) { $0.metadata.annotations[InterlockKey.requestedBy] = name }
                    let policy = GuardPolicy.make(name) { spec in
                        (spec.match.users, spec.halt, spec.retention) = ([name], name == "halted", Retention())
                        spec.retention?.endedTasks = name == "audited" ? .hours(1) : nil
                    }
                    try await scenario.cluster.apply(policy)
                }
                try await stage.end("old")
                try await stage.end("last") { $0.metadata.annotations[Self.tracking] = "a" }
                try await stage.expire()
                try await stage.expectGone("old")
                try await stage.release("last")
                #expect(try await stage.remaining() == ["audited", "halted"])
                for name in ["halted", "audited"] {
                    try await scenario.cluster.apply(GuardPolicy.make(name) { _ in })
                    try await stage.expectGone(name)
                }
            }
        }
    }

    @Test("a task that is edited just before its deletion stays, and runs")
    func edited() async throws {
        try await Scenario.withCluster { scenario in
            let stage = Stage(scenario)
            let key = scenario.key("again")
            let access = FaultyAccess(scenario.cluster.controller.access) { moment, call in
                guard moment == .before, case .delete(let reference) = call, reference.key == key else { return }
                try await scenario.submit([.scale("h100", to: 3)], as: key.name)
            }
            try await stage.run(access: access) {
                try await stage.end(key.name)
                try await stage.expire()
                try await scenario.cluster.expectPhase(.succeeded, of: key)
            }
        }
    }
}
