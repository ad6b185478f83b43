import InterlockClient
import JSON
import KubeClient
import KubeCore
import Logging

/// Reports Deployments as ready and Jobs as complete. Nothing runs on a DevCluster, so tasks would wait for ever.
///
/// Two cases get a pod: a Deployment whose image cannot be pulled, and a Job that selects one node.
struct SimulatedWorkloads: Sendable {
    private static let deployment = ResourceKind(
        group: "apps", version: "v1", kind: "Deployment", plural: "deployments")

    let session: ClusterSession
    let time: PastTime
    let logger: Logger

    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await session.followAll(Self.deployment, logger: logger) { try await roll($0) } }
            group.addTask { await session.followAll(.job, logger: logger) { try await run($0) } }
        }
    }

    private func roll(_ deployment: JSONValue) async throws {
        guard let generation = deployment[path: "metadata", "generation"],
            deployment[path: "status", "observedGeneration"] != generation
        else { return }
        let pods: Int64 = deployment[path: "spec", "replicas"]?.integerValue ?? 1
        let image: String? = PodView.template(in: deployment["spec"]).spec["containers"]?[0]?["image"]?.stringValue
        let isStuck: Bool = image?.hasSuffix("-unpublished") == true
        let container: JSONValue = [
            "name": "main", "image": .string(image ?? ""), "imageID": "", "ready": false, "restartCount": 0,
            "state": ["waiting": ["reason": "ImagePullBackOff"]],
        ]
        try await setPod(
            of: deployment, Self.deployment,
            to: isStuck ? ["status": ["phase": "Pending", "containerStatuses": [container]]] : nil)
        try await session.report(
            [
                "observedGeneration": generation, "replicas": .integer(isStuck ? pods + 1 : pods),
                "updatedReplicas": .integer(isStuck ? 1 : pods), "readyReplicas": .integer(pods),
                "availableReplicas": .integer(pods),
            ], of: deployment, Self.deployment)
    }

    private func run(_ job: JSONValue) async throws {
        guard let node = PodView.template(in: job["spec"]).spec[path: "nodeSelector", "kubernetes.io/hostname"] else {
            return try await complete(job)
        }
        let running: JSONValue = [
            "spec": ["nodeName": node], "status": ["phase": "Running", "startTime": time.now.withoutFraction.json],
        ]
        try await setPod(of: job, .job, to: job[path: "spec", "suspend"] == true ? nil : running)
    }

    private func complete(_ job: JSONValue) async throws {
        guard job[path: "status", "completionTime"] == nil else { return }
        let now = time.now.json
        try await session.report(
            [
                "startTime": now, "completionTime": now, "succeeded": 1,
                "conditions": [["type": "Complete", "status": "True", "lastTransitionTime": now]],
            ], of: job, .job)
    }

    /// - Parameter fields: what the pod has besides its template; nil deletes it.
    private func setPod(of workload: JSONValue, _ kind: ResourceKind, to fields: JSONValue?) async throws {
        let metadata = try ObjectMeta(json: workload["metadata"] ?? .null)
        let (namespace, name) = (metadata.namespace, "\(metadata.name)-0")
        let exists: Bool = try await session.find(.pod, namespace: namespace, name: name) != nil
        guard let fields else {
            if exists { try await session.client.delete(.pod, namespace: namespace, name: name, gracePeriodSeconds: 0) }
            return
        }
        guard !exists else { return }
        let owner = OwnerReference(apiVersion: kind.apiVersion, kind: kind.kind, name: metadata.name, uid: metadata.uid)
        let identity: JSONValue = [
            "apiVersion": "v1", "kind": "Pod", "metadata": ["name": .string(name), "ownerReferences": [owner.json]],
        ]
        let pod: JSONValue = PodView.template(in: workload["spec"]).object.merging(patch: identity).merging(
            patch: fields)
        try await session.createWithStatus(pod, .pod, in: namespace)
    }
}
