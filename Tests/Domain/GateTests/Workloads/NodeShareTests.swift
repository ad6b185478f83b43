import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@Suite("What a running pod holds of its node")
struct NodeShareTests {
    private typealias World = MachineWorld
    private static let gpu: String = "nvidia.com/gpu"

    private func share(_ resources: [String: Int], on node: JSONValue?) -> NodeShare? {
        World.prices.share(of: PodDevices(resources: resources), claims: [:], on: node.map(cluster))
    }

    private func cluster(_ node: JSONValue) -> ClusterNode { ClusterNode(PackedJSON(node)) }

    @Test("a pod costs its part of the price of its own node")
    func prices() {
        func hourly(_ labels: [String: String]) -> Money? {
            share([Self.gpu: 2], on: World.node("p5.48xlarge", labels))?.hourly
        }
        #expect(share([Self.gpu: 1], on: World.node("g6.xlarge")) == NodeShare(gpuUnits: 1_680, hourly: Money(1)))
        #expect(hourly([:]) == Money(20))
        #expect(hourly(["karpenter.sh/capacity-type": "spot"]) == Money(6))
        #expect(hourly(["topology.kubernetes.io/region": "us-east-1"]) == Money(14))
    }

    @Test("slices of MIG, of time and of the KAI Scheduler are parts of a physical GPU")
    func slices() {
        let sliced = World.node("p5.48xlarge", capacity: ["nvidia.com/gpu": 80])
        #expect(share([Self.gpu: 1], on: sliced) == NodeShare(gpuUnits: 168, hourly: Money(1)))
        let mig = World.node(
            "p5.48xlarge", ["topology.kubernetes.io/region": "us-east-1"], capacity: ["nvidia.com/mig-1g.10gb": 56])
        #expect(share(["nvidia.com/mig-1g.10gb": 1], on: mig) == NodeShare(gpuUnits: 240, hourly: Money(1)))
        let node = cluster(World.node("p5.48xlarge", ["nvidia.com/gpu.memory": "80000"]))
        func hourly(_ annotations: JSONValue) -> Money? {
            World.prices.share(of: PodDevices(pod: [:], annotations: annotations), claims: [:], on: node)?.hourly
        }
        #expect(hourly(["gpu-fraction": "0.5"]) == Money(5))
        #expect(hourly(["gpu-memory": "8000", "gpu-fraction-num-devices": "2"]) == Money(2))
        #expect(hourly(["gpu-fraction": "nan"]) == Money(10))
        #expect(hourly(["team": "a"]) == nil)
    }

