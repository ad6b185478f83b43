import InterlockClient
import JSON
import KubeClient
import KubeCore
import Logging

/// Reports Deployments as ready and Jobs as complete. Nothing runs on a DevCluster, so tasks would wait for ever.
struct SimulatedWorkloads: Sendable {
    private static let deployment = ResourceKind(
        group: "apps", version: "v1", kind: "Deployment", plural: "deployments")

    let session: ClusterSession
    let time: PastTime
    let logger: Logger

    func run() async {
        await withDiscardingTaskGroup { group in
            group.addTask { await session.followAll(Self.deployment, logger: logger) { try await roll($0) } }
            group.addTask { await session.followAll(.job, logger: logger) { try await complete($0) } }
        }
    }

    private func roll(_ deployment: JSONValue) async throws {
        guard let generation = deployment[path: "metadata", "generation"],
            deployment[path: "status", "observedGeneration"] != generation
        else { return }
        let pods = deployment[path: "spec", "replicas"] ?? 1
        try await report(
            [
                "observedGeneration": generation, "replicas": pods, "updatedReplicas": pods, "readyReplicas": pods,
                "availableReplicas": pods,
            ], of: deployment, Self.deployment)
    }

    private func complete(_ job: JSONValue) async throws {
        guard job[path: "status", "completionTime"] == nil else { return }
        let now = time.now.json
        try await report(
            [
                "startTime": now, "completionTime": now, "succeeded": 1,
                "conditions": [["type": "Complete", "status": "True", "lastTransitionTime": now]],
            ], of: job, .job)
    }

    private func report(_ status: JSONValue, of object: JSONValue, _ kind: ResourceKind) async throws {
        let key = try ObjectMeta(json: object["metadata"] ?? .null).key
        _ = try await session.client.mergePatch(
            kind, namespace: key.namespace, name: key.name, patch: ["status": status], subresource: "status")
    }
}
