import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Checks and rollback: the controller", .timeLimit(.minutes(10)))
struct CheckScenarioTests {
    @Test("a task with a check succeeds when the check has passed")
    func passes() async throws {
        try await CheckScenario.run { checks in
            checks.prometheus.answer(.value("0.7"))
            let key = try await checks.submit()
            try await checks.cluster.expectPhase(.verifying, of: key)
            #expect(try await checks.scenario.admittedReplicas() == 3)
            try await checks.skip(.seconds(61), when: .pending, of: key)
            let task = try await checks.cluster.expectPhase(.succeeded, of: key)
            #expect(task.status.checks.map(\.phase) == [.passed])
            #expect(task.status.checks.first?.value == "0.7")
            // Once for its syntax, and once for its value.
            #expect(checks.prometheus.questions.map(\.query) == ["p95", "p95"])
        }
    }

    @Test("a failed check rolls the change back, and the task says what it would have cost")
    func rollsBack() async throws {
        try await CheckScenario.run { checks in
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.submit()
            try await checks.skip(.seconds(61), when: .pending, of: key)
            try await checks.skip(.seconds(601), when: .failing, of: key)
            let task = try await checks.cluster.expectPhase(.rolledBack, of: key)
            #expect(
                task.status.message == """
                    check p95 failed: 0.9 is above 0.8; all changes were rolled back; keeping them would cost 80.00 \
                    USD per hour, 58,400.00 per month
                    """)
            let pool = try await checks.cluster.expectApplied(2, to: checks.scenario.pool)
            #expect(pool.spec.replicas == nil && pool.spec.floor == 2)
            #expect(pool.status.admittedBy?.digest == task.status.rollback?.digest)
            try await checks.cluster.expectEvent("RolledBack", about: AgentTask.self, key)
            // Another task can change the same field.
            let next = try await checks.scenario.submit([.scale("h100", to: 4)], as: "next")
            try await checks.cluster.expectPhase(.succeeded, of: next)
        }
    }

    @Test("without Rollback the change stays, and the task has failed")
    func holds() async throws {
        try await CheckScenario.run { checks in
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.submit(onFailure: .hold)
            try await checks.skip(.seconds(61), when: .pending, of: key)
            try await checks.skip(.seconds(601), when: .failing, of: key)
            let task = try await checks.cluster.expectPhase(.failed, of: key)
            #expect(task.status.message == "check p95 failed: 0.9 is above 0.8")
            #expect(try await checks.scenario.admittedReplicas() == 3)
        }
    }

    @Test("an outage of Prometheus rolls nothing back, and the task goes on when there is data again")
    func outage() async throws {
        try await CheckScenario.run { checks in
            checks.prometheus.answer(.empty)
            let key = try await checks.submit()
            try await checks.skip(.seconds(61), when: .pending, of: key)
            try await checks.skip(.seconds(1_801), when: .unknown, of: key)
            let stalled = try await checks.cluster.expectPhase(.stalled, of: key)
            #expect(stalled.trueConditions == ["Stalled"])
            #expect(try await checks.scenario.admittedReplicas() == 3)
            checks.prometheus.answer(.value("0.5"))
            try await checks.advance(by: .seconds(61), of: key)
            try await checks.cluster.expectPhase(.succeeded, of: key)
        }
    }

    @Test("a policy's check compares with the value before the change, and holds what has none")
    func baseline() async throws {
        try await CheckScenario.run { checks in
            let errors = CheckScenario.check("errors") { $0.noWorseThan = Percentage(FixedDecimal(10)) }
            try await checks.scenario.policy {
                $0.verification = PolicyVerification()
                $0.verification?.checks = [errors]
            }
            checks.prometheus.answer(.empty)
            let key = try await checks.scenario.submit([.scale("h100", to: 3)]) { $0.spec.onFailure = .rollback }
            let held = try await checks.cluster.expect(AgentTask.self, key, to: "be held") {
                $0.status.message?.hasPrefix("held: check guard/errors needs the value before the change") == true
            }
            #expect(held.status.phase == .applying)
            #expect(try await checks.scenario.admittedReplicas() == 2)
            checks.prometheus.answer(.value("0.2"))
            try await checks.advance(by: .seconds(31), of: key)
            try await checks.cluster.expectPhase(.verifying, of: key)
            checks.prometheus.answer(.value("0.3"))
            try await checks.skip(.seconds(61), when: .pending, of: key)
            try await checks.skip(.seconds(601), when: .failing, of: key)
            let task = try await checks.cluster.expectPhase(.rolledBack, of: key)
            #expect(task.status.message?.contains("0.3 is above 0.22; it was 0.2 before the change") == true)
            #expect(try await checks.scenario.admittedReplicas() == 2)
        }
    }

    @Test("a failed check of the second change rolls both back, the last one first, but not what others changed since")
    func several() async throws {
        try await CheckScenario.run { checks in
            try await checks.scenario.addPool("l4")
            checks.prometheus.answer(.value("0.9"))
            let check = CheckScenario.check("own") { ($0.max, $0.timeout) = (FixedDecimal(millionths: 1), .seconds(1)) }
            var spec = GPUNodePool.make("new", in: Scenario.namespace).spec
            spec.floor = 1
            let key = try await checks.scenario.submit([
                .scale("l4", to: 3, name: "first"), .scale("h100", to: 3, name: "second"),
                .apply(.gpuNodePool, "new", try #require(spec.json.objectValue), name: "third") { $0.verify = [check] },
            ]) { $0.spec.onFailure = .rollback }
            try await checks.cluster.expect(AgentTask.self, key, to: "wait for the check") {
                $0.status.checks.first?.from != nil
            }
            try await checks.cluster.apply(
                GPUNodePool.make("l4", in: Scenario.namespace) { $0.spec.replicas = 5 }, as: "kubectl-edit")
            try await checks.cluster.expectApplied(5, to: checks.scenario.key("l4"))
            try await checks.advance(by: .seconds(61), of: key)
            let task = try await checks.cluster.expectPhase(.failed, of: key)
            #expect(task.status.rollback?.steps.map(\.name) == ["third", "second", "first"])
            #expect(task.status.rollback?.steps.map(\.phase) == [.done, .done, .failed])
            #expect(
                task.status.message?.hasSuffix("the rollback is incomplete: GPUNodePool l4 has since been changed")
                    == true)
            #expect(try await checks.cluster.read(GPUNodePool.self, checks.scenario.key("new")) == nil)
            #expect(try await checks.scenario.admittedReplicas() == 2)
            #expect(try await checks.scenario.admittedReplicas("l4") == 5)
        }
    }

    @Test("the controller asks no other server than its own, whatever a task says")
    func address() async throws {
        try await CheckScenario.run { checks in
            let key = try await checks.submit { check in
                check.max = FixedDecimal(1)
                check.prometheus?.address = "http://other.example:9090"
            }
            let task = try await checks.cluster.expectPhase(.denied, of: key)
            #expect(task.status.message?.contains("does not query http://other.example:9090, only its own") == true)
            #expect(checks.prometheus.questions.isEmpty)
            #expect(try await checks.scenario.admittedReplicas() == 2)
        }
    }

    @Test("an expression over an object is a check, too, and reads nothing that the requester may not read")
    func object() async throws {
        try await CheckScenario.run { checks in
            let map = ResourceReference(kind: .configMap, key: checks.scenario.key("release"))
            let object = { (stage: String) -> JSONValue in
                [
                    "apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": "release"],
                    "data": ["stage": .string(stage)],
                ]
            }
            _ = try await checks.cluster.access.apply(map, object("canary"), as: "test", mode: ApplyMode())
            let key = try await checks.submit { check in
                check.prometheus = nil
                var object = ObjectCheck()
                (object.apiVersion, object.kind, object.name) = ("v1", "ConfigMap", "release")
                object.expression = "object.data.stage == 'done'"
                check.object = object
            }
            let failing = try await checks.cluster.expect(AgentTask.self, key, to: "have a check") {
                [.failing, .unknown].contains($0.status.checks.first?.phase)
            }
            #expect(failing.status.checks.first?.message == "the expression is false")
            _ = try await checks.cluster.access.apply(map, object("done"), as: "test", mode: ApplyMode())
            try await checks.advance(by: .seconds(61), of: key)
            try await checks.cluster.expectPhase(.succeeded, of: key)
            #expect(checks.prometheus.questions.isEmpty)
        }
    }

    @Test("a policy can roll back what has had no data for too long, and later changes never begin")
    func missingData() async throws {
        try await CheckScenario.run { checks in
            try await checks.scenario.addPool("l4")
            try await checks.scenario.policy {
                $0.verification = PolicyVerification()
                $0.verification?.onMissingData = OnMissingData()
                $0.verification?.onMissingData?.action = .rollback
            }
            checks.prometheus.answer(.error(503))
            let check = CheckScenario.check("own") { $0.max = FixedDecimal(1) }
            let key = try await checks.scenario.submit([
                .scale("h100", to: 3, name: "first") { $0.verify = [check] }, .scale("l4", to: 3, name: "second"),
            ])
            try await checks.skip(.seconds(61), when: .pending, of: key)
            try await checks.skip(.seconds(1_801), when: .unknown, of: key)
            let task = try await checks.cluster.expectPhase(.rolledBack, of: key)
            #expect(task.status.message?.hasPrefix("the checks had no data for 30m") == true)
            #expect(task.status.steps.last?.phase == .pending)
            #expect(try await checks.scenario.admittedReplicas() == 2)
            #expect(try await checks.scenario.admittedReplicas("l4") == 2)
        }
    }

    @Test("a halt holds a rollback")
    func halt() async throws {
        try await CheckScenario.run { checks in
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.submit()
            try await checks.skip(.seconds(61), when: .pending, of: key)
            try await checks.scenario.policy { $0.halt = true }
            try await checks.skip(.seconds(601), when: .failing, of: key)
            try await checks.cluster.expect(AgentTask.self, key, to: "be held") {
                $0.status.phase == .rollingBack && $0.status.message?.contains("held: ") == true
            }
            #expect(try await checks.scenario.admittedReplicas() == 3)
            try await checks.scenario.policy { _ in }
            try await checks.advance(by: .seconds(61), of: key)
            try await checks.cluster.expectPhase(.rolledBack, of: key)
        }
    }

    static let instants: [(Int, FaultyAccess.Moment)] =
        (1...16).flatMap { [($0, FaultyAccess.Moment.before), ($0, .after)] }

    @Test(
        "after a crash at any write, the next controller ends the rollback as if there had been none",
        arguments: instants)
    func kill(write: Int, moment: FaultyAccess.Moment) async throws {
        try await CheckScenario.withCluster { checks in
            try await checks.withController { try await checks.scenario.setUp() }
            checks.prometheus.answer(.value("0.9"))
            let key = try await checks.submit()
            let crash = CrashPoint(at: write, moment, of: checks.cluster.controller.access)
            try await checks.withController(access: crash.access) {
                await crash.orEnd { try? await failCheck(checks, key) }
            }
            try await checks.withController { try await failCheck(checks, key) }
            let task = try #require(try await checks.cluster.read(AgentTask.self, key))
            #expect(task.status.phase == .rolledBack)
            let pool = try await checks.cluster.expectApplied(2, to: checks.scenario.pool)
            #expect(pool.spec.replicas == nil)
        }
    }

    /// Sets the clock forward until the task has ended.
    private func failCheck(_ checks: CheckScenario, _ key: ObjectKey) async throws {
        for _ in 0..<20 {
            let task = try await checks.cluster.expect(AgentTask.self, key, to: "wait for time to pass, or end") {
                $0.status.phase == .rolledBack || $0.status.phase == .verifying
            }
            if task.status.phase == .rolledBack { return }
            try await checks.advance(by: .seconds(301), of: key)
        }
    }
}
