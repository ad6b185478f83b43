import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import Logging
import Providers
import Simulations

/// Gives each pool a Karpenter NodePool, its admitted number of nodes, and pods, so that `interlock scan` finds them.
struct SimulatedNodes: Sendable {
    private static let poolLabel: String = "karpenter.sh/nodepool"
    private static let gpu: String = "nvidia.com/gpu"

    let session: ClusterSession
    let prometheus: SimulatedPrometheus
    let logger: Logger

    /// Creates the nodes of the pools that exist.
    func start() async throws {
        for definition in try ProviderDefinitions.karpenter() { try await session.apply(definition) }
        for pool in try await session.all(GPUNodePool.self) { try await update(pool) }
    }

    /// Adds and removes nodes when pools change, until the task is cancelled.
    func run() async {
        await session.followAll(
            GPUNodePool.kind, logger: logger, deleted: { try await remove(try GPUNodePool(json: $0)) }
        ) { try await update(try GPUNodePool(json: $0)) }
    }

    private func update(_ pool: GPUNodePool) async throws {
        guard let spec = pool.status.admitted else { return }
        let name = pool.metadata.name
        let nodes = (0..<spec.desiredReplicas).map { "\(name)-\($0 + 1)" }
        // Pods fill one node after the other, up to the utilization that the company's metrics report.
        let utilization = prometheus.setting(for: "pool=\"\(name)\"") ?? 1
        let busy = Int((Double(nodes.count * spec.gpusPerNode) * min(1, max(0, utilization))).rounded(.up))
        let pods: [JSONValue] = nodes.enumerated().compactMap { index, node in
            let gpus = min(spec.gpusPerNode, busy - index * spec.gpusPerNode)
            return gpus > 0 ? Self.pod(on: node, gpus: gpus, of: pool) : nil
        }
        try await set([Self.nodePool(name, spec)], .nodePool, of: pool)
        try await set(nodes.map { Self.node($0, in: pool.key, spec) }, .node, of: pool)
        try await set(pods, .pod, of: pool)
    }

    private func remove(_ pool: GPUNodePool) async throws {
        for kind in [ResourceKind.pod, .node, .nodePool] { try await set([], kind, of: pool) }
    }

    /// Creates the objects that are missing, and deletes the pool's other objects of this kind.
    private func set(_ objects: [JSONValue], _ kind: ResourceKind, of pool: GPUNodePool) async throws {
        func name(_ object: JSONValue) -> String { object[path: "metadata", "name"]?.stringValue ?? "" }
        let (client, namespace) = (session.client, kind.isNamespaced ? pool.metadata.namespace : "")
        let options = ListOptions(labelSelector: "\(Self.label(of: kind))=\(pool.metadata.name)")
        let existing = Set(try await client.listAll(kind, namespace: namespace, options: options).objects.map(name))
        for object in objects where !existing.contains(name(object)) {
            try await session.createWithStatus(object, kind, in: namespace)
        }
        for surplus in existing.subtracting(objects.map(name)) {
            _ = try await client.delete(kind, namespace: namespace, name: surplus, gracePeriodSeconds: 0)
        }
    }

    private static func label(of kind: ResourceKind) -> String { kind == .node ? poolLabel : "app" }

    private static func nodePool(_ name: String, _ spec: GPUNodePoolSpec) -> JSONValue {
        func requirement(_ key: String, _ values: [String]) -> JSONValue {
            ["key": .string(key), "operator": "In", "values": .array(values.map(JSONValue.string))]
        }
        let template: JSONValue = [
            "nodeClassRef": ["group": "karpenter.k8s.aws", "kind": "EC2NodeClass", "name": "gpu"],
            "requirements": [
                requirement("node.kubernetes.io/instance-type", spec.allInstanceTypes),
                requirement("karpenter.sh/capacity-type", ["on-demand"]),
            ],
        ]
        let limit = spec.gpus(atSize: spec.ceiling ?? spec.desiredReplicas)
        return [
            "apiVersion": .string(ResourceKind.nodePool.apiVersion), "kind": "NodePool",
            "metadata": ["name": .string(name), "labels": ["app": .string(name)]],
            "spec": ["template": ["spec": template], "limits": .object([gpu: .string("\(limit)")])],
        ]
    }

    private static func node(_ name: String, in pool: ObjectKey, _ spec: GPUNodePoolSpec) -> JSONValue {
        let labels: JSONObject = [
            // Without these two, the pods would be charged in addition to their pool.
            PoolKey.name: .string(pool.name), PoolKey.namespace: .string(pool.namespace),
            poolLabel: .string(pool.name), "karpenter.sh/capacity-type": "on-demand",
            "node.kubernetes.io/instance-type": .string(spec.allInstanceTypes.first ?? ""),
            "topology.kubernetes.io/region": .string(spec.region),
        ]
        let capacity: JSONValue = .object([gpu: .string("\(spec.gpusPerNode)")])
        return [
            "apiVersion": "v1", "kind": "Node", "metadata": ["name": .string(name), "labels": .object(labels)],
            "spec": ["providerID": .string("simulated:///\(name)")],
            "status": ["capacity": capacity, "conditions": [["type": "Ready", "status": "True"]]],
        ]
    }

    /// The name has the number of GPUs, because the requests of a pod cannot change.
    private static func pod(on node: String, gpus: Int, of pool: GPUNodePool) -> JSONValue {
        let container: JSONValue = [
            "name": "main", "image": "registry.example.com/worker",
            "resources": ["limits": .object([gpu: .string("\(gpus)")])],
        ]
        let metadata: JSONValue = ["name": .string("\(node)-x\(gpus)"), "labels": ["app": .string(pool.metadata.name)]]
        return [
            "apiVersion": "v1", "kind": "Pod", "metadata": metadata,
            "spec": ["nodeName": .string(node), "containers": [container]], "status": ["phase": "Running"],
        ]
    }
}
