import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Pools whose pods decide the number of nodes")
struct KarpenterLimitsTests {
    @Test(
        "Karpenter makes exactly the admitted nodes, whatever number of GPUs they advertise",
        arguments: [8, 80, 56, 0])
    func advertised(gpus: Int) async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            var supply = SimulatedSupply.plenty
            supply.resources = SimulatedResources(cpus: 192, gpus: 8, advertisedGPUs: gpus)
            supply.demand = 1
            let karpenter = SimulatedKarpenter(scenario.cluster, supply: supply)
            try await karpenter.serving {
                var pool = scenario.karpenterPool(3)
                pool.spec.provider.karpenter?.sizing = .limits
                try await scenario.cluster.apply(pool)
                try await scenario.expectNodes(1)
                _ = try await scenario.cluster.expectObject(
                    .nodePool, scenario.nodePool.key, to: "be limited by what is counted alike for ever"
                ) { $0?[path: "spec", "limits", "cpu"] == "576" }
                supply.demand = 1_000
                karpenter.set(supply)
                try await scenario.expectNodes(3)
                // More than were let through would be told.
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 4]])
                let pool4 = try await scenario.expectNodes(4)
                #expect(pool4.status.conditions[ConditionType.ready]?.reason == "Ready")
            }
        }
    }

    @Test("surplus nodes that drain are reported, with the setting that limits the drain")
    func surge() async throws {
        try await CapacityScenario.run(.karpenter) { scenario in
            let karpenter = SimulatedKarpenter(scenario.cluster)
            try await karpenter.serving {
                try await scenario.cluster.apply(scenario.karpenterPool(3))
                try await scenario.expectReady(3)
                karpenter.set(.stuck)
                try await scenario.cluster.edit(GPUNodePool.self, scenario.pool, ["spec": ["replicas": 1]])
                let note = try await scenario.cluster.expectEvent("Surge", about: GPUNodePool.self, scenario.pool)
                #expect(note.contains("2 nodes are running and incurring cost in addition to the admitted 1"))
                #expect(note.contains("without spec.provider.karpenter.terminationGracePeriod"))
                karpenter.set(.plenty)
                try await scenario.expectReady(1)
            }
        }
    }
}

extension CapacityScenario {
    @discardableResult
    fileprivate func expectNodes(_ count: Int) async throws -> GPUNodePool {
        try await expect("have \(count) nodes") { $0.status.nodes == count && $0.status.readyReplicas == count }
    }
}
