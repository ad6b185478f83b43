import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Providers
import Testing

@testable import Controllers

@Suite("Providers that are removed from the cluster and installed again")
struct ProviderGoneTests {
    @Test(
        "without the kinds of Karpenter, a pool reports that and its nodes still count; when they return, it continues")
    func karpenter() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            try await scenario.cluster.apply(scenario.karpenterPool(2))
            _ = try await scenario.cluster.expectObject(.nodePool, scenario.nodePool.key, to: "be made") { $0 != nil }
            for name in ["gpu-1", "gpu-2"] { try await scenario.addNode(name) }
            _ = try await scenario.expect("have two nodes") { $0.status.nodes == 2 && $0.status.readyReplicas == 2 }
            for _ in 0..<2 {
                try await scenario.uninstall(ProviderDefinitions.karpenter())
                let gone = try await scenario.cluster.expectReason(
                    "ProviderMissing", of: GPUNodePool.self, scenario.pool)
                #expect(gone.status.nodes == 2)
                #expect(gone.status.admitted?.desiredReplicas == 2)
                #expect(gone.status.provider?.name == scenario.nodePool.key.name, "it is not forgotten what was given")
                try await scenario.cluster.install(ProviderDefinitions.karpenter())
                // No Karpenter runs here, so the pool gets no further.
                let back = try await scenario.expect("have its NodePool again") {
                    $0.status.message?.hasPrefix("Karpenter has not accepted") == true && $0.status.readyReplicas == 2
                }
                // Somebody took the NodePool away with its kind.
                #expect(
                    back.status.conditions[ConditionType.drift]?.message.contains(
                        "was deleted without admission by Interlock")
                        == true)
                #expect(
                    try await scenario.cluster.access.get(scenario.nodePool)?[path: "spec", "replicas"] == 2)
            }
        }
    }

    @Test("objects are not considered as deleted if the cluster stops serving the version that Interlock reads")
    func otherVersion() async throws {
        try await CapacityScenario.run(.clusterAPI) { scenario in
            try await SimulatedClusterAPI(scenario.cluster).serving {
                try await scenario.applyDeployment()
                try await scenario.cluster.apply(scenario.clusterAPIPool(2))
                try await scenario.expectReady(2)
                try await scenario.serve(.machineDeployment, false)
                try await scenario.cluster.expectReason("ProviderMissing", of: GPUNodePool.self, scenario.pool)
                try await scenario.deletePool()
                let waiting = try await scenario.expect("say why it stays") {
                    $0.status.conditions[ConditionType.draining]?.status == .yes
                        && $0.status.conditions[ConditionType.ready]?.reason == "ProviderMissing"
                }
                #expect(waiting.status.message?.contains("serves machinedeployments.cluster.x-k8s.io only as") == true)
                #expect(waiting.metadata.finalizers.contains(InterlockKey.capacityFinalizer))
                try await scenario.serve(.machineDeployment, true)
                try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
                #expect(try await scenario.cluster.access.get(scenario.deployment)?[path: "spec", "replicas"] == 0)
            }
        }
    }

    @Test("without the kinds of Cluster API, the running machines are unknown, and not zero")
    func clusterAPI() async throws {
        try await CapacityScenario.run(.clusterAPI) { scenario in
            let clock = LeapingClock(factor: 20)
            let cluster = ClusterCache(sources: scenario.cluster.sources, staleAfter: .seconds(100_000))
            let watch = ProviderCache(
                sources: scenario.cluster.sources, staleAfter: .seconds(100_000), clock: clock,
                logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
            let nodes = NodeTracker(cluster: cluster, watch: watch, now: { clock.time })
            let following = Task {
                await withTaskGroup(of: Void.self) { group in
                    group.addTask { await cluster.run() }
                    group.addTask { await watch.run() }
                }
            }
            defer { following.cancel() }
            try await scenario.applyDeployment()
            try await scenario.cluster.apply(scenario.clusterAPIPool(1))
            _ = try await scenario.expect("be given") { $0.status.provider?.replicas == 1 }
            let (changes, change) = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))
            watch.onChange { change.yield() }
            try await scenario.uninstall(ProviderDefinitions.clusterAPI())
            _ = try await scenario.cluster.expectReason("ProviderMissing", of: GPUNodePool.self, scenario.pool)
            var message = ""
            for await _ in changes {
                guard case .unknown(let found) = nodes.usage(of: scenario.pool) else { continue }
                message = found
                if message.contains("no longer has") { break }
            }
            #expect(message.contains("so the nodes of MachineDeployment checkout-prod/workers are unknown"))
            try await scenario.cluster.install(ProviderDefinitions.clusterAPI())
            for await _ in changes {
                if case .known = nodes.usage(of: scenario.pool) { break }
            }
            _ = try await scenario.cluster.expectReason(
                "ProviderObjectMissing", of: GPUNodePool.self, scenario.pool)
        }
    }
}

extension CapacityScenario {
    /// A node of the pool, as Karpenter labels it.
    fileprivate func addNode(_ name: String) async throws {
        let address = ResourceReference(kind: .node, key: ObjectKey(name: name))
        _ = try await cluster.access.apply(
            address,
            [
                "apiVersion": "v1", "kind": "Node",
                "metadata": [
                    "name": .string(name), "labels": [KarpenterKey.nodePool: .string(nodePool.key.name)],
                ],
            ], as: "kubelet", mode: ApplyMode(isForced: true))
        _ = try await cluster.access.merge(
            address, ["status": ["conditions": [["type": "Ready", "status": "True"]]]], into: .status)
    }

    /// Has the API server answer for a kind, or not, as when a provider's next release stops serving a version.
    fileprivate func serve(_ kind: ResourceKind, _ isServed: Bool) async throws {
        let address = ResourceReference(kind: .customResourceDefinition, key: ObjectKey(name: kind.qualifiedPlural))
        let versions = try await cluster.access.get(address)?[path: "spec", "versions"]?.arrayValue ?? []
        let changed = versions.map { version -> JSONValue in
            var version = version.objectValue ?? [:]
            version["served"] = .bool(isServed)
            return .object(version)
        }
        _ = try await cluster.access.merge(address, ["spec": ["versions": .array(changed)]], into: .object)
    }

    fileprivate func uninstall(_ definitions: [JSONValue]) async throws {
        for definition in definitions {
            let name = definition[path: "metadata", "name"]?.stringValue ?? ""
            let address = ResourceReference(kind: .customResourceDefinition, key: ObjectKey(name: name))
            let uid = try await cluster.access.get(address)?[path: "metadata", "uid"]?.stringValue ?? ""
            try await cluster.access.delete(address, uid: uid, resourceVersion: nil)
            try await expectGone(address)
        }
    }
}
