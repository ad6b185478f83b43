import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The least and the most that a workload runs")
struct WorkloadEstimateTests {
    private typealias World = WorkloadWorld

    @Test("a higher minimum of an autoscaler is an increase to the plan, the rules and the budget")
    func minimum() {
        let changes = World.autoscale(from: 2...40, to: 40...40)
        let asked = World(askingAbove: 50).assess(changes)
        #expect(asked.plan.cost?.hourlyDelta == Money(76))
        #expect(asked.plan.impact == .high)
        #expect(asked.ruleNames.contains("guard/people"))
        #expect(World(maxGPUs: 64).assess(changes).verdict.decision == .deny)
        #expect(World(maxGPUs: 80).assess(changes).verdict.decision != .deny)
    }

    @Test("a lower maximum of an autoscaler pays for no other increase")
    func noSavingOnPaper() {
        let changes = World.autoscale(from: 2...40, to: 2...3) + [World.scale("search", from: 30, to: 60)]
        #expect(World().assess(changes).plan.cost?.hourlyDelta == Money(60))
        #expect(World().assess(World.autoscale(from: 2...40, to: 2...3)).plan.cost?.hourlyDelta == Money(-74))
    }

    private static func onMachine(_ type: String, _ limits: JSONValue, cpus: Int? = 48) -> Assessment {
        var world = World()
        world.books[0].spec.instanceTypes[0].cpus = cpus
        world.books[0].spec.instanceTypes[0].memoryGiB = cpus.map { _ in 96 }
        let pod: JSONObject = ["nodeSelector": ["node.kubernetes.io/instance-type": .string(type)]]
        return world.assess(World.scale(from: 1, to: 2, limits: limits, pod: pod))
    }

    @Test("a pod on a GPU machine costs the largest of its shares of GPUs, CPUs and memory")
    func shares() {
        func delta(_ limits: JSONValue, cpus: Int? = 48) -> Money? {
            Self.onMachine("big", limits, cpus: cpus).plan.cost?.hourlyDelta
        }
        #expect(delta(["nvidia.com/gpu": 1, "cpu": 2]) == Money(12))
        #expect(delta(["nvidia.com/gpu": 1, "cpu": 36]) == Money(36))
        #expect(delta(["cpu": "6000m", "memory": "48Gi"]) == Money(24))
        #expect(delta(["cpu": 1], cpus: nil) == Money(48))
    }

    @Test("pods without GPUs need a price on a known GPU machine, and none on other machines")
    func unpricedMachines() {
        #expect(Self.onMachine("p5.48xlarge", ["cpu": 180]).verdict.decision == .deny)
        let free = Self.onMachine("m7i.large", ["cpu": 1, "kubernetes.io/batch-cpu": 1])
        #expect(free.verdict.decision == .allow && free.plan.cost == nil && free.plan.unknownCost == nil)
    }

    @Test("deleting a pod saves nothing if its owner replaces it")
    func replacedPod() {
        let spec = World.spec(1)[path: "template", "spec"]
        var deletion = TargetChange(
            name: "pod", kind: TargetKind(group: "", name: "Pod"), target: "p", operation: .delete, before: spec,
            after: nil)
        #expect(World().assess(deletion).plan.cost?.hourlyDelta == Money(-2))
        deletion.state.owner = TargetKind(group: "apps", name: "ReplicaSet")
        #expect(World().assess(deletion).plan.cost?.hourlyDelta == .zero)
        #expect(World().assess(deletion, World.scale(from: 1, to: 2)).plan.cost?.hourlyDelta == Money(2))
    }

    @Test("a Job with four pods outside of pools is High, also together with the requester's other Jobs")
    func jobImpact() {
        func job(pods: Int) -> TargetChange {
            var job = World.job(gpus: 1, pod: World.onL4)
            job.after?["parallelism"] = pods.json
            return job
        }
        var world = World()
        #expect(world.assess(job(pods: 3)).plan.impact == .medium)
        #expect(world.assess(job(pods: 4)).plan.impact == .high)
        world.admit(job(pods: 3))
        #expect(world.assess(job(pods: 1)).plan.impact == .high)
    }

    @Test(
        "a kind that applies other objects, or has no definition, is unknown to limits and rules, unless it shrinks or stops",
        arguments: ["HelmRelease.helm.toolkit.fluxcd.io", "Trainer.example.com"])
    func unknownKinds(name: String) throws {
        let kind = try #require(TargetKind(rawValue: name))
        func assess(_ after: JSONValue?, _ edit: (inout GuardPolicySpec) -> Void) -> Assessment {
            let before: JSONValue = ["values": ["replicaCount": 2, "maxReplicas": 4]]
            let world = World { spec in
                spec.match.kinds = [kind]
                edit(&spec)
            }
            return world.assess(
                TargetChange(
                    name: "c", kind: kind, target: "x", operation: after == nil ? .delete : .apply, before: before,
                    after: after.map(before.applying)))
        }
        func limit(_ spec: inout GuardPolicySpec) {
            spec.bounds = PolicyBounds()
            spec.bounds?.maxGPUs = 64
        }
        for more: JSONValue in [
            ["values": ["replicaCount": 40]], ["values": ["maxReplicas": 0]], ["values": ["gpus": 8]],
        ] {
            #expect(assess(more, limit).verdict.decision == .deny)
            let asked = assess(more) { $0.approvals = [Fixture.rule { $0.when = "cost.hourlyDelta > 20.0" }] }
            #expect(asked.ruleNames == ["guard/people"])
            #expect(asked.plan.cost == nil && asked.plan.unknownCost != nil)
        }
        for less: JSONValue? in [["values": ["replicaCount": 1]], ["suspend": true], nil] {
            #expect(assess(less, limit).verdict.decision != .deny)
        }
    }

    @Test("another spelling of a quantity is no change of a manifest")
    func quantities() {
        let stored: JSONValue = ["limits": ["nvidia.com/gpu": "8", "cpu": "500m"]]
        #expect(stored.applying(["limits": ["nvidia.com/gpu": 8, "cpu": 0.5]]) == stored)
        #expect(stored.applying(["limits": ["cpu": 1]])[path: "limits", "cpu"] == 1)
    }

    @Test("a suspended workload in a queue of Kueue still counts")
    func queued() {
        var job = TargetChange(
            name: "c", kind: .job, target: "j", before: nil,
            after: World.job(gpus: 2).after?.applying(["suspend": true]))
        #expect(World().assess(job).plan.cost == nil)
        job.labels = ["kueue.x-k8s.io/queue-name": "main"]
        #expect(World().assess(job).plan.changes.first?.gpusAfter == 2)
    }
}
