import InterlockAPI
import JSON
import KubeCore
import YAML

@testable import InterlockReports
@testable import InterlockScan

/// Objects of a cluster, and their scan.
enum ScanFixture {
    static let now: Timestamp = Timestamp(seconds: 1_798_000_000)

    static func yaml(_ text: String) throws -> [JSONValue] {
        try YAMLParser.documents(in: text, source: "test").map(\.value)
    }

    /// Round prices, so that a test's sums can be followed.
    static func book() throws -> PriceBook {
        let text = """
            apiVersion: interlock.dev/v1alpha1
            kind: PriceBook
            metadata: {name: ours}
            spec:
              currency: EUR
              prices:
              - {instanceType: p5.48xlarge, hourly: "80"}
              - {instanceType: g6.xlarge, hourly: "1"}
              - {instanceType: g6.xlarge, capacityType: Spot, hourly: "0.25"}
              - {instanceType: g6.4xlarge, hourly: "2"}
              - {instanceType: g6.12xlarge, hourly: "6"}
              - {gpuClass: nvidia-a100-40gb, hourly: "7"}
              - {gpuClass: nvidia-t4, hourly: "0.5"}
              instanceTypes:
              - {name: p5.48xlarge, gpuClass: nvidia-h100-80gb, gpus: 8}
              - {name: g6.xlarge, gpuClass: nvidia-l4-24gb, gpus: 1}
            """
        return try PriceBook(json: try yaml(text)[0])
    }

    static func node(
        _ name: String, _ type: String?, labels: [String: String] = [:], capacity: [String: Int] = [:]
    ) -> JSONValue {
        var labels = labels.merging(["topology.kubernetes.io/region": "us-east-1"]) { own, _ in own }
        labels["node.kubernetes.io/instance-type"] = type
        return [
            "apiVersion": "v1", "kind": "Node", "metadata": ["name": .string(name), "labels": object(labels)],
            "spec": ["providerID": .string("kwok://\(name)")], "status": ["capacity": amounts(capacity)],
        ]
    }

    static func pod(_ name: String, in namespace: String, on node: String?, _ limits: [String: Int]) -> JSONValue {
        var spec: JSONObject = [
            "containers": [["name": "main", "image": "example", "resources": ["limits": amounts(limits)]]]
        ]
        spec["nodeName"] = node.map(JSONValue.string)
        return [
            "apiVersion": "v1", "kind": "Pod", "metadata": ["name": .string(name), "namespace": .string(namespace)],
            "spec": .object(spec),
        ]
    }

    static func nodePool(_ name: String, types: [String], limits: [String: Int] = [:]) -> JSONValue {
        let requirement: JSONValue = [
            "key": "node.kubernetes.io/instance-type", "operator": "In", "values": .array(types.map(JSONValue.string)),
        ]
        let template: JSONValue = [
            "nodeClassRef": ["group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"],
            "requirements": [requirement],
        ]
        return [
            "apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": ["name": .string(name)],
            "spec": ["limits": amounts(limits), "template": ["spec": template]],
        ]
    }

    private static func object(_ texts: [String: String]) -> JSONValue {
        .object(JSONObject(texts.sorted { $0.key < $1.key }.map { ($0.key, JSONValue.string($0.value)) }))
    }

    private static func amounts(_ amounts: [String: Int]) -> JSONValue { object(amounts.mapValues { String($0) }) }

    /// - Parameter change: what a server would have answered otherwise.
    static func scan(
        _ objects: [JSONValue], hasBook: Bool = true, at time: Timestamp = now,
        _ change: (inout Survey) -> Void = { _ in }
    ) throws -> ClusterScan {
        var survey = Survey()
        survey.server = "cluster.example"
        for object in objects {
            let packed = PackedJSON(object)
            switch object["kind"]?.stringValue {
            case "Node": survey.nodes?.append(NodeRecord(packed))
            case "NodeClaim": survey.nodeClaims.append(NodeRecord(packed))
            case "Pod": survey.pods?.add(pod: packed)
            case "ResourceSlice": survey.offered.add(slice: packed)
            case "ResourceClaim": survey.claimed?.add(claim: packed)
            case "Machine": survey.owners.add(machine: packed)
            case "GPUNodePool": survey.pools.append(object)
            case "Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding": survey.roles?.add(object)
            default: survey.makers.append(object)
            }
        }
        change(&survey)
        return ClusterScan(survey, books: hasBook ? [try book()] : nil, region: nil, at: time)
    }

    static func lines(of scan: ClusterScan, opinions: [PolicyOpinion]? = nil) -> [String] {
        let terminal = Terminal(isColoured: false, isInteractive: false) { _ in }
        return ScanReport(scan, opinions: opinions, terminal: terminal).lines
    }

    /// Two H100 nodes of a NodePool with a limit of 32 GPUs. Pods ask for 10 of their 16.
    static var training: [JSONValue] {
        let labels = ["karpenter.sh/nodepool": "training"]
        return [
            nodePool("training", types: ["p5.48xlarge"], limits: ["nvidia.com/gpu": 32]),
            node("a", "p5.48xlarge", labels: labels, capacity: ["nvidia.com/gpu": 8]),
            node("b", "p5.48xlarge", labels: labels, capacity: ["nvidia.com/gpu": 8]), node("cpu", "m5.large"),
            pod("big", in: "research", on: "a", ["nvidia.com/gpu": 8]),
            pod("small", in: "shop", on: "b", ["nvidia.com/gpu": 2]), pod("web", in: "web", on: "cpu", ["cpu": 1]),
        ]
    }
}

extension Amount {
    static func exactly(_ text: String) -> Amount { Amount(Money(parsing: text)) }

    static func atLeast(_ text: String) -> Amount { Amount(Money(parsing: text) ?? .zero, isWhole: false) }
}

extension ScannedGroup {
    var most: GroupLimit.Most? { if case .limited(let most) = limit { most } else { nil } }
}
