import DevCluster
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Testing

/// Verbs that a user has or does not have on some kinds.
struct Rights: Sendable, CustomTestStringConvertible {
    let who: String
    let isGranted: Bool
    let verbs: [String]
    let kinds: [ResourceKind]
    var subresource = ""

    var testDescription: String {
        let names = kinds.map { $0.plural + (subresource.isEmpty ? "" : "/\(subresource)") }
        return "\(who) \(isGranted ? "may" : "may not") \(verbs) \(names)"
    }

    init(_ who: String, may verbs: [String], _ kinds: [ResourceKind], _ subresource: String = "") {
        self.init(who, true, verbs, kinds, subresource)
    }

    init(_ who: String, mayNot verbs: [String], _ kinds: [ResourceKind], _ subresource: String = "") {
        self.init(who, false, verbs, kinds, subresource)
    }

    private init(_ who: String, _ isGranted: Bool, _ verbs: [String], _ kinds: [ResourceKind], _ subresource: String) {
        self.who = who
        self.isGranted = isGranted
        self.verbs = verbs
        self.kinds = kinds
        self.subresource = subresource
    }

    private static let watched = [
        AgentTask.kind, GuardPolicy.kind, GPUNodePool.kind, AgentConfig.kind, PriceBook.kind, SpendLedger.kind,
        ScheduledTask.kind,
    ]
    private static let guarded = [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind]
    private static let roles: [ResourceKind] = [.clusterRole, .clusterRoleBinding, .role, .roleBinding]
    private static let users = ResourceKind(
        group: "", version: "v1", kind: "User", plural: "users", isNamespaced: false)

    static let all: [Rights] = [
        Rights("controller", may: ["get", "list", "watch"], watched),
        Rights("controller", may: ["patch"], watched, "status"),
        Rights("controller", may: ["create", "patch", "delete"], [GPUNodePool.kind, AgentConfig.kind]),
        Rights("controller", mayNot: ["create", "update", "patch", "delete"], [.configMap]),
        Rights("controller", may: ["create", "patch"], [.event, SpendLedger.kind]),
        Rights("controller", mayNot: ["update", "delete", "deletecollection"], [SpendLedger.kind]),
        Rights("controller", may: ["get", "list", "watch", "create", "patch", "delete"], [.nodePool]),
        Rights("controller", may: ["get", "list", "watch", "patch"], [.machineDeployment, .machinePool]),
        Rights("controller", mayNot: ["create", "update", "delete"], [.machineDeployment, .machinePool]),
        Rights("controller", may: ["get", "list", "watch"], [.nodeClaim, .machine, .node]),
        Rights("controller", mayNot: ["create", "update", "patch", "delete"], [.machine]),
        Rights("controller", may: ["patch"], [.node]),
        Rights("controller", mayNot: ["create", "update", "delete"], [.node]),
        Rights("controller", may: ["delete"], [.nodeClaim]),
        Rights("controller", mayNot: ["create", "update", "patch", "deletecollection"], [.nodeClaim]),
        Rights("controller", mayNot: ["list", "watch"], [.customResourceDefinition]),
        Rights(
            "controller", mayNot: ["create", "update", "patch", "delete", "deletecollection"],
            [GuardPolicy.kind, PriceBook.kind, ScheduledTask.kind]),
        Rights("controller", may: ["create", "delete"], [AgentTask.kind]),
        Rights("controller", mayNot: ["update", "patch", "deletecollection", "approve"], [AgentTask.kind]),
        Rights("controller", mayNot: ["get", "list", "watch", "create"], [.secret]),
        Rights("controller", mayNot: ["create", "update", "patch", "delete"], [.lease]),
        Rights("controller", mayNot: ["create", "patch", "escalate", "bind"], roles),
        Rights("controller", mayNot: ["impersonate"], [users]),
        Rights("controller", mayNot: ["create"], [.serviceAccount], "token"),
        Rights("controller", mayNot: ["create", "patch", "delete"], [.namespace, .customResourceDefinition]),
        Rights("controller", mayNot: ["create", "update", "patch", "delete"], [.mutatingWebhook]),
        Rights("agent-bot", may: ["create", "get", "list", "watch", "patch", "delete"], [AgentTask.kind]),
        Rights("agent-bot", mayNot: ["update", "deletecollection", "approve"], [AgentTask.kind]),
        Rights("agent-bot", may: ["get", "list", "watch"], [GPUNodePool.kind, AgentConfig.kind]),
        Rights("agent-bot", mayNot: ["get", "list"], [.configMap, .secret]),
        Rights(
            "agent-bot", mayNot: ["create", "update", "patch", "delete", "approve"],
            [GPUNodePool.kind, AgentConfig.kind, GuardPolicy.kind, ScheduledTask.kind]),
        Rights("alice", may: ["get", "patch", "approve"], guarded),
        Rights("alice", may: ["get", "list"], [VerdictRecord.kind]),
        Rights("agent-bot", mayNot: ["create", "patch", "delete"], [VerdictRecord.kind]),
        Rights("controller", may: ["patch"], [VerdictRecord.kind], "status"),
        Rights("alice", mayNot: ["create", "delete"], guarded),
        Rights("alice", mayNot: ["patch", "update"], guarded, "status"),
        Rights(
            "alice", mayNot: ["create", "update", "patch", "delete"],
            [GuardPolicy.kind, PriceBook.kind, SpendLedger.kind]),
    ]
}

