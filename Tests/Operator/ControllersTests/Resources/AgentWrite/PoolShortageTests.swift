import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Simulations
import Testing

@testable import Controllers

@Suite("An agent learns that its pool is too small", .timeLimit(.minutes(10)))
struct PoolShortageTests {
    @Test("a write that passes, with or without approval, warns how many replicas fit", arguments: [false, true])
    func warning(needsApproval: Bool) async throws {
        try await WriteStage.run(policy: { _ in }) { stage in
            try await stage.cluster.install(ProviderDefinitions.karpenter())
            try await stage.cluster.apply(CapacityScenario.prices)
            let pool = CapacityScenario(base: stage.scenario).karpenterPool(1)
            try await stage.cluster.apply(pool)
            try await stage.cluster.expect(GPUNodePool.self, pool.key, to: "be admitted") { $0.status.admitted != nil }
            let selector: JSONValue = ["nodeSelector": [PoolKey.name: "gpus"]]
            try await stage.edit(["spec": ["template": ["spec": selector]]])
            #expect(try await stage.attempt(WriteStage.replicas(3)).answer.warnings == [])

            if needsApproval {
                try await stage.policy { $0.approvals = [.make(quorum: 1, when: "true")] }
                let held = try await stage.attempt(WriteStage.replicas(10))
                #expect(held.answer.refusal?.message.contains("8 of 10 replicas fit") == true)
                try await stage.approve()
            }
            let attempt = try await stage.attempt(WriteStage.replicas(10))
            let text = "8 of 10 replicas fit; GPUNodePool gpus has 8 GPUs"
            #expect(attempt.isAllowed && attempt.answer.warnings.contains { $0.contains(text) }, "\(attempt.answer)")
        }
    }
}
