import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import Testing
import YAML

@testable import Controllers

/// A cluster whose verdicts depend on every kind. A GPU costs 1.20 on the nodes. A node costs 73.50 in the NodePool, which only pods
/// of the tier `serving` can reach. The agent has a budget of 150 per hour.
struct RestartStage: Sendable {
    let leases: LeaseScenario
    let time = StageTime("2099-04-10T10:00:00Z")

    var cluster: TestCluster { leases.cluster }

    private static let objects = """
        {apiVersion: interlock.dev/v1alpha1, kind: PriceBook, metadata: {name: list}, spec: {currency: USD,
          prices: [{instanceType: g5.2xlarge, hourly: "1.20"}, {instanceType: p5.48xlarge, hourly: "73.50"}],
          instanceTypes: [{name: g5.2xlarge, gpuClass: nvidia-a10g, gpus: 1}, {name: p5.48xlarge, gpuClass: nvidia-h100, gpus: 8}]}}
        ---
        {apiVersion: interlock.dev/v1alpha1, kind: GuardPolicy, metadata: {name: guard}, spec: {
          match: {kinds: [Deployment.apps, Job.batch]}, allow: [{actions: [Any]}],
          approvals: [{name: large, quorum: 2, from: {groups: [platform-approvers]}, when: "cost.hourlyDelta > 20.0", separationOfDuties: false}],
          budget: {currency: USD, per: Agent, maxHourly: "150", maxMonthly: "1000000"}}}
        ---
        {apiVersion: karpenter.sh/v1, kind: NodePool, metadata: {name: large}, spec: {template: {
          metadata: {labels: {tier: serving}},
          spec: {nodeClassRef: {group: karpenter.k8s.aws, kind: EC2NodeClass, name: gpu}, requirements: [
            {key: node.kubernetes.io/instance-type, operator: In, values: [p5.48xlarge]},
            {key: karpenter.sh/capacity-type, operator: In, values: [on-demand]}]}}}}
        """

    /// Runs `body` beside a new controller, without waiting for its caches.
    func lead(_ sources: DisturbedSources, _ body: (WriteStage) async throws -> Void) async throws {
        var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true, admissionGrace: .zero)
        configuration.policySettlingTime = .zero
        configuration.healthPeriod = .milliseconds(200)
        let controller = InterlockController(
            access: cluster.controller.access, sources: sources, events: cluster.controller.events,
            configuration: configuration, clock: leases.clock, now: { [time] in time.now },
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        let running = Task { await controller.run() }
        defer { running.cancel() }
        try await body(WriteStage(leases: leases, controller: controller))
        running.cancel()
        await running.value
    }

    func createCluster() async throws {
        try await cluster.install(ProviderDefinitions.karpenter())
        try await cluster.createNamespace(Scenario.namespace)
        for object in try YAMLParser.documents(in: Self.objects, source: "objects").map(\.value) {
            try await create(object)
        }
        for tier in ["serving", "batch"] {
            let labels = [
                "node.kubernetes.io/instance-type": "g5.2xlarge", "topology.kubernetes.io/region": "us-east-2",
                "tier": tier,
            ]
            try await create([
                "apiVersion": "v1", "kind": "Node", "metadata": ["name": .string(tier), "labels": labels.json],
                "status": ["capacity": ["nvidia.com/gpu": "1"]],
            ])
        }
        for name in ["dear", "cheap", "approved", "running", "more"] {
            try await create(
                Self.work(WriteStage.deployment, name, on: name == "dear" ? "serving" : "batch").merging(
                    patch: WriteStage.replicas(0)))
        }
        try await cluster.apply(
            AgentConfig.make(leases.scenario.agent, in: Scenario.namespace) { $0.spec.users = ["agent-bot"] })
        try await cluster.apply(
            AgentConfig.make("researcher", in: Scenario.namespace) { $0.spec.users = ["researcher"] })
    }

