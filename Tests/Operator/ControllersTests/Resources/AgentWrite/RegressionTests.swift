import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Regressions after direct writes")
struct RegressionTests {
    private static func image(_ tag: String) -> JSONValue {
        let spec = WriteStage.workload("chat", replicas: 2)[path: "spec", "template", "spec", "containers"]?[0] ?? [:]
        return [
            "spec": ["template": ["spec": ["containers": [spec.merging(patch: ["image": .string("model:\(tag)")])]]]]
        ]
    }

    private func addFailingPod(to cluster: TestCluster) async throws {
        let kind = ResourceKind(group: "apps", version: "v1", kind: "ReplicaSet", plural: "replicasets")
        let manifest = WriteStage.workload("chat", replicas: 1).merging(
            patch: ["kind": "ReplicaSet", "metadata": ["name": "chat-a"]])
        let set = try await cluster.access.create(kind, in: Scenario.namespace, manifest)
        let owner: JSONValue = [
            "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "chat-a", "controller": true,
            "uid": set[path: "metadata", "uid"] ?? .null,
        ]
        let pod: JSONValue = [
            "apiVersion": "v1", "kind": "Pod",
            "metadata": [
                "name": "chat-a-1", "labels": ["app": "chat", "pod-template-hash": "a"], "ownerReferences": [owner],
            ],
            "spec": ["containers": [["name": "server", "image": "model:missing"]]],
        ]
        _ = try await cluster.access.create(.pod, in: Scenario.namespace, pod)
        let waiting: JSONValue = [
            "name": "server", "image": "model:missing", "imageID": "", "ready": false, "restartCount": 0,
            "state": ["waiting": ["reason": "ErrImagePull"]],
        ]
        _ = try await cluster.access.mergeStatus(
            ResourceReference(kind: .pod, key: ObjectKey(namespace: Scenario.namespace, name: "chat-a-1")),
            ["status": ["containerStatuses": [waiting]]])
    }

    @Test("a new leader reports the regression of an earlier write, warns the agent once, and opens its breaker")
    func acrossLeaders() async throws {
        try await LeaseScenario.withCluster { leases in
            let record = ObjectKey(namespace: Scenario.namespace, name: VerdictRecord.name)
            try await WriteStage.lead(leases) { stage in
                try await stage.setUp()
                // It waives a High impact, which must not pass for the reason of the breaker's request.
                let allow = try [Allowance](json: [["actions": ["Any"], "kinds": ["Deployment.apps"]]])
                let autonomy = try Autonomy(json: ["circuitBreaker": ["regressions": 1]])
                try await stage.policy {
                    $0.allow = allow
                    $0.autonomy = autonomy
                }
                _ = try await stage.cluster.access.mergeStatus(
                    stage.reference("chat"), ["status": ["replicas": 2, "readyReplicas": 2]])
                #expect(try await stage.write(Self.image("missing")))
                try await stage.cluster.expect(VerdictRecord.self, record, to: "have the write's baseline") {
                    $0.status.writes.first?.observation?.isMeasured == true
                }
            }
            try await addFailingPod(to: leases.cluster)

            try await WriteStage.lead(leases) { stage in
                try await ControllerCaches.catchUp()
                await stage.controller.observer?.round()
                try await leases.clock.advance(by: .seconds(40))
                await stage.controller.observer?.round()
                let agent = try await stage.cluster.expect(
                    AgentConfig.self, stage.key(stage.scenario.agent), to: "have a regression"
                ) { !$0.status.regressions.isEmpty }
                #expect(agent.status.conditions[ConditionType.circuitBreakerOpen]?.reason == "Regressions")
                let stored = try await stage.cluster.expect(VerdictRecord.self, record, to: "have the outcome") {
                    $0.status.writes.first?.observation?.result == .regressed
                }
                let command = "rollback write/\(stored.status.writes[0].id) -n \(Scenario.namespace)"
                let route = try #require(
                    try GuardPolicySpec(json: ["escalateTo": ["webhook": ["url": "https://example.com/hook"]]])
                        .escalationRoute(of: "guard"))
                #expect(
                    agent.regressionEscalations(to: [route]).map(\.escalation.command) == [
                        "kubectl interlock \(command)"
                    ])
                _ = try await stage.cluster.expectAny(.event, "an event with the command") {
                    $0["reason"] == "Regressed" && $0["note"]?.stringValue?.hasSuffix(command) == true
                }

                let next = try await stage.attempt(Self.image("3")).answer
                #expect(next.refusal?.message.contains("circuit breaker of policy guard") == true)
                #expect(next.warnings.contains { $0.contains("cannot pull an image") })
                let revert = try await stage.attempt(Self.image("1")).answer
                #expect(revert.refusal == nil && !revert.warnings.contains { $0.contains("regression") })
            }
        }
    }

    @Test("a new leader reports the regression of a removed agent, and warns that agent")
    func removedAgent() async throws {
        try await LeaseScenario.withCluster { leases in
            let record = ObjectKey(namespace: Scenario.namespace, name: VerdictRecord.name)
            try await WriteStage.lead(leases) { stage in
                try await stage.setUp()
                let allow = try [Allowance](json: [["actions": ["SetImage"]]])
                try await stage.policy { $0.allow = allow }
                _ = try await stage.cluster.access.mergeStatus(
                    stage.reference("chat"), ["status": ["replicas": 2, "readyReplicas": 2]])
                #expect(try await stage.write(Self.image("missing")))
                try await stage.cluster.expect(VerdictRecord.self, record, to: "have the write's baseline") {
                    $0.status.writes.first?.observation?.isMeasured == true
                }
                let agent = stage.reference(stage.scenario.agent, AgentConfig.kind)
                let uid = try await stage.cluster.read(AgentConfig.self, agent.key)?.metadata.uid
                try await stage.cluster.access.delete(agent, uid: try #require(uid), resourceVersion: nil)
                _ = try await stage.cluster.expectObject(AgentConfig.kind, agent.key, to: "be gone") { $0 == nil }
            }
            try await addFailingPod(to: leases.cluster)
            try await WriteStage.lead(leases) { stage in
                try await ControllerCaches.catchUp()
                await stage.controller.observer?.round()
                try await leases.clock.advance(by: .seconds(40))
                await stage.controller.observer?.round()
                _ = try await stage.cluster.expectAny(.event, "the report") { $0["reason"] == "Regressed" }
                #expect(
                    try await stage.attempt(Self.image("1")).answer.warnings.contains { $0.contains("cannot pull") })
            }
        }
    }
}
