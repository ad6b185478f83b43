import Controllers
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Testing

@testable import Simulations

@Suite("A simulated Karpenter whose limits lag", .timeLimit(.minutes(5)))
struct LaggingLimitsTests {
    @Test(
        "takes one more step with the earlier limits, but never for the machines of a new template",
        arguments: [(BillScenario.cheap, 3), (BillScenario.gaudi, 2)])
    func lowered(to type: BillScenario.MachineType, starts expected: Int) async throws {
        try await CapacityScenario.prepared(.karpenter, pace: .real) { scenario in
            let access = scenario.cluster.access
            let reference = ResourceReference(kind: .nodePool, key: ObjectKey(name: "gpus"))
            var karpenter = KarpenterSimulation()
            for (type, nodes, demand) in [(BillScenario.cheap, 3, 0), (type, 2, 40)] {
                _ = try await access.apply(
                    reference, Self.nodePool(of: type, nodes: nodes), as: "test", mode: ApplyMode(isForced: true))
                var supply = BillScenario.supply(busy: demand)
                supply.limitsLag = true
                let world = SimulatedWorld(access: access, supply: supply, labels: [:], now: .systemNow())
                // The first step for a new NodePool only marks it.
                for _ in 0..<2 { try await karpenter.act(on: try #require(try await access.get(reference)), world) }
            }
            let started = try await access.list(.nodeClaim, in: "", labelled: nil).count
            #expect(started == expected)
        }
    }

    private static func nodePool(of type: BillScenario.MachineType, nodes: Int) -> JSONValue {
        let requirement: JSONValue = [
            "key": .string(KarpenterKey.instanceType), "operator": "In", "values": [.string(type.name)],
        ]
        let machine: JSONValue = [
            "nodeClassRef": ["group": "cloud.example", "kind": "Class", "name": "gpu"], "requirements": [requirement],
        ]
        let limits: JSONValue = ["nodes": nodes.json, type.resources.resource: (nodes * type.resources.gpus).json]
        return [
            "apiVersion": "karpenter.sh/v1", "kind": "NodePool", "metadata": ["name": "gpus"],
            "spec": ["template": ["spec": machine], "limits": limits],
        ]
    }
}
