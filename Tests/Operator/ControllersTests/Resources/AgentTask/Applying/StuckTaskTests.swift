import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import Controllers

@Suite("Tasks that make no progress", .timeLimit(.minutes(10)))
struct StuckTaskTests {
    @Test("after the same denial three times in a row, a task is Stalled, and another change starts it again")
    func denials() async throws {
        try await Scenario.run { scenario in
            try await scenario.policy {
                $0.bounds = PolicyBounds()
                $0.bounds?.maxNodesPerPool = 3
            }
            let key = try await scenario.submit([.scale("h100", to: 4)])
            try await scenario.cluster.expectPhase(.denied, of: key)
            func edit(to replicas: Int64) async throws {
                try await scenario.cluster.edit(
                    AgentTask.self, key,
                    [
                        "spec": [
                            "changes": [
                                [
                                    "name": "scale", "target": ["kind": "GPUNodePool", "name": "h100"],
                                    "spec": ["replicas": .integer(replicas)],
                                ]
                            ]
                        ]
                    ])
            }
            try await edit(to: 5)
            try await scenario.cluster.expectPhase(.denied, of: key)
            try await edit(to: 6)
            let task = try await scenario.cluster.expectPhase(.stalled, of: key)
            #expect(task.status.problem?.count == 3)
            #expect(task.status.message?.hasPrefix("stopped after the same problem occurred 3 times in a row") == true)
            #expect(task.trueConditions == ["Stalled"])
            try await edit(to: 3)
            let done = try await scenario.cluster.expectPhase(.succeeded, of: key)
            #expect(done.status.problem == nil)
        }
    }
}
