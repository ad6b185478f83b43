import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore

/// The workloads of a large cluster: for each node, a Deployment with eight pods, and two pods that have no owner.
///
/// Every pod has a GPU, and a policy names both kinds, so that the limits have to count all of them.
extension SampleFleet {
    static let podsPerNode: Int = 10

    private static let deployment: ResourceKind = ResourceKind(
        group: "apps", version: "v1", kind: "Deployment", plural: "deployments")
    private static let replicaSet: ResourceKind = ResourceKind(
        group: "apps", version: "v1", kind: "ReplicaSet", plural: "replicasets")
    private static let account: ResourceKind = ResourceKind(
        group: "", version: "v1", kind: "ServiceAccount", plural: "serviceaccounts")

    func createWorkloads(in cluster: RealCluster) async throws {
        var policy = RealCluster.policy("workloads")
        policy.spec.match.kinds = [TargetKind(group: "apps", name: "Deployment"), TargetKind(group: "", name: "Pod")]
        _ = try await cluster.admin.create(GuardPolicy.kind, object: policy.json)
        try await Load.run("service accounts created", 0..<teams) { team in
            let metadata: JSONValue = ["name": "workloads", "namespace": .string(Self.namespace(team))]
            _ = try await cluster.admin.create(
                Self.account, object: ["apiVersion": "v1", "kind": "ServiceAccount", "metadata": metadata])
        }
        try await Load.run("nodes with their workloads", 0..<nodes) { node in
            _ = try await cluster.admin.create(Self.deployment, object: deployment(node))
            _ = try await cluster.admin.create(Self.replicaSet, object: replicaSet(node))
            for number in 0..<Self.podsPerNode {
                _ = try await cluster.admin.create(.pod, object: pod(number, onNode: node))
            }
        }
    }

    /// Adds one node after the other, each with the pods of another team, and removes both after `interval`.
    func replaceNodes(_ count: Int, every interval: Duration, in cluster: RealCluster) async throws {
        for number in nodes..<nodes + count {
            let name: String = "node-\(number)"
            let labels: JSONValue = ["node.kubernetes.io/instance-type": .string(Self.instanceType)]
            let node: JSONValue = [
                "apiVersion": "v1", "kind": "Node", "metadata": ["name": .string(name), "labels": labels],
                "status": ["capacity": ["nvidia.com/gpu": "8"]],
            ]
            _ = try await cluster.admin.create(.node, object: node)
            for place in 0..<8 {
                // No kubelet would complete a graceful deletion.
                let pod = pod(place, onNode: number).merging(patch: ["spec": ["terminationGracePeriodSeconds": 0]])
                _ = try await cluster.admin.create(.pod, object: pod)
            }
            try await Task.sleep(for: interval)
            for place in 0..<8 {
                try await cluster.admin.delete(
                    .pod, namespace: Self.namespace(number % teams), name: "pod-\(number)-\(place)")
            }
            try await cluster.admin.delete(.node, namespace: "", name: name)
        }
    }

    private func replicaSet(_ node: Int) -> JSONValue {
        let owner: JSONValue = [
            "apiVersion": "apps/v1", "kind": "Deployment", "name": .string("model-\(node)"),
            "uid": .string("deployment-\(node)"), "controller": true,
        ]
        return deployment(node).merging(patch: ["kind": "ReplicaSet", "metadata": ["ownerReferences": [owner]]])
    }

    /// Seven sizes, so that the workloads of a team are not all alike.
    private func podSpec(_ node: Int) -> JSONValue {
        let container: JSONValue = [
            "name": "model", "image": "registry.example.com/team/model:1",
            "env": .array((0..<10).map { ["name": .string("SETTING_\($0)"), "value": .string("value-of-\(node)")] }),
            "resources": ["limits": ["nvidia.com/gpu": 1, "cpu": (4 + node % 7).json, "memory": "64Gi"]],
        ]
        return [
            "serviceAccountName": "workloads", "containers": [container],
            "nodeSelector": ["node.kubernetes.io/instance-type": .string(Self.instanceType)],
        ]
    }

    private func deployment(_ node: Int) -> JSONValue {
        let labels: JSONValue = ["app": .string("model-\(node)")]
        return [
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": ["name": .string("model-\(node)"), "namespace": .string(Self.namespace(node % teams))],
            "spec": [
                "replicas": 8, "selector": ["matchLabels": labels],
                "template": ["metadata": ["labels": labels], "spec": podSpec(node)],
            ],
        ]
    }

    private func pod(_ number: Int, onNode node: Int) -> JSONValue {
        var metadata: JSONValue = [
            "name": .string("pod-\(node)-\(number)"), "namespace": .string(Self.namespace(node % teams)),
            "labels": ["app": .string("model-\(node)")],
        ]
        if number < 8 {
            metadata["labels"]?["pod-template-hash"] = .string("hash-\(node)")
            // No garbage collector runs, so the UID need not be that of the owner.
            metadata["ownerReferences"] = [
                [
                    "apiVersion": "apps/v1", "kind": "ReplicaSet", "name": .string("model-\(node)"),
                    "uid": .string("uid-\(node)"), "controller": true,
                ]
            ]
        }
        let spec = podSpec(node).merging(patch: ["nodeName": .string("node-\(node)")])
        return ["apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec]
    }
}
