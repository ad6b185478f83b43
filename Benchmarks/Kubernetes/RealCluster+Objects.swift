import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// An agent in a namespace, and the user who asks in its name.
struct Asker: Sendable {
    var namespace: String
    var user: RealCluster.User = .agent

    var agent: String { "agent-of-\(user.rawValue)" }
}

extension RealCluster {
    /// The policy of `createRules`, which matches everything.
    static let widePolicy = "everything"
    private static let roleBinding = ResourceKind(
        group: "rbac.authorization.k8s.io", version: "v1", kind: "RoleBinding", plural: "rolebindings")

    /// With the documented roles for agents and approvers.
    func createNamespace(_ name: String) async throws {
        let metadata: JSONValue = ["name": .string(name), "labels": ["team": .string(name), "env": "prod"]]
        _ = try await admin.create(.namespace, object: ["apiVersion": "v1", "kind": "Namespace", "metadata": metadata])
        for (role, group) in [("interlock-agent", "ai-agents"), ("interlock-approver", "platform-approvers")] {
            let binding: JSONValue = [
                "apiVersion": .string(Self.roleBinding.apiVersion), "kind": "RoleBinding",
                "metadata": ["name": .string(role), "namespace": .string(name)],
                "roleRef": ["apiGroup": .string(Self.roleBinding.group), "kind": "ClusterRole", "name": .string(role)],
                "subjects": [["kind": "Group", "name": .string(group)]],
            ]
            _ = try await admin.create(Self.roleBinding, object: binding)
        }
    }

    /// A price list, and a policy under which nothing needs an approval.
    func createRules(hasBudget: Bool = true) async throws {
        var prices = PriceBook.make()
        var type = InstanceTypeFacts()
        (type.name, type.gpuClass, type.gpus) = (SampleFleet.instanceType, "nvidia-h100-80gb", 8)
        prices.spec.instanceTypes = [type]
        _ = try await admin.create(PriceBook.kind, object: prices.json)
        var policy = Self.policy(Self.widePolicy)
        if !hasBudget { policy.spec.budget = nil }
        _ = try await admin.create(GuardPolicy.kind, object: policy.json)
    }

    /// With limits, an hourly budget, and a rule that asks for no approval.
    static func policy(_ name: String) -> GuardPolicy {
        GuardPolicy.make(name) { spec in
            var bounds = PolicyBounds()
            bounds.gpuClasses = NameBounds(allow: ["nvidia-h100-*", "nvidia-l4"])
            bounds.regions = NameBounds(deny: ["us-*"])
            (bounds.maxNodesPerPool, bounds.maxScaleStep, bounds.maxGPUs) = (1_000, 1_000, 1_000_000)
            spec.bounds = bounds
            var budget = Budget()
            (budget.currency, budget.maxHourly) = ("USD", Money(100_000_000))
            spec.budget = budget
        }
    }

    /// Under this policy, each task waits for an approval.
    static var askingPolicy: GuardPolicy {
        GuardPolicy.make("ask") { $0.approvals = [.make("tasks", quorum: 1, when: "task != null")] }
    }

    func createAgent(of asker: Asker) async throws {
        try await create(AgentConfig.make(asker.agent, in: asker.namespace) { $0.spec.users = [asker.user.rawValue] })
    }

    /// Creates a pool or an agent as the admin.
    func create<Resource: CustomResource>(_ resource: Resource) async throws {
        var resource = resource
        resource.metadata.annotations = [
            InterlockKey.changedBy: User.admin.rawValue, InterlockKey.changedGeneration: "1",
            InterlockKey.changedByGroups: "system:masters\nsystem:authenticated",
        ]
        _ = try await admin.create(Resource.kind, object: resource.json)
    }

    /// Creates a task that sets the size of a pool.
    ///
    /// - Parameter isWatched: whether a `TaskWatch` sees it.
    func ask(_ name: String, by asker: Asker, pool: String, nodes: Int = 3, isWatched: Bool = false) async throws {
        let task = AgentTask.make(name, in: asker.namespace, agent: asker.agent, changes: [.scale(pool, to: nodes)]) {
            $0.metadata.annotations = [
                InterlockKey.requestedBy: asker.user.rawValue,
                InterlockKey.requestedByGroups: "ai-agents\nsystem:authenticated",
            ]
            if isWatched { $0.metadata.labels = [TaskWatch.label: "true"] }
        }
        _ = try await client(of: asker).create(AgentTask.kind, object: task.json)
    }

    /// Waits until all pools, agents and policies are ready.
    func waitUntilReady() async throws {
        for kind in [GuardPolicy.kind, AgentConfig.kind, GPUNodePool.kind] {
            try await Waiting.require("every \(kind.kind) is ready", every: .seconds(1)) {
                try await admin.listAll(kind).items.allSatisfy(\.isReady)
            }
        }
    }
}

extension PackedJSON {
    var isReady: Bool {
        (self["status"]?["conditions"]?.elements ?? []).contains {
            $0.string(at: "type") == ConditionType.ready && $0.string(at: "status") == "True"
        }
    }

    /// Of a task.
    var phase: TaskPhase? { string(at: "status", "phase").flatMap(TaskPhase.init(rawValue:)) }

    /// Of a task.
    var hasVerdict: Bool { phase.map { $0 != .planning } ?? false }
}
