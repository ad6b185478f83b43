import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Planning
import Testing

@testable import Controllers

@Suite("A list that finishes while a plan is judged", .timeLimit(.minutes(10)))
struct LateListTests {
    @Test("leaves the plan undecided, whichever kind it is of")
    func finishesAfterSnapshot() async throws {
        try await WriteStage.run(policy: { _ in }) { stage in
            let policy = ObjectKey(name: "guard")
            try await stage.cluster.edit(
                GuardPolicy.self, policy, ["spec": ["budget": ["currency": "USD", "maxHourly": "10000"]]])
            try await stage.cluster.expectReason("Valid", of: GuardPolicy.self, policy)
            // An increase passes only when every kind has been listed.
            try #require(try await stage.write(WriteStage.replicas(3)))

            let pipeline = stage.controller.writes.judge(through: nil).pipeline
            let cache = pipeline.context.cluster.workloads
            let now = stage.leases.clock.time
            var pool = try #require(pipeline.context.cluster.pools.store[stage.scenario.pool]?.value)
            pool.spec.replicas = 3
            let plan = AdmissionRequest.NewPlan(
                evidence: await pipeline.admission.approvals.evidence(on: pool, .editor, nil), stored: (nil, nil, nil))
            let change = pipeline.context.cluster.planner(in: stage.namespace).request(editing: pool, by: .init())
            let request = AdmissionRequest(.edit, of: pool, change: change, basis: .newPlan(plan))
            func outcome(in snapshot: GateContext) -> String {
                switch pipeline.judge(request, plan, in: snapshot, isStored: true, reusing: (nil, nil)) {
                case .success: "admitted"
                case .failure(.undecided(let reason)): reason
                case .failure(let stop): "stopped: \(stop.result?.denialMessage ?? "")"
                }
            }

            #expect(cache.wanted.contains { $0.kind == WriteStage.deploymentKind })
            for watched in cache.wanted {
                cache.report(nil, of: watched, at: now)
                let snapshot = pipeline.gateContext(for: request, isStored: true, at: now)
                cache.report([:], of: watched, at: now)
                #expect(
                    outcome(in: snapshot)
                        == "waiting until the objects of kind \(watched.kind.rawValue) have been listed")
            }
            #expect(outcome(in: pipeline.gateContext(for: request, isStored: true, at: now)) == "admitted")
        }
    }
}