    @Test("without a price or a node, the cost is an upper bound that says what is missing")
    func missing() throws {
        let spot = try #require(
            share([Self.gpu: 1], on: World.node("g6e.xlarge", ["karpenter.sh/capacity-type": "spot"])))
        #expect(spot.hourly == Money(2) && spot.missingPrice?.contains("capacityType Spot") == true)
        let unpriced = try #require(share([Self.gpu: 1], on: World.node("g5.xlarge")))
        #expect(unpriced.hourly == Money(20) && unpriced.missingPrice?.contains("g5.xlarge") == true)
        let nowhere = try #require(share([Self.gpu: 2], on: nil))
        #expect(nowhere.hourly == Money(40) && nowhere.gpuUnits == 3_360 && nowhere.missingPrice != nil)
        let bare = PriceTable.none.share(of: PodDevices(resources: [Self.gpu: 1]), claims: [:], on: nil)
        #expect(bare?.hourly == .zero && bare?.missingPrice != nil)
    }

    @Test("a device that may be an accelerator is unknown, unless its node certainly has none")
    func otherDevices() {
        #expect(share(["vpc.amazonaws.com/efa": 1], on: World.node("p5.48xlarge")) == nil)
        #expect(share(["example.com/card": 1], on: World.node("m5.large")) == nil)
        #expect(share(["example.com/card": 1], on: World.node("p5.48xlarge"))?.unknownGPUs != nil)
    }

    @Test("the pods of a full node cost the node, and never more")
    func sums() throws {
        var random = SeededGenerator()
        for _ in 0..<200 {
            let slots = 8 * Int.random(in: 1...40, using: &random)
            let node = World.node("p5.48xlarge", capacity: ["nvidia.com/gpu": slots.json])
            var rest = slots
            var shares: [NodeShare] = []
            while rest > 0 {
                let amount = Int.random(in: 1...min(rest, 9), using: &random)
                rest -= amount
                shares.append(try #require(share([Self.gpu: amount], on: node)))
            }
            let sum: Int64 = shares.reduce(0) { $0 + $1.hourly.millionths }
            #expect((79_990_000...80_000_000).contains(sum), "seed \(random.seed), \(slots) slots")
        }
        #expect(share([Self.gpu: 1 << 20], on: World.node("g6.xlarge"))?.hourly == Money(1))
    }

    @Test("a node stays equal through heartbeats and drains, but not through a new label")
    func noise() {
        var later = World.node(
            "g6.xlarge", ["nvidia.com/gfd.timestamp": "2"],
            taints: [["key": "karpenter.sh/disrupted", "effect": "NoSchedule"]])
        later["status"]?["conditions"] = [["type": "Ready", "status": "False"]]
        later["metadata"]?["resourceVersion"] = "7"
        #expect(cluster(later) == cluster(World.node("g6.xlarge")))
        #expect(cluster(World.node("g6.xlarge", ["fleet": "a"])) != cluster(World.node("g6.xlarge")))
    }

    @Test("a node belongs to the pool that governs the object which made it")
    func governing() {
        var world = World()
        world.govern(nodePool: "serve", gpus: 1)
        world.govern("own", gpus: 1) { $0.karpenter = KarpenterPool() }
        world.govern("group", gpus: 1) { $0.nodeGroup = NodeGroupReference(kind: .eks, name: "object") }
        world.govern("machines", gpus: 1) { provider in
            provider.clusterAPI = ClusterAPIPool()
            provider.clusterAPI?.name = "gpu"
        }
        func pool(_ labels: [String: String], annotations: JSONValue = [:]) -> String? {
            var node = World.node("g6e.xlarge", labels)
            node["metadata"]?["annotations"] = annotations
            return world.commitments.pool(governing: cluster(node))?.name
        }
        #expect(pool(["karpenter.sh/nodepool": "serve"]) == "serve")
        #expect(pool(["karpenter.sh/nodepool": "other"]) == nil)
        var own = ["interlock.dev/pool": "own", "interlock.dev/pool-namespace": "shop"]
        #expect(pool(own) == nil)
        own["karpenter.sh/nodepool"] = "shop-own-1"
        #expect(pool(own) == "own")
        let owner: JSONValue = [
            "cluster.x-k8s.io/owner-kind": "MachineSet", "cluster.x-k8s.io/owner-name": "gpu-x7k2p",
            "cluster.x-k8s.io/cluster-namespace": "shop",
        ]
        #expect(pool([:], annotations: owner) == "machines")

        #expect(pool(["eks.amazonaws.com/nodegroup": "object"]) == "group")
        #expect(pool(["eks.amazonaws.com/nodegroup": "object", "topology.kubernetes.io/region": "us-east-1"]) == nil)
        var status = GPUNodePoolStatus()
        status.admitted = world.commitments[World.key("group")]?.admitted
        status.provider = ProviderObservation()
        status.provider?.nodeGroup = "at-the-cloud"
        world.commitments[World.key("group")]?.follow(status)
        #expect(pool(["eks.amazonaws.com/nodegroup": "object"]) == nil)
        #expect(pool(["eks.amazonaws.com/nodegroup": "at-the-cloud"]) == "group")

        world.commitments[World.key("serve")] = nil
        #expect(pool(["karpenter.sh/nodepool": "serve"]) == nil)
    }
}
