import Controllers
import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

extension ContractSuite {
    @Suite("The incident of the tripled pool")
    struct TripledPool {
        @Test(
            "tripling an H100 pool is denied with its price, one leased node is removed after its lease, and a change that does not help is rolled back"
        )
        func story() async throws {
            try await PrometheusServer.with(history: Self.latency) { prometheus in
                try await IncidentFixture.run(
                    "tripled-pool", namespace: "checkout", names: ["checkout-gpus", "checkout-on-demand"],
                    { $0.prometheus = PrometheusAccess(url: prometheus.url) }
                ) { fixture in
                    let pool = fixture.key("h100-checkout")
                    try await fixture.ticking { try await prepare(fixture, pool) }
                    try await fixture.ticking { try await triple(fixture, pool) }
                    try await lease(fixture, pool)
                    try await fixture.ticking { try await check(fixture, pool) }
                }
            }
        }

        /// A day of a latency that more nodes do not improve.
        private static let latency = {
            let start = ManualClock().time.microseconds / 1_000_000
            return "# TYPE checkout_p95_seconds gauge\n"
                + (0..<1_440).map { "checkout_p95_seconds 0.93 \(start + Int64($0) * 60)" }.joined(separator: "\n")
        }()

        private func check(_ fixture: IncidentFixture, _ pool: ObjectKey) async throws {
            let (cluster, key) = (fixture.cluster, fixture.key("triple-checked"))
            try await fixture.apply("06-policy-with-check.yaml")
            try await cluster.expect(GuardPolicy.self, fixture.clusterKey("checkout-gpus"), to: "have a check") {
                $0.spec.verification != nil && $0.status.observedGeneration == $0.metadata.generation
            }
            try await fixture.submit("07-task-triple-checked.yaml")
            let waiting = try await cluster.expectPhase(.awaitingApproval, of: key)
            try await fixture.approve(AgentTask.kind, key, try #require(waiting.status.plan?.digest), by: "alice")
            try await cluster.expectPhase(.verifying, of: key)
            try await cluster.expectApplied(6, to: pool)
            for (phase, leap) in [(CheckPhase.pending, Duration.seconds(61)), (.failing, .seconds(661))] {
                try await cluster.expect(AgentTask.self, key, to: "have a check that is \(phase.rawValue)") {
                    $0.status.checks.first?.phase == phase && $0.status.checks.first?.from != nil
                }
                try await fixture.clock.advance(by: leap)
            }
            let task = try await cluster.expectPhase(.rolledBack, of: key)
            #expect(
                task.status.message?.hasSuffix(
                    """
                    0.93 is above 0.8; all changes were rolled back; keeping them would cost 393.28 USD per hour, \
                    287,094.40 per month
                    """) == true, "\(task.status.message ?? "")")
            let back = try await cluster.expectApplied(2, to: pool)
            #expect(back.spec.replicas == nil && back.status.hourlyCost == Money(parsing: "196.64"))
        }

        private func prepare(_ fixture: IncidentFixture, _ pool: ObjectKey) async throws {
            let cluster = fixture.cluster
            try await cluster.expectReason("Valid", of: PriceBook.self, fixture.clusterKey("checkout-on-demand"))
            try await cluster.expectReason("Delivered", of: AgentConfig.self, fixture.key("slo-keeper"))
            try await fixture.apply("02-policy.yaml")
            try await cluster.expectReason("Valid", of: GuardPolicy.self, fixture.clusterKey("checkout-gpus"))
            try await fixture.apply("03-pool.yaml")
            let waiting = try await cluster.expectReason("AwaitingApproval", of: GPUNodePool.self, pool)
            try await fixture.approve(
                GPUNodePool.kind, pool, try #require(waiting.status.plan?.digest), by: "alice")
            let ready = try await cluster.expectReason("Ready", of: GPUNodePool.self, pool)
            #expect(ready.status.hourlyCost == Money(parsing: "196.64"))
        }

        private func triple(_ fixture: IncidentFixture, _ pool: ObjectKey) async throws {
            try await fixture.submit("04-task-triple.yaml")
            let denied = try await fixture.cluster.expectPhase(.denied, of: fixture.key("triple"))
            #expect(denied.status.plan?.cost?.hourlyBefore == Money(parsing: "196.64"))
            #expect(denied.status.plan?.cost?.hourlyAfter == Money(parsing: "589.92"))
            #expect(denied.status.plan?.cost?.hourlyDelta == Money(parsing: "393.28"))
            #expect(denied.status.message?.contains("maxScaleFactor") == true, "\(denied.status.message ?? "-")")
            let untouched = try #require(try await fixture.cluster.read(GPUNodePool.self, pool))
            #expect(untouched.status.admitted?.desiredReplicas == 2)
            #expect(untouched.spec.replicas == nil)
        }

        private func lease(_ fixture: IncidentFixture, _ pool: ObjectKey) async throws {
            let more = try await fixture.ticking {
                try await fixture.submit("05-task-leased.yaml")
                try await fixture.cluster.expectPhase(.succeeded, of: fixture.key("one-more"))
                return try await fixture.cluster.expectApplied(3, to: pool)
            }
            #expect(more.spec.replicas == nil, "a task with a lease wrote the spec")
            let activeLease = try #require(more.status.activeLeases.first)
            let until = try #require(activeLease.until)
            #expect(until - (try #require(activeLease.from)) == .seconds(7_200))
            let back = try await fixture.pass(atMost: .seconds(9_000), by: .seconds(60), pool: pool, until: "back at 2")
            {
                $0.status.admitted?.desiredReplicas == 2
            }
            #expect(fixture.clock.time >= until)
            #expect(back.status.activeLeases.isEmpty)
            #expect(back.spec.replicas == nil)
            let task = try await fixture.ticking {
                try await fixture.cluster.expect(
                    AgentTask.self, fixture.key("one-more"), to: "know that its lease ended"
                ) {
                    $0.status.lease?.endedAt != nil
                }
            }
            #expect(task.status.phase == .succeeded)
        }
    }
}
