import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Previews
import Providers
import Testing

@testable import Controllers
@testable import ControllersTests
@testable import InterlockCheck
@testable import ToolFixtures

/// Each case scales a Deployment from 2 to 4 GPUs. The ways differ in this:
///
/// - In a cluster, nothing is read of a kind that no policy opens. So the finding belongs to the rule `task/target` instead
///   of `baseline/kind`, and only `check` goes on to ask for approvals.
/// - A halt stops tasks and direct writes before they have a plan, so it has no case here.
@Suite("The same change as a task, a direct write, a preview and in check", .timeLimit(.minutes(10)))
struct SameFindingsTests {
    private enum Way { case task, preview, check }

    private static let policies: [String: JSONValue] = [
        "TooManyGPUs": ["bounds": ["maxGPUs": 3]],

        "IncreaseOverBudget": ["budget": ["currency": "USD", "maxPerTask": "15"]],
        "RateOverBudget": ["budget": ["currency": "USD", "maxHourly": "35"]],
        "RuleViolated": ["rules": ["validations": [["name": "small", "expression": "object.spec.replicas < 3"]]]],
        "RuleBroken": ["rules": ["validations": [["name": "typo", "expression": "object.spec.replica < 3"]]]],
        "ApprovalRequired": [
            "approvals": [
                ["name": "dear", "when": "cost.hourlyDelta > 15.0", "from": ["groups": ["platform-approvers"]]]
            ]
        ],
        "Frozen": ["freeze": [["name": "always", "start": "2020-01-01T00:00:00Z", "end": "2120-01-01T00:00:00Z"]]],

        "KindNotAllowed": ["match": ["kinds": ["ConfigMap"]]],
    ]

    @Test("has the same codes and values", arguments: policies.keys.sorted())
    func agree(on code: String) async throws {
        try await LeaseScenario.withServer { try await Self.agree(on: code, $0, $1) }
    }

    private static func agree(on code: String, _ leases: LeaseScenario, _ client: APIClient) async throws {
        try await WriteStage.lead(leases) { stage in
            try await stage.setUp()
            try await stage.scenario.delete(GPUNodePool.self, stage.scenario.pool)
            try await stage.policy { _ in }
            let key = ObjectKey(name: "guard")
            try await stage.cluster.edit(GuardPolicy.self, key, ["spec": Self.policies[code] ?? .null])
            try await stage.cluster.expect(GuardPolicy.self, key, to: "count the workload") {
                $0.status.observedGeneration == $0.metadata.generation && ($0.status.gpusCommitted ?? 2) <= 2
            }
            var change = TaskChange.apply(WriteStage.deploymentKind, "chat", ["replicas": 4])
            change.target = ChangeTarget(apiVersion: "apps/v1", kind: "Deployment", name: "chat")
            let task = AgentTask.make("grow", in: Scenario.namespace, agent: stage.scenario.agent, changes: [change])
            let manifest = task.json.merging(patch: ["status": .null])

            var found: [Way: [RuleVerdict]] = [:]
            found[.preview] = try await PlanPreviewer.run(client: client, requester: .caller("agent-bot")) {
                try await $0.preview(manifest)
            }.verdict?.rules
            found[.check] = try await Self.check(manifest, beside: stage)
            try await stage.cluster.apply(task)
            found[.task] = try await stage.cluster.expect(AgentTask.self, task.key, to: "have a verdict") {
                $0.status.verdict != nil
            }.status.verdict?.rules
            let expected = try #require(found[.task])
            #expect(expected.map(\.code) == [code])
            for way: Way in [.preview, .check] {
                #expect(
                    found[way]?.filter { code != "KindNotAllowed" || $0.decision == .deny }.map(Self.finding)
                        == expected.map(Self.finding), "\(way)")
            }
            // The webhook's answer is text, which has the sentence of each finding.
            let refusal = try #require(try await stage.attempt(WriteStage.replicas(4)).answer.refusal)

            for rule in expected where rule.decision == .deny {
                #expect(refusal.message.contains(rule.message), "\(refusal.message)")
            }
            for request in try await stage.tasks() where request.key != task.key {
                let planned = try await stage.cluster.expectPhase(.awaitingApproval, of: request.key)
                #expect(planned.status.verdict?.rules.map(Self.finding) == expected.map(Self.finding))
            }
        }
    }

    private static func finding(_ rule: RuleVerdict) -> JSONValue {
        let name = rule.code == "KindNotAllowed" ? "" : rule.name.description
        return [.string(name), rule.decision.json, rule.code?.json ?? .null, .object(rule.values)]
    }

    /// Runs `check` on files with the cluster's objects.
    private static func check(_ task: JSONValue, beside stage: WriteStage) async throws -> [RuleVerdict]? {
        var files: [String] = []
        for kind in [GuardPolicy.kind, PriceBook.kind, AgentConfig.kind, WriteStage.deployment] {
            files += try await stage.cluster.access.list(kind, in: "", labelled: nil).map {
                $0.merging(patch: ["status": .null, "metadata": ["managedFields": .null]]).text()
            }
        }
        let settings = CheckFixture.settings { $0.now = stage.leases.clock.time }
        return CheckFixture.input([task.text()], policies: files).report(settings).changes.first?.verdict.rules
    }
}
