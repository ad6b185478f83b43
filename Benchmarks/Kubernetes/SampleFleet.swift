import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers

/// A large cluster: teams with Karpenter pools, their machines, and policies with budgets.
///
/// Each team has a namespace, and a policy with a monthly budget. A tenth of the policies match all teams: one of
/// these has an hourly budget, and one a monthly budget. The tasks of the first team wait for approval.
struct SampleFleet: Sendable {
    static let instanceType = "p5.48xlarge"

    let nodes: Int
    let pools: Int
    let policies: Int

    var teams: Int { max(2, policies - max(3, policies / 10)) }

    static func namespace(_ team: Int) -> String { "team-\(team)" }

    func pools(ofTeam team: Int) -> [String] { stride(from: team, to: pools, by: teams).map { "pool-\($0)" } }

    /// Everything but the machines and most policies.
    func createPools(in cluster: RealCluster) async throws {
        var definitions = try ProviderDefinitions.karpenter()
        // Without the subresource, one request creates a NodeClaim with its status.
        if var version = definitions[1][path: "spec", "versions"]?.arrayValue?.first {
            version["subresources"] = nil
            definitions[1]["spec"]?["versions"] = [version]
        }
        try await TestCluster(admin: .init(cluster.admin)).install(definitions)
        try await cluster.createRules()
        try await Load.run("namespaces created", 0..<teams) { try await cluster.createNamespace(Self.namespace($0)) }
        for team in 0..<2 { try await cluster.createAgent(of: Asker(namespace: Self.namespace(team))) }
        try await Load.run("pools created", 0..<pools) { try await cluster.create(pool($0)) }
    }

    private func pool(_ index: Int) throws -> GPUNodePool {
        let size = nodes / pools + (index < nodes % pools ? 1 : 0)
        var json = GPUNodePool.make("pool-\(index)", in: Self.namespace(index % teams), floor: size).json
        json["spec"]?["instanceType"] = .string(Self.instanceType)
        json["spec"]?["provider"] = [
            "karpenter": ["nodeClassRef": ["group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"]]
        ]
        return try GPUNodePool(json: json)
    }

    /// Fills up to `policies`.
    func createPolicies(in cluster: RealCluster) async throws {
        var asking = RealCluster.askingPolicy
        asking.spec.match.namespaces = [Self.namespace(0)]
        _ = try await cluster.admin.create(GuardPolicy.kind, object: asking.json)
        try await Load.run("policies created", 0..<max(0, policies - 2)) { index in
            var policy = RealCluster.policy("guard-\(index)")
            if index < teams {
                policy.spec.match.namespaceSelector = LabelSelector(matchLabels: ["team": Self.namespace(index)])
            }
            policy.spec.budget?.maxMonthly = Money(2_000_000_000)
            if index > teams { policy.spec.budget = nil }
            _ = try await cluster.admin.create(GuardPolicy.kind, object: policy.json)
        }
    }

    /// Does what Karpenter and the kubelets would: accepts each NodePool, and fills it up to its limit.
    func createMachines(in cluster: RealCluster) async throws {
        let nodePools = try await cluster.admin.listAll(.nodePool).items
        try await Load.run("NodePools with machines", nodePools.indices) { index in
            let nodePool = nodePools[index].value
            let name = nodePool[path: "metadata", "name"]?.stringValue ?? ""
            let accepted = Self.conditions(["ValidationSucceeded", "NodeClassReady", "Ready"], of: nodePool)
            _ = try await cluster.admin.mergePatch(
                .nodePool, name: name, patch: ["status": ["conditions": accepted]], subresource: "status")
            let size = nodePool[path: "spec", "limits", "nodes"]?.stringValue.flatMap { Int($0) } ?? 0
            for number in 0..<size {
                let (claim, node) = Self.machine("\(name)-\(number)", of: nodePool)
                _ = try await cluster.admin.create(.nodeClaim, object: claim)
                _ = try await cluster.admin.create(.node, object: node)
            }
        }
    }

    /// The Node has as many labels and images as a real one: 9 KB.
    private static func machine(_ name: String, of nodePool: JSONValue) -> (claim: JSONValue, node: JSONValue) {
        let template = nodePool[path: "spec", "template"] ?? [:]
        var labels = template[path: "metadata", "labels"]?.objectValue ?? [:]
        for requirement in template[path: "spec", "requirements"]?.arrayValue ?? [] {
            labels[requirement["key"]?.stringValue ?? ""] = requirement["values"]?.arrayValue?.first
        }
        labels[KarpenterKey.nodePool] = nodePool[path: "metadata", "name"]
        let identifier = JSONValue.string("aws:///\(name)")
        let capacity: JSONValue = ["cpu": "192", "memory": "2Ti", "pods": "110", "nvidia.com/gpu": "8"]
        let claim: JSONValue = [
            "apiVersion": "karpenter.sh/v1", "kind": "NodeClaim",
            "metadata": ["name": .string(name), "labels": .object(labels)], "spec": template["spec"] ?? [:],
            "status": [
                "providerID": identifier, "nodeName": .string(name), "capacity": capacity,
                "conditions": conditions(["Launched", "Ready"]),
            ],
        ]
        for feature in 0..<60 { labels["feature.node.kubernetes.io/cpu-cpuid.F\(feature)"] = "true" }
        let node: JSONValue = [
            "apiVersion": "v1", "kind": "Node", "metadata": ["name": .string(name), "labels": .object(labels)],
            "spec": ["providerID": identifier],
            "status": ["capacity": capacity, "conditions": conditions(["Ready"]), "images": images],
        ]
        return (claim, node)
    }

    private static let images: JSONValue = .array(
        (0..<40).map { number in
            let name = "registry.example.com/team/image-\(number)@sha256:" + String(repeating: "3f2a9c01", count: 8)
            return ["names": [.string(name)], "sizeBytes": 734_003_200]
        })

    private static func conditions(_ types: [String], of object: JSONValue = [:]) -> JSONValue {
        .array(
            types.map { type in
                var condition: JSONObject = [
                    "type": .string(type), "status": "True", "reason": .string(type),
                    "lastTransitionTime": "2026-01-01T00:00:00Z",
                ]
                condition["observedGeneration"] = object[path: "metadata", "generation"]
                return .object(condition)
            })
    }
}
