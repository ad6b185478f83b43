import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("An estimate uses the machines of the cluster")
struct ClusterEstimateTests {
    private typealias World = MachineWorld
    private static let serve: String = "nodeSelector: {fleet: serve}"

    private static func affinity(_ terms: String...) -> String {
        let list = terms.map { "{matchExpressions: [\($0)]}" }.joined(separator: ", ")
        return
            "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [\(list)]}}}"
    }

    private static var world: World {
        let tier: JSONValue = ["key": "tier", "operator": "In", "values": ["2", "3"]]
        return World(
            nodes: [
                World.node("g6.xlarge", ["fleet": "lab", "tier": "1"], name: "lab-1"), World.node("m5.large"),
                World.node("g6.xlarge", ["fleet": "serve", "karpenter.sh/nodepool": "serve", "disk": "ssd"]),
            ],
            nodePools: [
                World.nodePool("serve", ["g6.xlarge", "g6e.xlarge"]),
                World.nodePool(
                    "tune", ["p4d.24xlarge"], requiring: [tier],
                    taints: [["key": "nvidia.com/gpu", "effect": "NoSchedule"]]),
                World.nodePool(
                    "train", ["p5.48xlarge"], taints: [["key": "team", "value": "a", "effect": "NoSchedule"]]),
            ])
    }

    /// A pod with one GPU pays for the whole node that it launches.
    static let places: [(String, Int64)] = [
        ("{}", 32), ("nodeSelector: {fleet: lab}", 1), (serve, 2), ("nodeSelector: {disk: ssd}", 2),
        ("nodeSelector: {tier: '3'}", 32), ("nodeName: lab-1", 1), ("nodeSelector: {kubernetes.io/hostname: lab-1}", 1),
        ("nodeSelector: {fleet: serve, karpenter.k8s.aws/instance-family: g6}", 1),
        ("nodeSelector: {fleet: serve, nvidia.com/gpu.product: NVIDIA-L4}", 1),
        ("tolerations: [{key: team, value: a}]", 80), ("tolerations: [{key: team, value: b}]", 32),
        ("tolerations: [{operator: Exists}]", 80), ("tolerations: [{operator: Exists, effect: NoExecute}]", 32),
        ("{tolerations: [{operator: Exists}], nodeSelector: {fleet: train, karpenter.sh/capacity-type: spot}}", 24),
        (affinity("{key: fleet, operator: NotIn, values: [tune]}"), 2),
        (affinity("{key: tier, operator: DoesNotExist}"), 2), (affinity("{key: tier, operator: Exists}"), 32),
        (affinity("{key: tier, operator: Lt, values: ['2']}"), 1),
        (affinity("{key: tier, operator: Gt, values: ['2']}"), 32),
        (affinity("{key: fleet, operator: In, values: [lab]}", "{key: fleet, operator: In, values: [serve]}"), 2),
    ]

    @Test("pods cost as much as the dearest node or NodePool on which they can run", arguments: places)
    func dearest(pod: String, hourly: Int64) throws {
        let cost = try Self.world.scale(pod).plan.cost
        #expect(cost?.hourlyAfter == Money(hourly))
        #expect(cost?.note?.contains("PriceBooks") != true)
    }

    static let unseen: [(String, String)] = [
        ("nodeSelector: {fleet: asleep}", "no node or NodePool fits the pods"),
        (affinity("{key: fleet, operator: In, values: [lab, asleep]}"), "the label fleet with asleep"),
        (affinity("{key: fleet, operator: In, values: [lab]}", "{key: other, operator: Exists}"), "one term"),
        ("nodeSelector: {eks.amazonaws.com/nodegroup: asleep}", "no node or NodePool fits the pods"),
        ("nodeSelector: {cloud.google.com/compute-class: large}", "compute-class with large"),
    ]

