import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("What the role of agents allows with tasks")
    struct OwnTasks {
        private static let longer: JSONValue = ["spec": ["lease": "2h"]]

        @Test("an agent renews the lease of its task, and ends it by withdrawing the task")
        func renewAndWithdraw() async throws {
            try await ControllerSandbox.open { place in
                let agent = try place.sandbox.server.person("agent-bot")
                let key = try await place.submit([.scale("h100", to: 3)]) { $0.spec.lease = .minutes(60) }
                let first = try #require(try await place.cluster.expectPhase(.succeeded, of: key).status.lease?.until)
                _ = try await agent.mergePatch(
                    AgentTask.kind, namespace: key.namespace, name: key.name, patch: Self.longer)
                _ = try await place.cluster.expect(AgentTask.self, key, to: "have a longer lease") { task in
                    task.status.phase == .succeeded
                        && (task.status.lease?.until).map { $0 > first + .seconds(1_800) } == true
                }
                try await agent.delete(AgentTask.kind, namespace: key.namespace, name: key.name)
                _ = try await place.cluster.expect(GPUNodePool.self, place.pool, to: "be back at its floor") {
                    $0.status.admitted?.desiredReplicas == 2
                }
            }
        }

        @Test("a task with a check that its agent may not read is denied before anything changes")
        func unreadableCheck() async throws {
            try await ControllerSandbox.open { place in
                var (object, check) = (ObjectCheck(), Verification())
                object.apiVersion = "v1"
                object.kind = "ConfigMap"
                object.name = "\(place.agent)-agent"
                object.expression = "true"
                check.name = "there"
                check.object = object
                let key = try await place.submit([.scale("h100", to: 3)]) { $0.spec.verify = [check] }
                // Without RBAC, the agent may read everything.
                guard place.sandbox.server.capabilities.evaluatesRBAC else {
                    try await place.cluster.expectPhase(.succeeded, of: key)
                    return
                }
                let task = try await place.cluster.expectPhase(.denied, of: key)
                #expect(task.status.message?.contains("agent-bot is not allowed to get configmaps") == true)
                #expect(try await place.admittedReplicas() == 2)
            }
        }

        @Test("tasks can be deleted as a collection, as Kubernetes does it with their namespace")
        func collection() async throws {
            try await Sandbox.open { sandbox in
                _ = try await sandbox.server.person("agent-bot").create(
                    AgentTask.kind, namespace: sandbox.namespace, object: AdmissionObjects.task("t"))
                try await sandbox.client.deleteCollection(AgentTask.kind, namespace: sandbox.namespace)
                #expect(try await sandbox.client.listAll(AgentTask.kind, namespace: sandbox.namespace).objects.isEmpty)
            }
        }

        @Test("neither another agent nor a service account that is no agent can change or delete the task")
        func others() async throws {
            try await Sandbox.open { sandbox in
                let server = sandbox.server
                _ = try await server.person("agent-bot").create(
                    AgentTask.kind, namespace: sandbox.namespace, object: AdmissionObjects.task("t"))
                let account = "system:serviceaccount:tools:bot"
                try await sandbox.bind("interlock-agent", toUser: account)
                try await eventually("the role to be in force") {
                    try await server.isAllowed(account, "delete", AgentTask.kind, namespace: sandbox.namespace)
                }
                var users = [("agent-two", "ai-agents", "only their own tasks")]
                // Without RBAC, everybody has the verb update, and is an editor.
                if server.capabilities.evaluatesRBAC {
                    users.append((account, "system:serviceaccounts:tools", "is in no group of agents"))
                }
                for (user, group, reason) in users {
                    let client = server.client(as: user, groups: [group])
                    // The set-up waits only for the policy on approvals, and a new API server can load the others later.
                    try await eventually("the policy to be in force") {
                        do throws(APIError) {
                            try await client.delete(
                                AgentTask.kind, namespace: sandbox.namespace, name: "t", dryRun: true)
                            return false
                        } catch { return true }
                    }
                    let deletion = try await denial {
                        try await client.delete(AgentTask.kind, namespace: sandbox.namespace, name: "t")
                    }
                    #expect(deletion.message.contains(reason), "\(user)")
                    for patch: JSONValue in [
                        ["spec": ["suspend": true]], ["metadata": ["annotations": ["signatures.interlock.dev/x": "y"]]],
                    ] {
                        let change = try await denial {
                            try await client.mergePatch(
                                AgentTask.kind, namespace: sandbox.namespace, name: "t", patch: patch)
                        }
                        #expect(!change.denials.isEmpty, "\(user): \(change.message)")
                    }
                    await client.shutdown()
                }
            }
        }
    }
}
