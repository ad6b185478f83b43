import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("What tasks leave on their targets", .timeLimit(.minutes(10)))
struct FieldManagerScenarioTests {
    private static func taskManagers(_ object: JSONValue?) -> Int {
        (object?[path: "metadata", "managedFields"]?.arrayValue ?? [])
            .count { $0["manager"]?.stringValue?.hasPrefix("interlock/") == true }
    }

    @Test(
        "any number of tasks leaves two field managers at most, and a field that they only repeated stays its owner's")
    func bounded() async throws {
        try await ObjectScenario.run { objects in
            let scenario = objects.scenario
            for number in 0..<12 {
                let change = TaskChange.apply(.gpuNodePool, "h100", ["replicas": (3 + number % 2).json, "floor": 2])
                try await objects.cluster.expectPhase(.succeeded, of: scenario.submit([change], as: "task-\(number)"))
                #expect(Self.taskManagers(try await objects.read(GPUNodePool.kind, "h100")) <= 2)
            }
            let manifest = GPUNodePool.make("h100", in: Scenario.namespace, floor: 1).json.merging(patch: [
                "status": .null
            ])
            let applied = try await objects.cluster.access.apply(
                objects.reference(GPUNodePool.kind, "h100"), manifest, as: "kubectl", mode: ApplyMode())
            #expect(applied[path: "spec", "floor"] == 1 && applied[path: "spec", "replicas"] == 4)
        }
    }

    @Test("the managers of earlier releases are merged when the controller starts")
    func existing() async throws {
        try await Scenario.withCluster { scenario in
            let objects = ObjectScenario(scenario: scenario, clock: LeapingClock(factor: 20))
            try await objects.withController { try await scenario.setUp() }
            for number in 0..<20 {
                try await objects.write(
                    GPUNodePool.kind, "h100", ["spec": ["replicas": 2]],
                    as: "interlock/\(Scenario.namespace)/old-\(number)")
            }
            // A watch does not show managed fields.
            let patches = AsyncStream<Void>.makeStream()
            let reference = objects.reference(GPUNodePool.kind, "h100")
            let access = FaultyAccess(scenario.cluster.controller.access) { moment, call in
                if moment == .after, call == .merge(reference, .object) { patches.continuation.yield() }
            }
            try await objects.withController(access: access) {
                for await _ in patches.stream.prefix(1) {}
            }
            let pool = try await objects.read(GPUNodePool.kind, "h100")
            #expect(Self.taskManagers(pool) == 1 && pool?[path: "spec", "replicas"] == 2)
        }
    }
}
