import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

@Suite("Handing a MachineDeployment over")
struct HandoverTests {
    private static let bounds: JSONObject = [ClusterAPIKey.minimumSize: "0", ClusterAPIKey.maximumSize: "6"]

    /// Writes fields as `kubectl apply` does: by a patch, with a copy of the manifest.
    private static func applyOnTheClient(_ fields: JSONValue, _ scenario: CapacityScenario) async throws {
        let patch = fields.setting(.string(fields.text()), at: ["metadata", "annotations", LastApplied.annotation])
        _ = try await scenario.cluster.access.merge(scenario.deployment, patch, into: .object)
    }

    private static func copy(_ scenario: CapacityScenario) async throws -> JSONValue {
        let object = try await scenario.cluster.access.get(scenario.deployment)
        return try JSONValue(
            parsing: object?[path: "metadata", "annotations", LastApplied.annotation]?.stringValue ?? "")
    }

    @Test("kubectl forgets that it wrote replicas, so a manifest without them deletes nothing, and the pool can grow")
    func replicas() async throws {
        try await CapacityScenario.run(.clusterAPI) { scenario in
            try await SimulatedClusterAPI(scenario.cluster).serving {
                try await scenario.applyDeployment()
                try await Self.applyOnTheClient(["spec": ["replicas": 4, "clusterName": "gpu"]], scenario)
                try await scenario.cluster.apply(scenario.clusterAPIPool(4))
                try await scenario.expectReady(4)
                #expect(try await Self.copy(scenario) == ["spec": ["clusterName": "gpu"]])
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 5]])
                try await scenario.expectReady(5)
            }
        }
    }

    @Test(
        "while a manifest on the server still has replicas, a smaller size is written, and a larger one is a conflict",
        arguments: [2, 4])
    func sharedWithManifest(size: Int) async throws {
        try await CapacityScenario.run(.clusterAPI) { scenario in
            try await SimulatedClusterAPI(scenario.cluster).serving {
                try await scenario.applyDeployment()
                let key = scenario.deployment.key
                let manifest: JSONValue = [
                    "apiVersion": .string(ResourceKind.machineDeployment.apiVersion), "kind": "MachineDeployment",
                    "metadata": ["name": .string(key.name), "namespace": .string(key.namespace)],
                    "spec": ["replicas": 3],
                ]
                _ = try await scenario.cluster.access.apply(
                    scenario.deployment, manifest, as: "kustomize-controller", mode: ApplyMode(isForced: true))
                try await scenario.cluster.apply(scenario.clusterAPIPool(3))
                try await scenario.expectReady(3)
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": size.json]])
                if size < 3 {
                    try await scenario.expectReady(size)
                } else {
                    try await scenario.cluster.expectReason("Conflict", of: GPUNodePool.self, scenario.pool)
                }
                #expect(
                    try await scenario.cluster.access.get(scenario.deployment)?[path: "spec", "replicas"]
                        == min(size, 3).json)
            }
        }
    }

    @Test("bounds of the autoscaler that somebody removes come back, unless the autoscaler is turned off")
    func removedBounds() async throws {
        try await CapacityScenario.run(.clusterAPI) { scenario in
            try await scenario.applyDeployment()
            try await Self.applyOnTheClient(["metadata": ["annotations": .object(Self.bounds)]], scenario)
            try await scenario.cluster.apply(scenario.clusterAPIPool(6))
            _ = try await scenario.expect("set the bounds") { $0.status.provider?.isAutoscaled == true }
            #expect(try await Self.copy(scenario) == ["metadata": ["annotations": [:]]])
            var removal = Self.bounds.mapValues { _ in JSONValue.null }
            let access = scenario.cluster.access
            _ = try await access.merge(
                scenario.deployment, ["metadata": ["annotations": .object(removal)]], into: .object)
            _ = try await scenario.expect("report it") { $0.status.conditions[ConditionType.drift] != nil }
            let restored = try await access.get(scenario.deployment)
            #expect(restored?[path: "metadata", "annotations", ClusterAPIKey.maximumSize] == "6")
            #expect(restored?[path: "spec", "replicas"] != 6)
            removal[ClusterAPIKey.autoscaler] = "off"
            _ = try await access.merge(
                scenario.deployment, ["metadata": ["annotations": .object(removal)]], into: .object)
            _ = try await scenario.cluster.expectObject(.machineDeployment, scenario.deployment.key, to: "get the size")
            {
                $0?[path: "spec", "replicas"] == 6
            }
        }
    }
}
