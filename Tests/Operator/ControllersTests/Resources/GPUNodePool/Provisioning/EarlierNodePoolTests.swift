import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

/// Versions before called a NodePool `<namespace>.<pool>`.
@Suite("NodePools with the name of an earlier version")
struct EarlierNodePoolTests {
    @Test(
        "are kept with their nodes, and deleted with the pool, even if its status does not record them",
        arguments: [true, false])
    func kept(isReported: Bool) async throws {
        try await CapacityScenario.prepared(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                let uid = try await scenario.addEarlier(scenario.karpenterPool(2), isReported: isReported)
                try await scenario.withController {
                    let pool = try await scenario.expectReady(2)
                    #expect(pool.status.provider?.name == scenario.earlier.key.name)
                    try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 3]])
                    try await scenario.expectReady(3)
                    let object = try #require(try await scenario.cluster.access.get(scenario.earlier))
                    #expect(object[path: "metadata", "uid"]?.stringValue == uid)
                    #expect(object[path: "spec", "replicas"] == 3)
                    #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
                    try await scenario.deletePool()
                    try await scenario.expectGone(ResourceReference(kind: GPUNodePool.kind, key: scenario.pool))
                    #expect(try await scenario.cluster.access.get(scenario.earlier) == nil)
                }
            }
        }
    }

    @Test("are replaced on Google, where no machine can have that name", arguments: [true, false])
    func google(isReported: Bool) async throws {
        try await CapacityScenario.prepared(.karpenter) { scenario in
            var pool = scenario.karpenterPool(2)
            pool.spec.provider.karpenter?.nodeClassRef.group = "karpenter.k8s.gcp"
            pool.spec.provider.karpenter?.nodeClassRef.kind = "GCENodeClass"
            try await SimulatedKarpenter(scenario.cluster).serving {
                _ = try await scenario.addEarlier(pool, isReported: isReported)
                try await scenario.withController {
                    let moved = try await scenario.expect("have two nodes under the new name") {
                        $0.status.provider?.name == scenario.nodePool.key.name && $0.status.readyReplicas == 2
                    }
                    #expect(moved.status.conditions[ConditionType.drift] == nil)
                    #expect(try await scenario.cluster.access.get(scenario.earlier) == nil)
                }
            }
        }
    }

    @Test("and belong to an earlier pool with the same name are taken over")
    func another() async throws {
        try await CapacityScenario.prepared(.karpenter) { scenario in
            let before = try await scenario.addEarlier(scenario.karpenterPool(2), isReported: false, uid: "another")
            try await scenario.withController {
                let pool = try await scenario.expect("write the NodePool") { $0.status.provider?.replicas == 2 }
                #expect(pool.status.provider?.uid == before)
                #expect(
                    try await scenario.cluster.access.get(scenario.earlier)?[path: "metadata", "uid"]?.stringValue
                        == before)
                #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
            }
        }
    }
}

extension CapacityScenario {
    fileprivate var earlier: ResourceReference {
        ResourceReference(kind: .nodePool, key: ObjectKey(name: "checkout-prod.gpus"))
    }

    /// The pool and its NodePool as a version before left them.
    ///
    /// - Returns: the uid of the NodePool.
    fileprivate func addEarlier(_ pool: GPUNodePool, isReported: Bool, uid: String? = nil) async throws -> String {
        try await cluster.apply(pool)
        let made = try #require(try await cluster.read(GPUNodePool.self, self.pool))
        let reference = try #require(pool.spec.provider.karpenter).nodeClassRef
        let object = try await cluster.access.apply(
            earlier,
            [
                "apiVersion": "karpenter.sh/v1", "kind": "NodePool",
                "metadata": [
                    "name": .string(earlier.key.name),
                    "labels": [PoolKey.namespace: .string(Scenario.namespace), PoolKey.name: "gpus"],
                    "annotations": [PoolKey.uid: .string(uid ?? made.metadata.uid)],
                ],
                "spec": [
                    "replicas": 2, "limits": ["nodes": "2"],
                    "template": ["spec": ["nodeClassRef": reference.json, "requirements": []]],
                ],
            ], as: ProviderFieldManager.name, mode: ApplyMode(isForced: true))
        let found = try #require(object[path: "metadata", "uid"]?.stringValue)
        if isReported {
            let note: JSONValue = [
                "kind": "NodePool", "name": .string(earlier.key.name), "uid": .string(found), "replicas": 2,
            ]
            _ = try await cluster.access.merge(
                ResourceReference(kind: GPUNodePool.kind, key: self.pool), ["status": ["provider": note]], into: .status
            )
        }
        return found
    }
}