    @Test("pods that may start a group without nodes get the dearest price, and the plan says why", arguments: unseen)
    func lastResort(pod: String, reason: String) throws {
        // A whole node of eight GPUs would cost more than the dearest GPU.
        var world = Self.world
        world.nodePools = [World.nodePool("serve", ["g6.xlarge", "g6e.xlarge"])]
        let cost = try world.scale(pod).plan.cost
        #expect(cost?.hourlyAfter == Money(20))
        #expect(cost?.note?.contains("the dearest in the PriceBooks") == true && cost?.note?.contains(reason) == true)
    }

    @Test("beside node groups, only pods that select their nodes get the price of those")
    func nodeGroups() throws {
        var world = World(nodes: [World.node("g6.xlarge")])
        #expect(try world.scale("{}").plan.cost?.hourlyAfter == Money(1))
        world.nodes = [World.node("g6.xlarge", ["eks.amazonaws.com/nodegroup": "small", "fleet": "serve"])]
        #expect(try world.scale("{}").plan.cost?.hourlyAfter == Money(20))
        #expect(try world.scale(Self.serve).plan.cost?.hourlyAfter == Money(1))
        world.govern("asleep", gpus: 2) { $0.nodeGroup = NodeGroupReference(kind: .eks, name: "asleep") }
        world.commitments[World.key("asleep")]?.admitted?.labels = ["fleet": "serve"]
        #expect(try world.scale(Self.serve).plan.cost?.hourlyAfter == Money(2))
    }

    @Test("a machine without a price, or a NodePool that was not read, never makes pods cheaper")
    func doubts() throws {
        var world = World(nodePools: [World.nodePool("serve", ["g6.xlarge", "g6e.2xlarge"])])
        #expect(try world.scale(Self.serve).plan.cost?.hourlyAfter == Money(2))
        world.nodePools = [World.nodePool("serve", ["g6.xlarge", "g5.xlarge"])]
        #expect(try world.scale(Self.serve).plan.cost?.note?.contains("g5.xlarge, which has no price") == true)
        world = World(nodes: [World.node("g6.xlarge", ["fleet": "serve", "karpenter.sh/nodepool": "serve"])])
        #expect(try world.scale(Self.serve).plan.cost?.hourlyAfter == Money(20))
        world.govern(nodePool: "serve", gpus: 4)
        #expect(try world.scale(Self.serve).plan.cost == nil)
        #expect(try world.scale("{}").plan.cost?.hourlyAfter == Money(20))
    }

    @Test("machines that are too small, or that a limit of zero excludes, do not count")
    func excluded() throws {
        var general = World.nodePool("general", ["p5.48xlarge"])
        general["spec"]?["limits"] = ["nvidia.com/gpu": 0]
        var world = World(nodePools: [general, World.nodePool("serve", ["g6e.xlarge"])])
        #expect(try world.scale("{}").plan.cost?.hourlyAfter == Money(2))
        world.nodePools.append(World.nodePool("tune", ["p4d.24xlarge"]))
        world.govern(nodePool: "tune", gpus: 8)
        #expect(try world.scale("{}", gpus: 8).plan.cost == nil)
    }

    @Test("the terms stay the same while equal nodes come and go")
    func terms() throws {
        var world = Self.world
        let digest = try world.scale(Self.serve).plan.digest
        world.nodes.append(World.node("g6e.xlarge", ["fleet": "serve", "karpenter.sh/nodepool": "serve"], name: "new"))
        #expect(try world.scale(Self.serve).plan.digest == digest)
        world.nodes = []
        #expect(try world.scale(Self.serve).plan.digest == digest)
    }

    @Test("a template's fraction of a GPU is counted and priced")
    func fraction() {
        func spec(_ replicas: Int) -> JSONValue {
            var spec = WorkloadWorld.spec(replicas, limits: [:], pod: ["nodeSelector": ["fleet": "serve"]])
            spec["template"]?["metadata"] = ["annotations": ["gpu-fraction": "0.5"]]
            return spec
        }
        let change = TargetChange(
            name: "c", kind: WorkloadWorld.deployment, target: "c", before: spec(0), after: spec(6))
        let plan = Self.world.assess(change).plan
        #expect(plan.changes.first?.gpusAfter == 3 && plan.cost?.hourlyAfter == Money(6))
    }

