import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Testing

extension ContractSuite {
    @Suite("Cluster API")
    struct ClusterAPI {
        @Test("Interlock writes only the size", arguments: MachineKind.allCases)
        func size(kind: MachineKind) async throws {
            try await ProviderFixture.clusterAPI { fixture, _ in
                try await fixture.addMachines(kind)
                try await fixture.addClusterAPIPool(kind)
                try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                try await fixture.scale(to: 3)
                let pool = try await fixture.cluster.expect(GPUNodePool.self, fixture.pool, to: "have three nodes") {
                    $0.status.readyReplicas == 3
                }
                #expect(pool.status.provider?.kind == kind.rawValue)
                let address = fixture.machines(kind)
                let found = try await fixture.client.get(
                    address.kind, namespace: address.key.namespace, name: address.key.name)
                #expect(found[path: "spec", "replicas"] == 3)
                let owners = FieldOwners(of: found)
                #expect(owners.owners(of: ["spec", "replicas"]) == [ProviderFieldManager.name])
                #expect(owners.owners(of: ["spec", "template"]) == ["kubectl"])
                #expect(owners.owners(of: ["spec", "clusterName"]) == ["kubectl"])
                let refusal = try await denial {
                    try await fixture.sandbox.server.controller.mergePatch(
                        address.kind, namespace: address.key.namespace, name: address.key.name,
                        patch: ["spec": ["template": ["spec": ["bootstrap": ["dataSecretName": "other"]]]]])
                }
                #expect(refusal.message.hasSuffix("and not spec.template"))
            }
        }

        @Test("the status shows missing and late machines", arguments: MachineKind.allCases)
        func late(kind: MachineKind) async throws {
            let message = "no p5.48xlarge in eu-west-1a"
            try await ProviderFixture.clusterAPI(supply: .only(0, message: message)) { fixture, clusterAPI in
                try await fixture.addMachines(kind)
                try await fixture.addClusterAPIPool(kind)
                let none = try await fixture.cluster.expectReason(
                    "InsufficientCapacity", of: GPUNodePool.self, fixture.pool)
                #expect(none.status.provider?.message?.contains(message) == true)
                #expect(none.status.provider?.waitingSince != nil)
                #expect(none.status.nodes == 0)
                clusterAPI.set(.only(1, message: message))
                try await fixture.cluster.expect(GPUNodePool.self, fixture.pool, to: "have one node of two") {
                    $0.status.readyReplicas == 1 && $0.status.nodes == 1 && $0.status.provider?.joined == 1
                }
                clusterAPI.set(.plenty)
                let ready = try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                #expect(ready.status.readyReplicas == 2)
                #expect(ready.status.provider?.waitingSince == nil)
            }
        }

        @Test(
            "a machine that never becomes a node has a cost, and counts as missing",
            arguments: MachineKind.allCases)
        func unjoined(kind: MachineKind) async throws {
            try await ProviderFixture.clusterAPI(supply: .unjoined) { fixture, _ in
                try await fixture.addMachines(kind)
                try await fixture.addClusterAPIPool(kind)
                let pool = try await fixture.cluster.expect(GPUNodePool.self, fixture.pool, to: "have two machines") {
                    $0.status.nodes == 2
                }
                #expect(pool.status.readyReplicas == 0)
                #expect(pool.status.provider?.waitingSince != nil)
            }
        }

        @Test("a size of another manager is a conflict with the manager's name, and does not change")
        func conflict() async throws {
            try await ProviderFixture.clusterAPI { fixture, _ in
                try await fixture.addMachines(spec: ["replicas": 1], as: "argocd-controller")
                try await fixture.addClusterAPIPool()
                let pool = try await fixture.cluster.expect(GPUNodePool.self, fixture.pool, to: "have a conflict") {
                    $0.status.conditions[ConditionType.conflict]?.status == .yes
                }
                let message = pool.status.conditions[ConditionType.conflict]?.message ?? ""
                #expect(message.contains("argocd-controller"))
                #expect(message.contains("spec.replicas"))
                let found = try await fixture.client.get(
                    .machineDeployment, namespace: fixture.sandbox.namespace, name: "workers")
                #expect(found[path: "spec", "replicas"] == 1)
            }
        }

        @Test("a paused object is written only after the pause")
        func paused() async throws {
            try await ProviderFixture.clusterAPI { fixture, _ in
                try await fixture.addMachines(annotations: [ClusterAPIKey.paused: ""])
                try await fixture.addClusterAPIPool()
                let pool = try await fixture.cluster.expectReason("Paused", of: GPUNodePool.self, fixture.pool)
                #expect(pool.status.message?.contains(ClusterAPIKey.paused) == true)
                let found = try await fixture.client.get(
                    .machineDeployment, namespace: fixture.sandbox.namespace, name: "workers")
                #expect(!FieldOwners(of: found).managers.contains(ProviderFieldManager.name))
                _ = try await fixture.client.mergePatch(
                    .machineDeployment, namespace: fixture.sandbox.namespace, name: "workers",
                    patch: ["metadata": ["annotations": [ClusterAPIKey.paused: .null]]])
                try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
            }
        }

