import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Workloads with GPUs: the controller", .timeLimit(.minutes(10)))
struct WorkloadScenarioTests {
    private static let deployments = TargetKind(group: "apps", name: "Deployment")
    private static let ledger = ObjectKey(name: SpendLedger.workloadsName)

    /// With 2 GPUs in each pod, which cost 20 USD per hour.
    private static func add(
        _ name: String, replicas: Int, of device: String = "nvidia.com/gpu", to objects: ObjectScenario
    ) async throws {
        let labels: JSONValue = ["app": .string(name)]
        let container: JSONValue = [
            "name": "model", "image": "model:1", "resources": ["limits": .object([device: 2])],
        ]
        try await objects.write(
            ObjectScenario.deployment, name,
            [
                "spec": [
                    "replicas": replicas.json, "selector": ["matchLabels": labels],
                    "template": ["metadata": ["labels": labels], "spec": ["containers": [container]]],
                ]
            ])
    }

    private static func scale(_ name: String, to replicas: Int, as task: String, _ objects: ObjectScenario) async throws
        -> ObjectKey
    {
        try await objects.scenario.submit(
            [ObjectScenario.change(deployments, name, ["replicas": replicas.json])], as: task)
    }

    private static func expectWritten(_ task: ObjectKey, _ objects: ObjectScenario) async throws {
        _ = try await objects.cluster.expect(AgentTask.self, task, to: "write") {
            $0.status.steps.first?.phase == .waiting
        }
    }

    private static func delete(_ task: ObjectKey, _ objects: ObjectScenario) async throws {
        let uid = try #require(try await objects.cluster.read(AgentTask.self, task)?.metadata.uid)
        try await objects.cluster.access.delete(
            objects.reference(AgentTask.kind, task.name), uid: uid, resourceVersion: nil)
    }

    /// The pool has 16 of them.
    private static func limit(gpus: Int, _ objects: ObjectScenario) async throws {
        try await objects.open(deployments, .job) {
            $0.bounds = PolicyBounds()
            $0.bounds?.maxGPUs = gpus
        }
    }

    @Test("neither deleting the task nor a restart frees the GPUs of a workload; scaling it down does")
    func lasting() async throws {
        try await Scenario.withCluster { scenario in
            let objects = ObjectScenario(scenario: scenario, clock: LeapingClock(factor: 20))
            try await objects.withController {
                try await scenario.setUp()
                try await Self.limit(gpus: 26, objects)
                try await Self.add("chat", replicas: 1, to: objects)
                let first = try await Self.scale("chat", to: 4, as: "first", objects)
                try await Self.expectWritten(first, objects)
                try await Self.delete(first, objects)
            }
            try await objects.withController {
                try await Self.limit(gpus: 31, objects)
                let grow = TaskChange.apply(.gpuNodePool, "h100", ["replicas": 3])
                let denied = try await objects.cluster.expectPhase(
                    .denied, of: try await scenario.submit([grow], as: "second"))
                #expect(denied.status.message?.hasPrefix("32 GPUs in all matching pools and workloads") == true)
                try await Self.add("chat", replicas: 3, to: objects)
                _ = try await objects.cluster.expect(GuardPolicy.self, ObjectKey(name: "guard"), to: "count fewer") {
                    $0.status.gpusCommitted == 22
                }
                try await objects.cluster.expectPhase(.succeeded, of: try await scenario.submit([grow], as: "third"))
            }
        }
    }

    @Test("of tasks that come at once, only those that fit beside the untouched workloads are admitted")
    func together() async throws {
        try await ObjectScenario.run { objects in
            try await Self.limit(gpus: 16 + 10 + 4, objects)
            try await Self.add("untouched", replicas: 1, to: objects)
            let names = ["a", "b", "c", "d"]
            for name in names { try await Self.add(name, replicas: 1, to: objects) }
            for name in names { _ = try await Self.scale(name, to: 2, as: name, objects) }
            var phases: [TaskPhase?] = []
            for name in names {
                let task = try await objects.cluster.expect(
                    AgentTask.self, objects.scenario.key(name), to: "be decided"
                ) {
                    $0.status.phase == .applying || $0.status.phase == .denied
                }
                phases.append(task.status.phase)
            }
            #expect(phases.count { $0 == .applying } == 2)
        }
    }

