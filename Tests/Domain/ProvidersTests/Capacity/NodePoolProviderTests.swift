import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Providers

@Suite("An existing NodePool")
struct NodePoolProviderTests {
    private struct World {
        var pool: AdmittedPool
        var limits: JSONObject = ["nvidia.com/gpu": 8]
        var annotations: JSONObject = [:]
        var requirements: [String: [String]] = [KarpenterKey.capacityType: ["spot", "on-demand"]]
        var replicas: Int?
        var claims: [JSONValue] = []
        var nodes: [JSONValue] = []

        init(gpus: Int, types: [String] = ["g6.xlarge", "g6.12xlarge"], isTakenOver: Bool = true) {
            var spec = GPUNodePoolSpec()
            (spec.gpuClass, spec.region, spec.sizeIn, spec.replicas) = ("nvidia-l4", "us-east-1", .gpus, gpus)
            (spec.instanceTypes, spec.capacityTypes) = (types, [.spot, .onDemand])
            spec.provider.nodePool = NodePoolReference(name: "gpu")
            pool = AdmittedPool(key: ObjectKey(namespace: "ml", name: "l4"), uid: "pool-1", spec: spec)
            requirements[KarpenterKey.instanceType] = types
            guard isTakenOver else { return }
            pool.recordedTarget = ResourceReference(kind: .nodePool, key: ObjectKey(name: "gpu"))
            (pool.recordedUID, pool.writtenSize) = ("nodepool-1", 8)
        }

        mutating func run(_ type: String, capacity: JSONObject, advertising advertised: JSONObject? = nil) {
            let name = JSONValue.string("node-\(claims.count)")
            let metadata: JSONValue = ["name": name, "uid": name, "labels": [KarpenterKey.instanceType: .string(type)]]
            func conditions(_ type: String) -> JSONValue { [["type": .string(type), "status": "True"]] }
            let status: JSONValue = [
                "providerID": name, "nodeName": name, "capacity": .object(capacity),
                "conditions": conditions("Initialized"),
            ]
            claims.append(["metadata": metadata, "status": status])
            let own: JSONValue = ["capacity": .object(advertised ?? capacity), "conditions": conditions("Ready")]
            nodes.append(["metadata": metadata, "status": own])
        }

        var observed: CapacityObservation {
            let list: [JSONValue] = requirements.map { ["key": .string($0), "operator": "In", "values": $1.json] }
            let template: JSONValue = ["nodeClassRef": ["group": "karpenter.k8s.aws"], "requirements": .array(list)]
            var spec: JSONObject = ["limits": .object(limits), "template": ["spec": template]]
            spec["replicas"] = replicas?.json
            let target: JSONValue = [
                "metadata": ["name": "gpu", "uid": "nodepool-1", "annotations": .object(annotations)],
                "spec": .object(spec), "status": ["conditions": [["type": "Ready", "status": "True"]]],
            ]
            return CapacityObservation(
                capabilities: CapacityFixture.capabilities(), target: target, machines: claims, nodes: nodes)
        }

        var provider: any CapacityProvider { get throws { try CapacityFixture.provider(of: pool) } }
        var status: ProviderStatus { get throws { try provider.status(of: pool, observed: observed) } }
        var fleet: Fleet { get throws { try provider.fleet(of: pool, observed: observed) } }
        var manifest: JSONValue {
            get throws { try CapacityFixture.manifest(of: provider.desired(for: pool, observed: observed)) }
        }
        var written: JSONValue? { get throws { try manifest[path: "spec", "limits"] } }

        /// Stores what Interlock would write.
        mutating func apply() throws {
            let manifest = try manifest
            for (key, value) in manifest[path: "spec", "limits"]?.objectValue ?? [:] { limits[key] = value }
            annotations = manifest[path: "metadata", "annotations"]?.objectValue ?? [:]
        }
    }

    @Test("Interlock writes the limit and two annotations, and keeps the form in which the author wrote the limit")
    func takingOver() throws {
        var world = World(gpus: 8, isTakenOver: false)
        world.limits["cpu"] = 1_000
        let annotations: JSONValue = [PoolKey.governedBy: "ml/l4", PoolKey.limitsBefore: "nvidia.com/gpu=8"]
        let expected: JSONValue = [
            "apiVersion": "karpenter.sh/v1", "kind": "NodePool",
            "metadata": ["name": "gpu", "uid": "nodepool-1", "annotations": annotations],
            "spec": ["limits": ["nvidia.com/gpu": 8]],
        ]
        #expect(try world.manifest == expected)
    }