extension ContractSuite {
    @Suite("Roles")
    struct Roles {
        @Test("the roles of manifests/ grant only the necessary permissions", arguments: Rights.all)
        func rights(rights: Rights) async throws {
            try await Sandbox.open { sandbox in
                let evaluatesRBAC = sandbox.server.capabilities.evaluatesRBAC
                let user = rights.who == "controller" ? ContractServer.controllerUser : rights.who
                let groups = ContractServer.people[rights.who].map { [$0] } ?? []
                for kind in rights.kinds {
                    for verb in rights.verbs {
                        let isAllowed = try await sandbox.server.isAllowed(
                            user, groups: groups, verb, kind, subresource: rights.subresource,
                            namespace: kind.isNamespaced ? sandbox.namespace : "")
                        // Without RBAC, a server checks only who may approve or impersonate.
                        let isChecked = evaluatesRBAC || ["approve", "impersonate"].contains(verb)
                        let expected = isChecked ? rights.isGranted : true
                        #expect(isAllowed == expected, "\(verb) \(kind.plural)")
                    }
                }
                if sandbox.server.isDevCluster {
                    #expect(
                        DevCluster.limits.contains {
                            $0.contains("Every user may send every request, whatever the RBAC roles")
                        })
                }
            }
        }

        @Test("requests without a permission are denied")
        func calls() async throws {
            try await Sandbox.open { sandbox in
                let controller = sandbox.server.controller
                _ = try await sandbox.client.create(
                    .secret, namespace: sandbox.namespace,
                    object: ["apiVersion": "v1", "kind": "Secret", "metadata": ["name": "s"]])
                let policy = GuardPolicy.make(sandbox.name("guard")) {
                    $0.match.namespaceSelector = LabelSelector(matchLabels: [Sandbox.label: sandbox.suffix])
                }
                try await sandbox.cluster.apply(policy)
                var task = AgentTask.make("t", in: sandbox.namespace, agent: "a", changes: [.scale("p", to: 1)])
                // The API server names the requester itself.
                task.metadata.annotations = [:]
                try await sandbox.cluster.apply(task)
                let calls: [(String, () async throws -> JSONValue)] = [
                    ("read a Secret", { try await controller.get(.secret, namespace: sandbox.namespace, name: "s") }),
                    (
                        "write a policy",
                        {
                            try await controller.mergePatch(
                                GuardPolicy.kind, name: policy.metadata.name, patch: ["spec": ["halt": true]])
                        }
                    ),
                    (
                        "write a task",
                        {
                            try await controller.mergePatch(
                                AgentTask.kind, namespace: sandbox.namespace, name: "t",
                                patch: ["spec": ["suspend": true]])
                        }
                    ),
                ]
                for (what, call) in calls {
                    do {
                        _ = try await call()
                        #expect(!sandbox.server.capabilities.evaluatesRBAC, "the controller may \(what)")
                    } catch let error as APIError {
                        #expect(error.isForbidden, "\(what): \(error)")
                        let isByPolicy = error.status?.denials.isEmpty == false
                        #expect(sandbox.server.capabilities.evaluatesRBAC != isByPolicy, "\(what): \(error)")
                    }
                }
            }
        }
    }
}