    @Test("a workload of unknown size is named on the policy, and holds a task until a PriceBook describes its device")
    func unknownNeighbour() async throws {
        try await ObjectScenario.run { objects in
            try await Self.limit(gpus: 100, objects)
            try await Self.add("chat", replicas: 1, to: objects)
            try await Self.add("camera", replicas: 1, of: "example.com/camera", to: objects)
            _ = try await objects.cluster.expect(GuardPolicy.self, ObjectKey(name: "guard"), to: "name the workload") {
                $0.status.conditions[ConditionType.workloadsUnknown]?.message.contains("/camera: ") == true
            }
            let task = try await Self.scale("chat", to: 2, as: "more", objects)
            _ = try await objects.cluster.expect(AgentTask.self, task, to: "be held") {
                $0.status.phase == .planning && $0.status.message?.hasPrefix("held") == true
            }
            let devices: JSONValue = ["currency": "USD", "devices": [["name": "example.com/camera", "gpus": "0"]]]
            try await objects.cluster.apply(
                PriceBook(metadata: ObjectMeta(name: "devices"), spec: try PriceBookSpec(json: devices)))
            try await Self.expectWritten(task, objects)
        }
    }

    @Test("existing workloads still count after their policy is deleted and created again")
    func recreatedPolicy() async throws {
        try await ObjectScenario.run { objects in
            try await Self.add("untouched", replicas: 3, to: objects)
            for _ in 0..<3 {
                try await objects.scenario.delete(GuardPolicy.self, ObjectKey(name: "guard"))
                try await Self.limit(gpus: 100, objects)
                _ = try await objects.cluster.expect(GuardPolicy.self, ObjectKey(name: "guard"), to: "count it") {
                    $0.status.gpusCommitted == 16 + 6
                }
            }
        }
    }

    @Test("small Jobs of one agent add up, also across a restart")
    func smallJobs() async throws {
        try await Scenario.withCluster { scenario in
            let objects = ObjectScenario(scenario: scenario, clock: LeapingClock(factor: 20))
            let job = JobScenarioTests.job { $0.pool = nil }
            try await objects.withController {
                try await scenario.setUp()
                try await objects.open(.job) { $0.approvals = [.make(quorum: 1, when: "cost.hourlyDelta > 50.0")] }
                try await Self.expectWritten(try await scenario.submit([job], as: "first"), objects)
            }
            try await objects.withController {
                var other = job
                other.target.name = "other"
                let second = try await objects.cluster.expectPhase(
                    .awaitingApproval, of: try await scenario.submit([other], as: "second"))
                #expect(second.status.plan?.changes.first?.sum?.hasPrefix("+80.00 USD") == true)
            }
        }
    }

    private static let replicaSet = ResourceKind(
        group: "apps", version: "v1", kind: "ReplicaSet", plural: "replicasets")

    /// Creates a node with 8 GPUs, and on it a pod of the Deployment `chat` with 2 of them.
    private static func runPod(_ objects: ObjectScenario) async throws {
        func create(_ kind: ResourceKind, _ name: String, owner: JSONValue? = nil, _ content: JSONValue) async throws
            -> JSONValue
        {
            let key = kind.isNamespaced ? objects.scenario.key(name) : ObjectKey(name: name)
            var object = content.merging(patch: [
                "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "metadata": ["name": .string(name)],
            ])
            object["metadata"]?["ownerReferences"] = owner.map { owner in
                [
                    [
                        "apiVersion": "apps/v1", "kind": owner["kind"] ?? "", "controller": true,
                        "name": owner[path: "metadata", "name"] ?? "", "uid": owner[path: "metadata", "uid"] ?? "",
                    ]
                ]
            }
            return try await objects.cluster.access.apply(
                ResourceReference(kind: kind, key: key), object, as: "kubernetes", mode: ApplyMode())
        }
        let labels: JSONValue = [
            "nvidia.com/gpu.product": "NVIDIA-H100-80GB-HBM3", "nvidia.com/gpu.count": "8",
            "topology.kubernetes.io/region": "eu-west-1",
        ]
        _ = try await create(.node, "gpu-1", ["metadata": ["labels": labels]])
        let chat = try #require(try await objects.read(ObjectScenario.deployment, "chat"))
        let set = try await create(
            replicaSet, "chat-1", owner: chat,
            [
                "spec": [
                    "selector": chat[path: "spec", "selector"] ?? [:],
                    "template": chat[path: "spec", "template"] ?? [:],
                ]
            ])
        let spec = (chat[path: "spec", "template", "spec"] ?? [:]).merging(patch: ["nodeName": "gpu-1"])
        _ = try await create(.pod, "chat-1-a", owner: set, ["spec": spec])
    }