    /// Leaves a running workload, a grant with a running Job, an approved write, and two half-approved tasks.
    func createWork(_ stage: WriteStage) async throws {
        try await approveWrite(to: "running", replicas: 30, stage)
        try #require(try await stage.write(WriteStage.replicas(30), to: "running"))
        var replicaSet = Self.work(WriteStage.deployment, "running-1").merging(
            patch: Self.owner("apps/v1", "Deployment", "running"))
        replicaSet["kind"] = "ReplicaSet"
        try await create(replicaSet)
        try await runPod("running-1-a", Self.owner("apps/v1", "ReplicaSet", "running-1"))

        // With a grant of its own, all other GPUs of the agent would require approval, whatever their price.
        var researcher = stage
        researcher.user = "researcher"
        let grant = try await stage.scenario.submit([], as: "sweep") {
            $0.spec.grant = Grant(lasting: .hours(8), gpus: 2, budget: Money(16))
            $0.metadata.annotations[InterlockKey.requestedBy] = "researcher"
            $0.spec.agent = "researcher"
        }
        try await approve(grant, by: ["alice", "bob"])
        try await poll("the grant") { !stage.controller.cluster.openGrants.isEmpty }
        try #require(
            try await researcher.create(Self.work(WriteStage.job, "train"), WriteStage.job).refusal?.message == nil)
        try await runPod("train-a", Self.owner("batch/v1", "Job", "train"))

        try await approveWrite(to: "approved", replicas: 20, stage)
        for (name, replicas) in [("dear", 6), ("cheap", 20)] {
            let change = try TaskChange(json: [
                "name": "scale", "target": ["apiVersion": "apps/v1", "kind": "Deployment", "name": .string(name)],
                "spec": ["replicas": replicas.json],
            ])
            try await approve(try await stage.scenario.submit([change], as: name), by: ["alice"])
        }
    }

    private func approveWrite(to name: String, replicas: Int, _ stage: WriteStage) async throws {
        var message = ""
        try await poll("a request for approval, not: \(message)") {
            message = try await stage.attempt(WriteStage.replicas(replicas), on: name).answer.refusal?.message ?? ""
            return message.contains("requires approval")
        }
        let task = try #require(
            try await stage.tasks().first { $0.spec.writes.first?.target.name == name })
        try await approve(task.key, by: ["alice", "bob"])
        try await poll("the admission") { stage.controller.cluster.tasks.store[task.key]?.phase == .applying }
    }

    private func approve(_ task: ObjectKey, by users: [String]) async throws {
        let digest = try #require(try await cluster.expectPhase(.awaitingApproval, of: task).status.plan?.digest)
        for user in users { try await leases.scenario.approve(task, by: user, digest: digest) }
        try await cluster.expect(AgentTask.self, task, to: "have its approvals") {
            $0.status.approvals?.given.count(where: \.counts) == users.count
        }
    }

    private func runPod(_ name: String, _ owner: JSONValue) async throws {
        try await create(Self.work(.pod, name).merging(patch: owner).merging(patch: ["spec": ["nodeName": "batch"]]))
    }

    private func create(_ object: JSONValue) async throws {
        var object = object
        if var owner = object[path: "metadata", "ownerReferences"]?.arrayValue?.first {
            let key = leases.scenario.key(owner["name"]?.stringValue ?? "")
            owner["uid"] = try await cluster.access.get(ResourceReference(kind: kind(of: owner), key: key))?[
                path: "metadata", "uid"]
            object["metadata"]?["ownerReferences"] = [owner]
        }
        let kind = try await kind(of: object)
        _ = try await cluster.access.create(kind, in: kind.isNamespaced ? Scenario.namespace : "", object)
    }

    private func kind(of object: JSONValue) async throws -> ResourceKind {
        let (name, version) = (object["kind"]?.stringValue ?? "", object["apiVersion"]?.stringValue ?? "")
        return try #require(try await cluster.access.resourceKind(name, apiVersion: version), "\(name)")
    }

    private static func work(_ kind: ResourceKind, _ name: String, on tier: String = "batch") -> JSONValue {
        let pod: JSONValue = ["spec": ["nodeSelector": ["nvidia.com/gpu.product": .null, "tier": .string(tier)]]]
        return WriteStage.work(kind, name).merging(patch: kind == .pod ? pod : ["spec": ["template": pod]])
    }

    private static func owner(_ version: JSONValue, _ kind: JSONValue, _ name: JSONValue) -> JSONValue {
        ["metadata": ["ownerReferences": [["apiVersion": version, "kind": kind, "name": name, "controller": true]]]]
    }
}
