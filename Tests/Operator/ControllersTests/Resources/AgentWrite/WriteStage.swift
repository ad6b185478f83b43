import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

/// Plays the API server's part in the direct writes of agent-bot: it asks a controller, and then stores the write or does
/// not. A test can therefore put anything between the two. The contract suite has the real API server.
struct WriteStage: Sendable {
    /// A write after the webhook has answered.
    struct Attempt: Sendable {
        let answer: WriteAnswer
        let target: ResourceReference
        /// With the version that the webhook saw.
        let patch: JSONValue

        var isAllowed: Bool { answer.refusal == nil }
    }

    static let deployment = ObjectScenario.deployment
    static let deploymentKind = TargetKind(group: "apps", name: "Deployment")

    let leases: LeaseScenario
    let controller: InterlockController
    var namespace = Scenario.namespace
    var user = "agent-bot"

    var scenario: Scenario { leases.scenario }
    var cluster: TestCluster { leases.cluster }
    var objects: ObjectScenario { ObjectScenario(scenario: scenario, clock: leases.clock) }

    /// Runs `body` beside a controller, which is gone afterwards.
    @discardableResult
    static func lead<Result: Sendable>(
        _ leases: LeaseScenario, access: (any ClusterClient)? = nil, _ body: (WriteStage) async throws -> Result
    ) async throws -> Result {
        var configuration = InterlockController.Configuration(
            trustsUnverifiedApprovals: true, staleAfter: .seconds(100_000_000), admissionGrace: .zero)
        configuration.policySettlingTime = .zero
        configuration.recordsVerdicts = true
        return try await leases.cluster.withController(
            access: access, configuration: configuration, clock: leases.clock, now: { leases.clock.time },
            using: { try await body(WriteStage(leases: leases, controller: $0)) })
    }

    /// Runs `body` after `setUp`.
    static func run(
        policy: @escaping @Sendable (inout GuardPolicySpec) -> Void,
        _ body: @escaping @Sendable (WriteStage) async throws -> Void
    ) async throws {
        try await LeaseScenario.withCluster { leases in
            try await lead(leases) { stage in
                try await stage.setUp()
                try await stage.policy(policy)
                try await body(stage)
            }
        }
    }

    /// `Scenario.setUp`, and the Deployment `chat` with two pods of one GPU each.
    func setUp() async throws {
        try await scenario.setUp()
        try await addWorkload("chat")
    }

    func addWorkload(_ name: String) async throws {
        try await cluster.apply(AgentConfig.make(scenario.agent, in: namespace) { $0.spec.users = ["agent-bot"] })
        try await cluster.expect(AgentConfig.self, key(scenario.agent), to: "list its user") {
            $0.status.admitted?.users == ["agent-bot"]
        }
        _ = try await cluster.access.apply(
            reference(name), Self.workload(name, replicas: 2), as: "interlock/setup", mode: ApplyMode())
    }

    static func workload(_ name: String, replicas: Int) -> JSONValue {
        let labels: JSONValue = ["app": .string(name)]
        let container: JSONValue = [
            "name": "server", "image": "model:1", "resources": ["limits": ["nvidia.com/gpu": "1"]],
        ]
        return [
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": ["name": .string(name), "namespace": .string(Scenario.namespace)],
            "spec": [
                "replicas": replicas.json, "selector": ["matchLabels": labels],
                "template": [
                    "metadata": ["labels": labels],
                    "spec": [
                        "nodeSelector": ["nvidia.com/gpu.product": "NVIDIA-H100-80GB-HBM3"], "containers": [container],
                    ],
                ],
            ],
        ]
    }

    /// Replaces the policy, which opens Deployments and ConfigMaps to agents.
    func policy(_ change: (inout GuardPolicySpec) -> Void) async throws {
        try await scenario.policy {
            $0.match.kinds = [.gpuNodePool, .configMap, Self.deploymentKind]
            change(&$0)
        }
    }

    func key(_ name: String) -> ObjectKey { ObjectKey(namespace: namespace, name: name) }

    func reference(_ name: String, _ kind: ResourceKind = deployment) -> ResourceReference {
        ResourceReference(kind: kind, key: key(name))
    }

    static func replicas(_ count: Int) -> JSONValue { ["spec": ["replicas": count.json]] }

