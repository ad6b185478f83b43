import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Values that only readers of the target may see", .timeLimit(.minutes(10)))
struct HiddenValueScenarioTests {
    private static let password = "correct-horse-battery"

    private func expectNoPassword(in objects: ObjectScenario) async throws {
        for kind: ResourceKind in [AgentTask.kind, .event] {
            let all = try await objects.cluster.access.list(kind, in: Scenario.namespace, labelled: nil)
            #expect(!all.isEmpty && !all.contains { $0.description.contains(Self.password) }, "\(kind.kind)")
        }
    }

    /// A task that overwrites the password, and whose check fails after an hour.
    private func overwrite(in objects: ObjectScenario) async throws -> ObjectKey {
        try await objects.addFacts()
        try await objects.write(.configMap, "database", ["data": ["password": .string(Self.password)]])
        return try await objects.scenario.submit([ObjectScenario.change(.configMap, "database", ["password": "new"])]) {
            $0.spec.verify = [ObjectScenario.failingCheck]
            $0.spec.verify[0].timeout = .hours(1)
            $0.spec.onFailure = .rollback
        }
    }

    @Test("they are in no task and no event, from the plan to the rollback, which restores them")
    func wholeLife() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.configMap) { $0.approvals = [.make(quorum: 1, when: "true")] }
            let key = try await overwrite(in: objects)
            let plan = try #require(try await objects.cluster.expectPhase(.awaitingApproval, of: key).status.plan)
            #expect(plan.changes.first?.differences.map(\.isFromHidden) == [true])
            #expect(plan.changes.first?.differences.map(\.to) == ["new"])
            try await expectNoPassword(in: objects)
            try await objects.scenario.approve(key, by: "alice", digest: plan.digest)
            try await objects.cluster.expectPhase(.verifying, of: key)
            try await expectNoPassword(in: objects)
            try await objects.clock.advance(by: .seconds(3_700))
            try await objects.cluster.expectPhase(.rolledBack, of: key)
            try await expectNoPassword(in: objects)
            #expect(try await objects.read(.configMap, "database")?["data"] == ["password": .string(Self.password)])
        }
    }

    @Test("a rule that quotes one shows a placeholder")
    func quoted() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(.configMap) {
                var rule = RuleValidation()
                (rule.name, rule.expression) = ("quotes", "false")
                rule.messageExpression = "'it was ' + oldObject.data.password"
                $0.rules = PolicyRules()
                $0.rules?.validations = [rule]
            }
            let task = try await objects.cluster.expectPhase(.denied, of: overwrite(in: objects))
            #expect(task.status.message?.contains("it was (hidden)") == true)
            try await expectNoPassword(in: objects)
        }
    }

    @Test("a task of an earlier release, which has them in its status, still rolls back")
    func earlierRelease() async throws {
        try await Scenario.withCluster { scenario in
            let objects = ObjectScenario(scenario: scenario, clock: LeapingClock(factor: 20))
            let key = scenario.key("task")
            try await objects.withController {
                try await scenario.setUp()
                try await objects.open(.configMap)
                try await scenario.cluster.expectPhase(.verifying, of: overwrite(in: objects))
            }
            let target = objects.reference(.configMap, "database")
            let metadata = try ObjectMeta(json: try await scenario.cluster.access.get(target)?["metadata"] ?? [:])
            var admitted = try #require(
                try await scenario.cluster.read(AgentTask.self, key)?.status.admission?.targets.first)
            admitted = admitted.unsealed(with: metadata.annotations)
            admitted.sealed = nil
            #expect(admitted.earlier?.spec["password"] == .string(Self.password))
            _ = try await scenario.cluster.access.merge(
                ResourceReference(kind: AgentTask.kind, key: key),
                ["status": ["admission": ["targets": [admitted.json]]]],
                into: .status)
            _ = try await scenario.cluster.access.merge(
                target, ["metadata": ["annotations": .object([RollbackKey.annotation: .null])]], into: .object)
            try await objects.withController {
                try await objects.clock.advance(by: .seconds(3_700))
                try await scenario.cluster.expectPhase(.rolledBack, of: key)
            }
            #expect(try await objects.read(.configMap, "database")?["data"] == ["password": .string(Self.password)])
        }
    }
}
