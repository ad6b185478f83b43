import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

private typealias Mixed = MixedFixture

@Suite("Workloads on pools that govern an existing object")
struct ReferenceWorkloadTests {
    private static let key: ObjectKey = ObjectKey(namespace: "shop", name: "gpu")
    private static let group: GPUNodePoolSpec = Mixed.pool(2, ["l4.4"]) { spec in
        (spec.sizeIn, spec.gpusPerNode, spec.provider.nodePool) = (nil, 4, nil)
        spec.provider.nodeGroup = NodeGroupReference(kind: .gke, name: "l4")
    }

    private static func world(_ spec: GPUNodePoolSpec = Mixed.pool(8, ["l4.1", "h100.8"])) -> WorkloadWorld {
        var world = WorkloadWorld(maxGPUs: 8)
        world.books = [Mixed.book]
        world.pools = [Fixture.committed("gpu", spec)]
        return world
    }

    private static func job(on spec: GPUNodePoolSpec, selecting selector: JSONValue = [:]) -> TargetChange {
        var job = WorkloadWorld.job(gpus: 1, on: "gpu", pod: ["nodeSelector": selector])
        job.after = .object(JobTemplate.prepared(job.after?.objectValue ?? [:], on: (key, spec)))
        return job
    }

    @Test("pods that select a governed NodePool are paid and limited by its pool")
    func selecting() {
        let change = WorkloadWorld.scale(from: 4, to: 5, pod: ["nodeSelector": ["karpenter.sh/nodepool": "gpu"]])
        let assessment = Self.world().assess(change)
        #expect(
            assessment.plan.changes.first?.effect
                == "4 → 5 replicas, 8 → 10 GPUs on GPUNodePool gpu (4 of 5 replicas fit; GPUNodePool gpu has 8 GPUs)")
        #expect(assessment.ruleNames == [])
        let other = WorkloadWorld.scale(from: 4, to: 5, pod: ["nodeSelector": ["karpenter.sh/nodepool": "other"]])
        #expect(Self.world().assess(other).ruleNames == ["guard/maxGPUs"])
    }

    @Test("a NodePool that has more than is admitted pays for no more than is admitted")
    func notTakenOver() {
        var world = Self.world()
        var group = MachineGroup()
        (group.nodes, group.instanceType, group.gpuClass, group.region) = (9, "l4.1", Mixed.l4, "eu-west-1")
        world.pools[0].machines = [group]
        let change = WorkloadWorld.scale(from: 4, to: 5, pod: ["nodeSelector": ["karpenter.sh/nodepool": "gpu"]])
        #expect(world.assess(change).ruleNames == ["guard/maxGPUs"])
    }

    @Test("a Job selects the NodePool, tolerates the taint of its GPUs, and needs no approval for that")
    func placed() {
        let job = Self.job(on: Mixed.pool(8, ["l4.1"]))
        let pod = job.after?[path: "template", "spec"]
        #expect(pod?["nodeSelector"] == ["karpenter.sh/nodepool": "gpu"])
        #expect(pod?["tolerations"] == [["key": "nvidia.com/gpu", "operator": "Exists", "effect": "NoSchedule"]])
        #expect(Self.world().assess(job).plan.impact == .medium)
    }

    @Test("a Job costs what the dearest machine costs that it allows")
    func cost() {
        let spec = Mixed.pool(8, ["l4.1", "h100.8"])
        func effect(_ selector: JSONValue) -> String? {
            Self.world().assess(Self.job(on: spec, selecting: selector)).plan.changes.first?.effect
        }
        #expect(effect([:]) == "runs with 1 GPU for at most 2h, at most 20.00 USD")
        #expect(
            effect(["node.kubernetes.io/instance-type": "l4.1"]) == "runs with 1 GPU for at most 2h, at most 2.00 USD")
    }

    @Test(
        "a Job that asks for what its pool does not have is denied",
        arguments: [
            ("karpenter.sh/nodepool", "other"), ("node.kubernetes.io/instance-type", "l4.4"),
            ("karpenter.sh/capacity-type", "spot"), ("karpenter.k8s.aws/instance-gpu-name", "t4"),
        ])
    func misplaced(label: String, value: String) {
        let job = Self.job(on: Mixed.pool(8, ["l4.1", "h100.8"]), selecting: .object([label: .string(value)]))
        #expect(Self.world().assess(job).messages(of: "baseline/content").first?.contains(value) == true)
    }

    @Test("a Job on a node group has to select it")
    func nodeGroup() {
        let world = Self.world(Self.group)
        #expect(
            world.assess(Self.job(on: Self.group)).messages(of: "baseline/content") == [
                "Job tune specifies GPUNodePool gpu, but its pods do not select its nodes; add cloud.google.com/gke-nodepool with the name of the node group to their nodeSelector"
            ])
        let selector: JSONValue = ["cloud.google.com/gke-nodepool": "l4"]
        #expect(world.assess(Self.job(on: Self.group, selecting: selector)).ruleNames == [])
        let scaled = world.assess(WorkloadWorld.scale(from: 4, to: 5, pod: ["nodeSelector": selector]))
        #expect(scaled.plan.changes.first?.effect == "4 → 5 replicas, 8 → 10 GPUs, 8 of them on GPUNodePool gpu")
    }
}