    // MARK: Pools

    private static var governed: World {
        var world = World(nodePools: [World.nodePool("serve", ["g6e.xlarge"]), World.nodePool("lab", ["g6e.xlarge"])])
        world.govern(nodePool: "serve", gpus: 4)
        return world
    }

    @Test("pods that can run only on pools are paid by the pools, whichever label they select")
    func paidOnce() throws {
        var world = Self.governed
        let plan = try world.scale(Self.serve, from: 1, to: 3).plan
        #expect(plan.cost == nil && plan.changes.first?.effect == "1 → 3 replicas, 1 → 3 GPUs on GPUNodePool serve")
        #expect(try world.scale("{}").plan.cost?.hourlyAfter == Money(2))
        world.govern(nodePool: "lab", gpus: 1)
        #expect(try world.scale("{}").plan.changes.first?.effect?.hasSuffix("on GPUNodePools lab and serve") == true)
        let wider = Self.affinity("{key: fleet, operator: In, values: [serve, asleep]}")
        #expect(try world.scale(wider).plan.cost?.hourlyAfter == Money(20))
        world.nodes = [World.node("g6.xlarge", ["fleet": "serve"])]
        #expect(try world.scale(Self.serve).plan.cost?.hourlyAfter == Money(2))
    }

    @Test(
        "a pool that is too small says how many replicas fit",
        arguments: [serve, "nodeSelector: {karpenter.sh/nodepool: serve}"])
    func shortage(pod: String) throws {
        var world = Self.governed
        #expect(try world.scale(pod, to: 4).shortages == [])
        #expect(try world.scale(pod, to: 10).shortages == ["4 of 10 replicas fit; GPUNodePool serve has 4 GPUs"])
        world.commitments.gpusHeld = [World.key("serve"): 3]
        let text = "1 of 10 replicas fit; GPUNodePool serve has 4 GPUs, of which other pods hold 3"
        let full = try world.scale(pod, to: 10)
        #expect(full.shortages == [text] && full.plan.changes.first?.effect?.contains(text) == true)
        #expect(full.verdict.decision == .allow)
        #expect(try world.scale(pod, from: 3, to: 4).shortages == [])
        #expect(try world.scale(pod, from: 10, to: 9).shortages == [])

        let chat = PoolTenant(pool: World.key("serve"), kind: WorkloadWorld.deployment, workload: World.key("chat"))
        world.commitments.gpusHeld = [World.key("serve"): 4]
        world.commitments.gpusHeldByWorkload = [chat: 1]
        #expect(try world.scale(pod, from: 10, to: 12).shortages.first?.hasPrefix("1 of 12 replicas fit") == true)
    }

    @Test("time slices and a pool that grows in the same task make room")
    func room() throws {
        var world = Self.governed
        let before = try #require(world.commitments[World.key("serve")]?.admitted)
        var after = before
        after.replicas = 10
        let scale = WorkloadWorld.scale(
            from: 0, to: 10, limits: ["nvidia.com/gpu": 1], pod: ["nodeSelector": ["fleet": "serve"]])
        #expect(world.assess(Fixture.change(target: "serve", from: before, to: after), scale).shortages == [])
        let labels = ["fleet": "serve", "karpenter.sh/nodepool": "serve"]
        world.nodes = [World.node("g6e.xlarge", labels, capacity: ["nvidia.com/gpu": 4])]
        #expect(world.assess(scale).shortages == [])
        #expect(try world.scale(Self.serve, to: 20).shortages.first?.hasPrefix("16 of 20") == true)
    }
}