    @Test("a pool that is smaller than what runs takes nothing over, counts nothing and removes nothing")
    func tooSmall() throws {
        var world = World(gpus: 3, isTakenOver: false)
        world.run("g6.12xlarge", capacity: ["nvidia.com/gpu": "4"])
        #expect(throws: DecodingFailure.self) { try world.manifest }
        #expect(try world.status.message.hasSuffix("so increase spec.replicas to 4 first"))
        #expect(try world.status.nodes.isEmpty)
        // Whoever may annotate the NodePool cannot have its nodes drained with that.
        world.annotations[PoolKey.governedBy] = "ml/l4"
        world.limits = ["nvidia.com/gpu": 0]
        #expect(try world.fleet.machines.isEmpty)
    }

    @Test("a NodePool that Interlock created for another pool is never taken over")
    func created() throws {
        var world = World(gpus: 8, isTakenOver: false)
        world.annotations[PoolKey.uid] = "pool-2"
        #expect(try world.status.reason == "Conflict")
    }

    @Test("the author's limit for CPUs rises only while it would hold the pool below its size, and comes back")
    func otherLimits() throws {
        var world = World(gpus: 24)
        world.limits = ["cpu": "96"]
        #expect(try world.written == ["nvidia.com/gpu": "24"])
        try world.apply()
        world.pool.spec.replicas = 32
        #expect(try world.written == ["cpu": "128", "nvidia.com/gpu": "32"])
        try world.apply()
        world.pool.spec.replicas = 4
        #expect(try world.written == ["cpu": "96", "nvidia.com/gpu": "4"])
        #expect(world.annotations[PoolKey.limitsBefore] == "cpu=96,nvidia.com/gpu=")
    }

    @Test(
        "a node that advertises more or fewer GPUs than it has leaves the same room", arguments: [(16, "20"), (0, "4")])
    func sharedGPUs(advertised: Int, limit: String) throws {
        var world = World(gpus: 8)
        world.run("g6.12xlarge", capacity: ["nvidia.com/gpu": "4"], advertising: ["nvidia.com/gpu": advertised.json])
        #expect(try world.written == ["nvidia.com/gpu": .string(limit)])
        #expect(try world.status.readyReplicas == 4)
    }

    @Test("the GPUs of two vendors share one size")
    func vendors() throws {
        var world = World(gpus: 6, types: ["g4ad.16xlarge", "g6.xlarge"])
        world.run("g4ad.16xlarge", capacity: ["amd.com/gpu": "4"])
        #expect(try world.written == ["amd.com/gpu": "6", "nvidia.com/gpu": "2"])
    }

    @Test("machines with a part of a GPU, which Karpenter does not count, are held by the limit for nodes")
    func fractions() throws {
        var world = World(gpus: 3, types: ["g6f.large", "g6.xlarge"])
        world.run("g6f.large", capacity: [:])
        #expect(try world.written == ["nodes": "3", "nvidia.com/gpu": "2"])
    }

    @Test("a template that also allows instances without accelerators gets no limit on nodes, and loses its surplus")
    func generalPurpose() throws {
        var world = World(gpus: 1, types: ["g6f.large", "g6.xlarge"])
        world.requirements[KarpenterKey.instanceType] = ["g6f.large", "g6.xlarge", "m7i.large"]
        world.run("m7i.large", capacity: ["cpu": "2"])
        world.run("g6f.large", capacity: [:])
        #expect(try world.written == ["nvidia.com/gpu": "0"])
        world.run("g6f.large", capacity: [:])
        try world.apply()
        #expect(try world.fleet.removesSurplus)
        #expect(try world.fleet.machines.count == 2)
    }

    @Test("a limit on nodes that Interlock no longer needs is removed, and then belongs to the author again")
    func releasedLimit() throws {
        var world = World(gpus: 8, types: ["g6f.large", "g6.xlarge"])
        try world.apply()
        #expect(world.annotations[PoolKey.limitsBefore] == "nodes=,nvidia.com/gpu=8")
        world.requirements[KarpenterKey.instanceType] = ["g6f.large", "g6.xlarge", "m7i.large"]
        #expect(try world.written == ["nvidia.com/gpu": 8])
        world.limits = ["nvidia.com/gpu": 8]
        try world.apply()
        #expect(world.annotations[PoolKey.limitsBefore] == "nvidia.com/gpu=8")
    }

