import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Pools that move to another provider")
struct ProviderChangeTests {
    @Test("the old provider removes its nodes before the new one makes any, in both directions")
    func moves() async throws {
        try await CapacityScenario.run(.both) { scenario in
            let (karpenter, clusterAPI) = (SimulatedKarpenter(scenario.cluster), SimulatedClusterAPI(scenario.cluster))
            try await karpenter.serving {
                try await clusterAPI.serving {
                    try await scenario.applyDeployment()
                    try await scenario.cluster.apply(scenario.karpenterPool(2))
                    try await scenario.expectReady(2)
                    karpenter.set(.stuck)
                    try await scenario.cluster.apply(scenario.clusterAPIPool(3))
                    let leaving = try await scenario.expect("drain at Karpenter") {
                        $0.status.conditions[ConditionType.ready]?.reason == "Draining"
                            && $0.status.admitted?.desiredReplicas == 3
                    }
                    #expect(leaving.status.nodes == 2)
                    #expect(leaving.status.provider?.kind == "NodePool")
                    #expect(
                        leaving.status.message?.contains("release NodePool \(scenario.nodePool.key.name) first") == true
                    )
                    #expect(try await scenario.machines() == nil)
                    karpenter.set(.plenty)
                    let moved = try await scenario.expectReady(3)
                    #expect(moved.status.provider?.kind == "MachineDeployment")
                    #expect(try await scenario.machines() == 3)
                    try await scenario.expectGone(scenario.nodePool)

                    clusterAPI.set(.stuck)
                    try await scenario.cluster.apply(scenario.karpenterPool(2))
                    _ = try await scenario.expect("drain at Cluster API") {
                        $0.status.conditions[ConditionType.ready]?.reason == "Draining"
                            && $0.status.admitted?.desiredReplicas == 2
                    }
                    #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
                    clusterAPI.set(.plenty)
                    let back = try await scenario.expectReady(2)
                    #expect(back.status.provider?.kind == "NodePool")
                    #expect(try await scenario.machines() == 0)
                    let deployment = try await scenario.cluster.access.get(scenario.deployment)
                    #expect(deployment?[path: "metadata", "annotations", PoolKey.uid] == nil)
                }
            }
        }
    }

    @Test("a pool that returns to its old provider before the removal ends gets its nodes there again")
    func secondThoughts() async throws {
        try await CapacityScenario.run(.both) { scenario in
            let karpenter = SimulatedKarpenter(scenario.cluster)
            try await karpenter.serving {
                try await scenario.applyDeployment()
                try await scenario.cluster.apply(scenario.karpenterPool(2))
                try await scenario.expectReady(2)
                karpenter.set(.stuck)
                try await scenario.cluster.apply(scenario.clusterAPIPool(2))
                _ = try await scenario.cluster.expectObject(.nodePool, scenario.nodePool.key, to: "be deleted") {
                    $0?[path: "metadata", "deletionTimestamp"] != nil
                }
                try await scenario.cluster.apply(scenario.karpenterPool(1))
                try await scenario.cluster.expectReason("ProviderObjectLeaving", of: GPUNodePool.self, scenario.pool)
                karpenter.set(.plenty)
                try await scenario.expectReady(1)
                #expect(try await scenario.machines() == nil)
            }
        }
    }

    @Test("another MachineDeployment gets no machine before the first one has none")
    func anotherObject() async throws {
        try await CapacityScenario.run(.clusterAPI) { scenario in
            let clusterAPI = SimulatedClusterAPI(scenario.cluster)
            try await clusterAPI.serving {
                try await scenario.applyDeployment()
                try await scenario.applyDeployment(named: "others")
                try await scenario.cluster.apply(scenario.clusterAPIPool(2))
                try await scenario.expectReady(2)
                clusterAPI.set(.stuck)
                var pool = scenario.clusterAPIPool(2)
                pool.spec.provider.clusterAPI?.name = "others"
                try await scenario.cluster.apply(pool)
                _ = try await scenario.expect("drain") {
                    $0.status.conditions[ConditionType.ready]?.reason == "Draining"
                }
                #expect(try await scenario.machines(of: "others") == nil)
                clusterAPI.set(.plenty)
                _ = try await scenario.expect("have moved") {
                    $0.status.provider?.name == "others" && $0.status.readyReplicas == 2
                }
                #expect(try await scenario.machines() == 0)
            }
        }
    }

    static let instants: [(Int, FaultyAccess.Moment)] =
        (1...8).flatMap { [($0, FaultyAccess.Moment.before), ($0, .after)] }

    @Test(
        "after a crash and a change of the provider, the next controller removes the old target",
        arguments: instants)
    func killed(write: Int, moment: FaultyAccess.Moment) async throws {
        try await CapacityScenario.prepared(.karpenter) { scenario in
            try await SimulatedKarpenter(scenario.cluster).serving {
                try await scenario.cluster.apply(scenario.karpenterPool(2))
                let crash = CrashPoint(at: write, moment, of: scenario.cluster.controller.access) {
                    [scenario.pool, scenario.nodePool.key].contains($0.key)
                }
                try await scenario.withController(access: crash.access) {
                    await crash.orEnd { _ = try? await scenario.expectReady(2) }
                }
                try await scenario.cluster.apply(scenario.plainPool(1))
                try await scenario.withController {
                    let pool = try await scenario.expect("have moved") {
                        $0.status.conditions[ConditionType.ready]?.reason == "Ready" && $0.status.provider == nil
                            && $0.status.admitted?.desiredReplicas == 1 && $0.metadata.finalizers.isEmpty
                    }
                    #expect(pool.status.nodes == nil)
                    #expect(try await scenario.cluster.access.get(scenario.nodePool) == nil)
                }
            }
        }
    }
}

extension CapacityScenario {
    /// The size of a MachineDeployment; nil where nobody set one.
    fileprivate func machines(of name: String = "workers") async throws -> Int64? {
        let address = ResourceReference(kind: .machineDeployment, key: base.key(name))
        return try await cluster.access.get(address)?[path: "spec", "replicas"]?.integerValue
    }
}