    private static func clusterLedger(_ objects: ObjectScenario) throws -> ObjectKey {
        ObjectKey(name: try #require(LedgerOwner(clusterIn: "USD").identity(at: objects.clock.time)?.names.first))
    }

    @Test("the ledgers count the pods of a workload, for the agent that raised it")
    func spending() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(Self.deployments)
            try await Self.add("chat", replicas: 1, to: objects)
            try await Self.expectWritten(try await Self.scale("chat", to: 2, as: "more", objects), objects)
            let listed = try await objects.cluster.expect(SpendLedger.self, Self.ledger, to: "end the reservation") {
                $0.status.workloads.contains { $0.isObserved == true }
            }
            #expect(listed.status.workloads.first?.gpus == 4)
            try await Self.runPod(objects)
            let ledger = try await objects.cluster.expect(
                SpendLedger.self, try Self.clusterLedger(objects), to: "have its account"
            ) { ledger in
                ledger.status.accounts.contains { $0.pool == "Deployment.apps/chat" && $0.agent == "devops-assistant" }
            }
            #expect(ledger.status.running.map(\.hourly) == [Money(20)])
        }
    }

    @Test("the pods of people exhaust a budget, and are counted once in the policy's status")
    func people() async throws {
        try await ObjectScenario.run { objects in
            try await objects.open(Self.deployments) { spec in
                spec.match.kinds = [Self.deployments]
                spec.budget = Budget()
                (spec.budget!.currency, spec.budget!.maxMonthly) = ("USD", Money(millionths: 10_000))
            }
            try await Self.add("chat", replicas: 1, to: objects)
            try await Self.runPod(objects)
            _ = try await objects.cluster.expectAny(SpendLedger.kind, "an exhausted budget") { ledger in
                ledger[path: "status", "conditions"]?.arrayValue?.contains { $0["type"] == "Exhausted" } == true
            }
            _ = try await objects.cluster.expect(GuardPolicy.self, ObjectKey(name: "guard"), to: "count the pod") {
                $0.status.gpusCommitted == 2 && $0.status.hourlyCommitted == Money(20)
            }
        }
    }

    @Test("in the month of an upgrade, the pods of people close no pool")
    func upgrade() {
        var (status, people) = (SpendLedgerStatus(), SpendAccount())
        let start = Timestamp(seconds: 1_800_000_000)
        (people.pool, people.month) = (
            "Deployment.apps/chat", ExactAmount(hourly: Money(1), seconds: 60).spent(since: start)
        )
        var (agents, nodes) = (people, people)
        (agents.agent, nodes.pool) = ("bot", "h100")
        (status.accounts, status.podsSince) = ([people, agents, nodes], start + .seconds(60))
        #expect(status.ofNodes.accounts == [agents, nodes])
        status.podsSince = start
        #expect(status.ofNodes.accounts == [people, agents, nodes])
    }

    @Test("a Job outside of pools holds its GPUs until it has ended")
    func job() async throws {
        try await ObjectScenario.run { objects in
            try await Self.limit(gpus: 22, objects)
            let job = JobScenarioTests.job { $0.pool = nil }
            let first = try await objects.scenario.submit([job], as: "first")
            try await Self.expectWritten(first, objects)
            var other = job
            other.target.name = "other"
            try await objects.cluster.expectPhase(.denied, of: try await objects.scenario.submit([other], as: "second"))
            try await JobScenarioTests.end(objects, "Complete", exitCode: 0, "done")
            let ended = try await objects.cluster.expectPhase(.succeeded, of: first)
            #expect(ended.status.steps.first?.job?.cost == Money(20))
            try await objects.cluster.expectPhase(
                .applying, of: try await objects.scenario.submit([other], as: "third"))
        }
    }
}
