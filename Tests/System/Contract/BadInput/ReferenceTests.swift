import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("Invalid references")
    struct References {
        struct Wrong: Sendable, CustomTestStringConvertible {
            let testDescription: String
            let message: String
            let changes: [TaskChange]
            var agent = "assistant"
        }

        private static func create(_ pool: String, gpuClass: String) -> TaskChange {
            .apply(
                .gpuNodePool, pool,
                [
                    "gpuClass": .string(gpuClass), "region": "eu-west-1", "replicas": 1, "provider": ["none": [:]],
                ])
        }

        static let wrong = [
            Wrong(
                testDescription: "unknown agent", message: "AgentConfig nobody does not exist in namespace",
                changes: [.scale("h100", to: 3)], agent: "nobody"),
            Wrong(
                testDescription: "unknown pool to delete", message: "GPUNodePool none does not exist in namespace",
                changes: [.delete(.gpuNodePool, "none")]),
            Wrong(
                testDescription: "unknown pool to scale", message: "gpuClass", changes: [.scale("none", to: 3)]),
            Wrong(
                testDescription: "unknown field of the target", message: "replica",
                changes: [.apply(.gpuNodePool, "h100", ["replica": 3])]),
            Wrong(
                testDescription: "wrong value for the target", message: "spec.replicas",
                changes: [.apply(.gpuNodePool, "h100", ["replicas": "three"])]),
            Wrong(
                testDescription: "unknown price", message: "nobody-sells-this",
                changes: [create("new", gpuClass: "nobody-sells-this")]),
            Wrong(
                testDescription: "dependsOn in a circle", message: "depend on each other through dependsOn",
                changes: [
                    .scale("h100", to: 3, name: "one") { $0.dependsOn = ["two"] },
                    .delete(.agentConfig, "assistant", name: "two").after("one"),
                ]),
            Wrong(
                testDescription: "one target twice", message: "merge them into one change",
                changes: [.scale("h100", to: 3, name: "one"), .scale("h100", to: 4, name: "two")]),
        ]

        @Test("an invalid task is denied with a message that names the error", arguments: wrong)
        func denied(wrong: Wrong) async throws {
            try await ControllerSandbox.open { place in
                let before = try await place.sandbox.client.listAll(
                    GPUNodePool.kind, namespace: place.sandbox.namespace)
                let key = try await place.submit(wrong.changes) { $0.spec.agent = wrong.agent }
                let task = try await place.cluster.expectPhase(.denied, of: key)
                let message = task.status.message ?? ""
                #expect(message.contains(wrong.message), "\(message)")
                #expect(message.utf8.count < 1024)
                #expect(task.status.conditions[ConditionType.stalled]?.status == .yes)
                let after = try await place.sandbox.client.listAll(GPUNodePool.kind, namespace: place.sandbox.namespace)
                #expect(after.objects == before.objects, "nothing else changes")
            }
        }

        @Test("a pool whose price is missing is denied until it has one")
        func priceMissing() async throws {
            try await ControllerSandbox.open { place in
                let unsold = place.sandbox.name("b200")
                try await place.cluster.apply(
                    GPUNodePool.make("b200", in: place.sandbox.namespace, gpuClass: unsold))
                let denied = try await place.cluster.expectReason(
                    "Denied", of: GPUNodePool.self, place.sandbox.key("b200"))
                #expect(denied.status.message?.contains(unsold) == true)
                #expect(denied.status.admitted == nil)
                try await place.cluster.apply(
                    PriceBook.make(place.sandbox.name("more"), gpuClass: unsold, hourly: "20"))
                let ready = try await place.cluster.expectReason(
                    "Ready", of: GPUNodePool.self, place.sandbox.key("b200"))
                #expect(ready.status.hourlyCost == Money(320))
            }
        }

        @Test("a policy that matches nothing has a message about it")
        func matchesNothing() async throws {
            try await ControllerSandbox.open { place in
                try await place.policy(reason: "MatchesNothing") {
                    $0.match.namespaceSelector = LabelSelector(matchLabels: [Sandbox.label: "nowhere"])
                }
                let policy = try await place.cluster.read(GuardPolicy.self, ObjectKey(name: place.policyName))
                #expect(policy?.status.matchedNamespaces == 0)
            }
        }

        @Test("an invalid policy denies matching changes, and both objects show the error")
        func invalidPolicy() async throws {
            try await ControllerSandbox.open { place in
                try await place.policy(reason: "Invalid") { $0.approvals = [.make(when: "cost.hourlyDelta >")] }
                let policy = try await place.cluster.read(GuardPolicy.self, ObjectKey(name: place.policyName))
                #expect(
                    policy?.status.conditions[ConditionType.stalled]?.message.contains("spec.approvals[0].when") == true
                )
                let key = try await place.submit([.scale("h100", to: 3)])
                let task = try await place.cluster.expect(AgentTask.self, key, to: "wait for the policy") {
                    $0.status.message?.hasPrefix("held: ") == true
                }
                #expect(task.status.phase == .planning)
                #expect(task.status.message?.contains("spec.approvals[0].when") == true)
                #expect(try await place.admittedReplicas() == 2)
            }
        }
    }
}

extension TaskChange {
    fileprivate func after(_ name: String) -> TaskChange {
        var change = self
        change.dependsOn = [name]
        return change
    }
}
