import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("The incident of the idle pool")
    struct IdlePool {
        /// 19 nodes at 4.10 USD each.
        static let rate = 77.9

        @Test("19 idle GPUs are removed after six hours instead of ten days, and the ledger has their cost")
        func story() async throws {
            // The metric is zero for the whole time.
            try await SilentPrometheus.run { prometheus in
                try await IncidentFixture.run(
                    "idle-pool", namespace: "research", names: ["research-gpus", "research-on-demand"],
                    { $0.prometheus = PrometheusAccess(url: prometheus.url) }
                ) { fixture in
                    let pool = fixture.key("a100-experiments")
                    let begun = fixture.clock.time
                    try await fixture.ticking { try await prepare(fixture, pool) }
                    let retired = try await fixture.pass(
                        atMost: .seconds(9 * 3_600), by: .seconds(60), pool: pool, until: "at its floor",
                        settled: { prometheus.hasBeenAsked }
                    ) { $0.status.admitted?.desiredReplicas == 0 }
                    let scaleDown = try #require(retired.status.scaleDowns.first)
                    #expect(scaleDown.reason == .idle)
                    #expect(retired.spec.replicas == 19)
                    let length = try #require(scaleDown.at) - begun
                    #expect(length >= .seconds(6 * 3_600) && length < .seconds(7 * 3_600))
                    try await expectSpent(Double(length.components.seconds) / 3_600 * Self.rate, fixture, pool)
                    let later = try await fixture.pass(
                        atMost: .seconds(11 * 86_400), by: .seconds(3_600), pool: pool, until: "ten days old"
                    ) { _ in fixture.clock.time - begun >= .seconds(10 * 86_400) }
                    #expect(later.status.admitted?.desiredReplicas == 0)
                    try await expectSpent(Double(length.components.seconds) / 3_600 * Self.rate, fixture, pool)
                }
            }
        }

        private func prepare(_ fixture: IncidentFixture, _ pool: ObjectKey) async throws {
            let cluster = fixture.cluster
            try await cluster.expectReason("Valid", of: PriceBook.self, fixture.clusterKey("research-on-demand"))
            try await fixture.apply("02-policy.yaml")
            try await cluster.expectReason("Valid", of: GuardPolicy.self, fixture.clusterKey("research-gpus"))
            try await fixture.apply("03-pool.yaml")
            let ready = try await cluster.expectReason("Ready", of: GPUNodePool.self, pool)
            #expect(ready.status.hourlyCost == Money(parsing: "77.90"))
        }

        /// Checks the pool's cost in the policy's ledgers, with a tolerance of three minutes.
        private func expectSpent(_ expected: Double, _ fixture: IncidentFixture, _ pool: ObjectKey) async throws {
            let policy = fixture.clusterKey("research-gpus").name
            var spent = 0.0
            let end = ContinuousClock.now + .seconds(30)
            while ContinuousClock.now < end {
                try await fixture.clock.advance(by: .seconds(60))
                try await Task.sleep(for: .milliseconds(50))
                let ledgers = try await fixture.sandbox.client.listAll(SpendLedger.kind).objects
                spent = try ledgers.map { try SpendLedger(json: $0) }.filter { $0.metadata.name.hasPrefix(policy) }
                    .flatMap(\.status.accounts).filter { $0.pool == pool.name && $0.namespace == pool.namespace }
                    .reduce(0) { $0 + Double($1.month.amount.millionths) / 1_000_000 }
                if abs(spent - expected) < Self.rate / 20 { return }
            }
            Issue.record("the ledgers say \(spent), and \(expected) was spent")
        }
    }
}