    @Test(
        "a static NodePool gets only the limit for nodes, with room for one replacement",
        arguments: [(8, "3"), (4, "1")])
    func fixed(gpus: Int, limit: String) throws {
        var world = World(gpus: gpus, types: ["g6.12xlarge"])
        (world.replicas, world.limits) = (2, [:])
        #expect(try world.written == ["nodes": .string(limit)])
    }

    @Test("machines without accelerators are neither counted nor removed")
    func otherMachines() throws {
        var world = World(gpus: 0)
        world.run("m7i.large", capacity: ["cpu": "2"])
        world.run("g6.12xlarge", capacity: ["nvidia.com/gpu": "4"])
        #expect(try world.status.nodes.map(\.name) == ["node-1"])
        #expect(try world.fleet.machines.map(\.size) == [4])
        // Karpenter would make the node again.
        #expect(try !world.fleet.removesSurplus)
        try world.apply()
        #expect(try world.fleet.removesSurplus)
    }

    @Test(
        "a template that allows more than the pool is drift, and the limit does not rise",
        arguments: [
            (KarpenterKey.instanceType, ["g6.xlarge", "p5.48xlarge"], "p5.48xlarge"),
            (KarpenterKey.capacityType, ["reserved"], "Reserved"), (KarpenterKey.region, ["eu-west-1"], "eu-west-1"),
        ])
    func widened(key: String, values: [String], named: String) throws {
        var world = World(gpus: 16)
        world.run("g6.xlarge", capacity: ["nvidia.com/gpu": "1"])
        #expect(try world.status.drift == nil && world.status.isReady)
        world.requirements[key] = values
        #expect(try world.status.drift?.hasPrefix("the template of NodePool gpu allows \(named), which") == true)
        #expect(try world.status.reason == "NotProven")
        #expect(try world.written == ["nvidia.com/gpu": 8])
        world.pool.correctsDrift = true
        #expect(try world.written == ["nvidia.com/gpu": "1"])
    }

    @Test("a pool that names cheaper machines than the template allows takes nothing over")
    func understated() throws {
        var world = World(gpus: 8, types: ["g6.xlarge"], isTakenOver: false)
        world.requirements[KarpenterKey.instanceType] = ["g6.xlarge", "p5.48xlarge"]
        #expect(throws: DecodingFailure.self) { try world.manifest }
        world.pool.spec.provider.nodePool?.notSold = ["p5.48xlarge"]
        #expect(try world.written != nil)
        world.pool.spec.zones = ["us-east-1a"]
        #expect(try world.status.message.contains("allows every zone"))
        (world.pool.spec.zones, world.pool.spec.labels) = ([], ["team": "ml"])
        #expect(try world.status.message.contains("allows nodes without the label team=ml"))
    }

    @Test("letting go puts the earlier limits back, and waits for no node")
    func lettingGo() throws {
        var world = World(gpus: 32)
        world.limits = ["cpu": "96"]
        world.run("g6.xlarge", capacity: ["nvidia.com/gpu": "1"])
        try world.apply()
        var record = ProviderObservation()
        (record.kind, record.name, record.isReference) = ("NodePool", "gpu", true)
        let provider = try #require(RecordedTarget(record, of: world.pool.key)).provider
        guard case .apply(let object) = provider.removal(of: world.pool, observed: world.observed) else {
            Issue.record("the limits are not written")
            return
        }
        #expect(object.manifest["spec"] == ["limits": ["cpu": "96"]])
        #expect(object.manifest[path: "metadata", "annotations"] == nil)
        world.annotations = [:]
        #expect(provider.removal(of: world.pool, observed: world.observed) == .done)
    }

    @Test("only a pool that names an existing object can list machines")
    func lists() {
        let listed = CapacityFixture.karpenter { $0.capacityTypes = [.spot, .onDemand] }
        #expect(listed.spec.unavailableParts.count == 1)
        #expect(CapacityFixture.clusterAPI { $0.sizeIn = .gpus }.spec.unavailableParts.count == 1)
        #expect(World(gpus: 1).pool.spec.unavailableParts.isEmpty)
    }
}
