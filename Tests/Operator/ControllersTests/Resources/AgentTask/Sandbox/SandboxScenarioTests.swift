import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Sandboxes: the controller", .timeLimit(.minutes(10)))
struct SandboxScenarioTests {
    @Test("a task begins when its sandbox is ready, names it, and gives it back at its end")
    func life() async throws {
        try await ObjectScenario.run { objects in
            try await objects.define(SandboxClaim.kind)
            try await objects.open {
                $0.bounds = PolicyBounds()
                $0.bounds?.warmPools = NameBounds(allow: ["agents", "nowhere"])
            }
            let key = try await objects.scenario.submit([.scale("h100", to: 3)]) {
                $0.spec.sandbox = SandboxRequest(warmPool: "agents")
            }
            let claim = try await objects.cluster.expectAny(SandboxClaim.kind, "a claim") { _ in true }
            #expect(claim[path: "spec", "warmPoolRef", "name"] == "agents")
            #expect(claim[path: "spec", "lifecycle", "shutdownPolicy"] == "DeleteForeground")
            #expect(try await objects.scenario.admittedReplicas() == 2)
            let name = try #require(claim[path: "metadata", "name"]?.stringValue)
            _ = try await objects.cluster.access.merge(
                objects.reference(SandboxClaim.kind, name),
                [
                    "status": [
                        "conditions": [["type": "Ready", "status": "True"]],
                        "sandbox": ["name": "warm-7", "podIPs": ["10.0.0.7"]],
                    ]
                ], into: .status)
            let task = try await objects.cluster.expect(AgentTask.self, key, to: "return the sandbox") {
                $0.status.phase == .succeeded && $0.status.sandbox?.endedAt != nil
            }
            #expect(task.status.sandbox?.name == "warm-7")
            #expect(task.status.sandbox?.addresses == ["10.0.0.7"])
            #expect(try await objects.read(SandboxClaim.kind, name) == nil)
        }
    }

    @Test("a sandbox that never becomes ready ends the task, and the message says why")
    func neverReady() async throws {
        try await ObjectScenario.run { objects in
            try await objects.define(SandboxClaim.kind)
            try await objects.open {
                $0.bounds = PolicyBounds()
                $0.bounds?.warmPools = NameBounds(allow: ["agents", "nowhere"])
            }
            let key = try await objects.scenario.submit([.scale("h100", to: 3)]) {
                $0.spec.sandbox = SandboxRequest(warmPool: "nowhere", timeout: .hours(5))
            }
            let claim = try await objects.cluster.expectAny(SandboxClaim.kind, "a claim") { _ in true }
            _ = try await objects.cluster.access.merge(
                objects.reference(SandboxClaim.kind, claim[path: "metadata", "name"]?.stringValue ?? ""),
                ["status": ["conditions": [["type": "Ready", "status": "False", "reason": "WarmPoolNotFound"]]]],
                into: .status)
            try await objects.cluster.expect(AgentTask.self, key, to: "have seen the claim") {
                $0.status.message?.contains("WarmPoolNotFound") == true
            }
            try await objects.clock.advance(by: .seconds(18_001))
            // A delay that begins after the leap would last five hours more.
            _ = try await objects.cluster.access.merge(
                objects.reference(AgentTask.kind, key.name),
                ["metadata": ["annotations": ["example.com/look": "again"]]],
                into: .object)
            let task = try await objects.cluster.expectPhase(.failed, of: key)
            #expect(task.status.message?.contains("was not ready within 5h") == true)
            #expect(task.status.message?.contains("WarmPoolNotFound") == true)
            #expect(try await objects.scenario.admittedReplicas() == 2)
        }
    }
}
