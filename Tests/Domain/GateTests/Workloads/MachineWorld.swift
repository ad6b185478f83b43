import Gate
import InterlockAPI
import JSON
import KubeCore
import YAML

/// Nodes, NodePools and pools, with round prices. One GPU costs 1 on g6, 2 on g6e, 4 on p4d, 10 on p5 and 20 on p6.
struct MachineWorld {
    var nodes: [JSONValue] = []
    var nodePools: [JSONValue] = []
    var commitments: Commitments = Commitments()

    static let prices: PriceTable = {
        let types: [(name: String, gpuClass: String, gpus: Int, hourly: Int64)] = [
            ("g6.xlarge", "nvidia-l4-24gb", 1, 1), ("g6e.xlarge", "nvidia-l40s-48gb", 1, 2),
            ("p4d.24xlarge", "nvidia-a100-40gb", 8, 32), ("p5.48xlarge", "nvidia-h100-80gb", 8, 80),
            ("p6-b200.48xlarge", "nvidia-b200", 8, 160),
        ]
        var prices: [Price] = types.map {
            Fixture.price(instanceType: $0.name, region: "eu-west-1", capacityType: .onDemand, $0.hourly)
        }
        prices.append(Fixture.price(instanceType: "p5.48xlarge", region: "eu-west-1", capacityType: .spot, 24))
        prices.append(Fixture.price(instanceType: "p5.48xlarge", region: "us-east-1", capacityType: .onDemand, 56))
        var book = Fixture.book("prices", prices)
        book.spec.instanceTypes = types.map { type in
            var facts = InstanceTypeFacts()
            facts.name = type.name
            facts.gpuClass = type.gpuClass
            facts.gpus = type.gpus
            return facts
        }
        return PriceTable(books: [book], at: Fixture.now)
    }()

    static func yaml(_ text: String) throws -> JSONValue {
        try YAMLParser.documents(in: Array(text.utf8), source: "test").first?.value ?? .null
    }

    static func node(
        _ type: String, _ labels: [String: String] = [:], name: String = "node", capacity: JSONValue = [:],
        taints: JSONValue = []
    ) -> JSONValue {
        var all: [String: String] = [
            "node.kubernetes.io/instance-type": type, "topology.kubernetes.io/region": "eu-west-1",
            "kubernetes.io/hostname": name,
        ]
        all.merge(labels) { $1 }
        return [
            "metadata": ["name": .string(name), "labels": all.json],
            "spec": ["providerID": .string("aws:///eu-west-1a/\(name)"), "taints": taints],
            "status": ["capacity": capacity],
        ]
    }

    /// Its nodes have the label `fleet` with its name.
    static func nodePool(_ name: String, _ types: [String], requiring more: [JSONValue] = [], taints: JSONValue = [])
        -> JSONValue
    {
        let listed: JSONValue = ["key": "node.kubernetes.io/instance-type", "operator": "In", "values": types.json]
        let spec: JSONValue = [
            "nodeClassRef": ["group": "karpenter.k8s.aws"], "requirements": .array([listed] + more), "taints": taints,
        ]
        let template: JSONValue = ["metadata": ["labels": ["fleet": .string(name)]], "spec": spec]
        return ["metadata": ["name": .string(name)], "spec": ["template": template]]
    }

    /// Adds a pool whose nodes have one GPU each.
    mutating func govern(
        _ name: String, gpus: Int, type: String = "g6e.xlarge", _ provider: (inout PoolProvider) -> Void
    ) {
        let spec = Fixture.pool { spec in
            spec.instanceType = type
            spec.gpuClass = type == "g6.xlarge" ? "nvidia-l4-24gb" : "nvidia-l40s-48gb"
            spec.gpusPerNode = 1
            spec.replicas = gpus
            spec.provider = PoolProvider()
            provider(&spec.provider)
        }
        commitments[Self.key(name)] = Fixture.committed(name, spec)
    }

    mutating func govern(nodePool name: String, gpus: Int) {
        govern(name, gpus: gpus) { $0.nodePool = NodePoolReference(name: name) }
    }

    static func key(_ name: String) -> ObjectKey { ObjectKey(namespace: "shop", name: name) }

    func assess(_ changes: TargetChange...) -> Assessment {
        var commitments = commitments
        commitments.machines = ClusterMachines(nodes: nodes.map { ClusterNode(PackedJSON($0)) }, nodePools: nodePools)
        let policy = Fixture.policy { $0.match.kinds = [WorkloadWorld.deployment, .job, .gpuNodePool] }
        let context = GateContext(
            policies: PolicySet([policy]), prices: Self.prices, commitments: commitments, now: Fixture.now)
        return Gate.assess(WorkloadWorld.request(changes), in: context)
    }

    /// - Parameter pod: fields of the PodSpec, in YAML.
    func scale(_ pod: String, from: Int = 0, to: Int = 1, gpus: Int = 1) throws -> Assessment {
        let fields: JSONObject = try Self.yaml(pod).objectValue ?? [:]
        return assess(WorkloadWorld.scale(from: from, to: to, limits: ["nvidia.com/gpu": gpus.json], pod: fields))
    }
}