    /// Asks the webhook about a merge patch.
    func attempt(_ patch: JSONValue, on name: String = "chat", _ kind: ResourceKind = deployment) async throws
        -> Attempt
    {
        let old = try #require(try await cluster.access.get(reference(name, kind)))
        var new = old.merging(patch: patch)
        if new["spec"] != old["spec"], let generation = old[path: "metadata", "generation"]?.integerValue {
            new = new.merging(patch: ["metadata": ["generation": .integer(generation + 1)]])
        }
        let version = old[path: "metadata", "resourceVersion"] ?? .null
        return Attempt(
            answer: try await ask("UPDATE", about: name, kind, ["oldObject": old, "object": new]),
            target: reference(name, kind), patch: patch.merging(patch: ["metadata": ["resourceVersion": version]]))
    }

    /// Like an agent, it tries again for two minutes while the controller cannot decide.
    func ask(_ operation: String, about name: String, _ kind: ResourceKind, _ parts: JSONValue) async throws
        -> WriteAnswer
    {
        var answer = WriteAnswer()
        for _ in 0..<12 {
            try await ControllerCaches.catchUp()
            let review = try review(operation, about: name, kind, parts)
            answer = await controller.writes.judge(through: nil).answer(review)
            if answer.refusal?.code != 503 { break }
            try await leases.clock.advance(by: .seconds(10))
        }
        return answer
    }

    func review(_ operation: String, about name: String, _ kind: ResourceKind, _ parts: JSONValue) throws -> WriteReview
    {
        let request: JSONValue = [
            "uid": .string("review-\(UInt64.random(in: 0 ... .max))"), "operation": .string(operation),
            "namespace": .string(namespace), "name": .string(name),
            "userInfo": ["username": .string(user), "groups": ["ai-agents", "system:authenticated"]],
            "kind": ["kind": .string(kind.kind)],
            "resource": [
                "group": .string(kind.group), "version": .string(kind.version), "resource": .string(kind.plural),
            ],
        ]
        return try #require(WriteReview(["request": request.merging(patch: parts)]))
    }

    /// - Returns: whether the API server stored it. It does so only on the version that the webhook saw.
    @discardableResult
    func store(_ attempt: Attempt) async throws -> Bool {
        guard attempt.isAllowed else { return false }
        do {
            _ = try await cluster.access.merge(attempt.target, attempt.patch, into: .object)
            return true
        } catch let status as Status where status.hasCode(.conflict) {
            return false
        }
    }

    /// A write that nothing else rejects.
    @discardableResult
    func write(_ patch: JSONValue, to name: String = "chat", _ kind: ResourceKind = deployment) async throws -> Bool {
        try await store(attempt(patch, on: name, kind))
    }

    /// A write by a person.
    func edit(_ patch: JSONValue, of name: String = "chat", _ kind: ResourceKind = deployment) async throws {
        _ = try await cluster.access.merge(reference(name, kind), patch, into: .object)
    }

    /// A write of the spec that its field manager shows to be a person's.
    func editWithKubectl(_ spec: JSONValue, of name: String = "chat", _ kind: ResourceKind = deployment) async throws {
        let manifest: JSONValue = [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "metadata": ["name": .string(name)],
            "spec": spec,
        ]
        _ = try await cluster.access.apply(
            reference(name, kind), manifest, as: "kubectl-edit", mode: ApplyMode(isForced: true))
    }

    func tasks() async throws -> [AgentTask] {
        try await cluster.access.list(AgentTask.kind, in: namespace, labelled: nil).map(AgentTask.init(json:))
    }

    /// The only task, when it waits for approval.
    func waitingTask() async throws -> AgentTask {
        let tasks = try await tasks()
        try #require(tasks.count == 1, "\(tasks.map { $0.json.text() })")
        return try await cluster.expectPhase(.awaitingApproval, of: tasks[0].key)
    }

    /// Approves the only task, and waits for its admission.
    @discardableResult
    func approve() async throws -> AgentTask {
        let task = try await waitingTask()
        try await scenario.approve(task.key, by: "alice", digest: try #require(task.status.plan?.digest))
        return try await cluster.expect(AgentTask.self, task.key, to: "wait for its write") {
            $0.status.phase == .applying && $0.status.message?.contains("for agent") == true
        }
    }
}