        @Test("an autoscaler's limits are the pool's floor and its admitted nodes")
        func autoscaler() async throws {
            try await ProviderFixture.clusterAPI { fixture, _ in
                let address = fixture.machines()
                // Both managers own a bound with the same value. After the first one removes it, Interlock is the only
                // owner.
                try await fixture.addMachines(
                    annotations: [ClusterAPIKey.minimumSize: "2", ClusterAPIKey.maximumSize: "4"])
                _ = try await fixture.client.apply(
                    address.kind, namespace: address.key.namespace, name: address.key.name,
                    object: ["spec": ["replicas": 3]], fieldManager: "cluster-autoscaler")
                try await fixture.addClusterAPIPool { $0.replicas = 4 }
                let pool = try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                #expect(pool.status.readyReplicas == 3)
                try await fixture.addMachines()
                try await fixture.scale(to: 5)
                _ = try await fixture.cluster.expectObject(
                    address.kind, address.key, to: "have the new bound"
                ) { $0?[path: "metadata", "annotations", ClusterAPIKey.maximumSize] == "5" }
                // Caches do not contain managed fields.
                let found = try await fixture.client.get(
                    address.kind, namespace: address.key.namespace, name: address.key.name)
                #expect(found[path: "metadata", "annotations", ClusterAPIKey.minimumSize] == "2")
                #expect(found[path: "spec", "replicas"] == 3, "the size is the autoscaler's")
                let owners = FieldOwners(of: found)
                #expect(owners.owners(of: ["spec", "replicas"]) == ["cluster-autoscaler"])
            }
        }

        @Test("a pool cannot control provider objects without the owner's annotation")
        func notProven() async throws {
            try await ProviderFixture.clusterAPI { fixture, _ in
                try await fixture.addMachines(annotations: [PoolKey.instanceType: "g5.xlarge"])
                try await fixture.addClusterAPIPool()
                let pool = try await fixture.cluster.expectReason("NotProven", of: GPUNodePool.self, fixture.pool)
                #expect(pool.status.message?.contains("g5.xlarge") == true)
                let found = try await fixture.client.get(
                    .machineDeployment, namespace: fixture.sandbox.namespace, name: "workers")
                #expect(found[path: "spec", "replicas"] == nil)
            }
        }

        @Test("deleting a pool scales its MachineDeployment to zero and releases it")
        func deletion() async throws {
            try await ProviderFixture.clusterAPI { fixture, clusterAPI in
                try await fixture.addMachines()
                try await fixture.addClusterAPIPool()
                try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                clusterAPI.set(.stuck)
                try await fixture.client.delete(GPUNodePool.kind, namespace: fixture.sandbox.namespace, name: "pool")
                let address = fixture.machines()
                _ = try await fixture.cluster.expectObject(address.kind, address.key, to: "be asked for no machine") {
                    $0?[path: "spec", "replicas"] == 0
                }
                try await fixture.cluster.expectReason("Draining", of: GPUNodePool.self, fixture.pool)
                clusterAPI.set(.plenty)
                _ = try await fixture.cluster.expectObject(GPUNodePool.kind, fixture.pool, to: "go") { $0 == nil }
                let found = try await fixture.client.get(
                    address.kind, namespace: address.key.namespace, name: address.key.name)
                #expect(found[path: "spec", "replicas"] == 0)
                #expect(found[path: "metadata", "annotations", PoolKey.uid] == nil)
                #expect(found[path: "metadata", "deletionTimestamp"] == nil)
            }
        }

        @Test("a missing provider is reported, and detected after its installation")
        func missing() async throws {
            try await ProviderFixture.open([]) { fixture in
                try await fixture.work {
                    try await fixture.addKarpenterPool()
                    let pool = try await fixture.cluster.expectReason(
                        "ProviderMissing", of: GPUNodePool.self, fixture.pool)
                    #expect(pool.status.message?.contains("NodePool (karpenter.sh/v1)") == true)
                    try await fixture.cluster.install(try ProviderDefinitions.karpenter())
                    try await SimulatedKarpenter(fixture.cluster).serving {
                        try await fixture.cluster.expectReason("Ready", of: GPUNodePool.self, fixture.pool)
                    }
                }
            }
        }
    }
}
