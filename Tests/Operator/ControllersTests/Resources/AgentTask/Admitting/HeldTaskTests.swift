import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Testing

@Suite("Held tasks")
struct HeldTaskTests {
    private static func freeze(_ spec: inout GuardPolicySpec, from start: Timestamp, for length: Duration) {
        var window = FreezeWindow()
        window.name = "quarter-end"
        (window.start, window.end) = (start, start + length)
        spec.freeze = [window]
    }

    @Test("a frozen task shows the end of the freeze, and continues then")
    func freeze() async throws {
        try await LeaseScenario.run { world in
            let begun = world.clock.time
            try await world.scenario.policy { Self.freeze(&$0, from: begun + .seconds(-60), for: .seconds(7_200)) }
            let key = try await world.scenario.submit([.delete(.gpuNodePool, "h100")])
            let held = try await world.cluster.expect(AgentTask.self, key, to: "be held") {
                $0.status.message?.hasPrefix("held until ") == true
            }
            #expect(held.status.phase == .planning)
            #expect(held.status.isHeld)
            let policy = try #require(try await world.cluster.read(GuardPolicy.self, ObjectKey(name: "guard")))
            let end = try #require(policy.spec.freeze.first?.end)
            #expect(held.status.message?.hasPrefix("held until \(end): policy guard freezes changes") == true)
            #expect(held.trueConditions == [ConditionType.reconciling])
            try await world.clock.advance(by: .seconds(7_200))
            #expect(try await world.cluster.expectPhase(.succeeded, of: key).status.held == false)
        }
    }

    @Test("a task that violates a bound is denied, even during a freeze")
    func both() async throws {
        try await LeaseScenario.run { world in
            let begun = world.clock.time
            try await world.scenario.policy {
                Self.freeze(&$0, from: begun + .seconds(-60), for: .seconds(7_200))
                $0.bounds = PolicyBounds()
                $0.bounds?.maxNodesPerPool = 1
            }
            let key = try await world.scenario.submit([.scale("h100", to: 3)])
            let denied = try await world.cluster.expectPhase(.denied, of: key)
            #expect(denied.status.message?.contains("maxNodesPerPool") == true)
        }
    }

    @Test("a task is held while a policy is invalid or the price of its pool is missing")
    func corrections() async throws {
        try await Scenario.run { scenario in
            try await scenario.policy({ $0.approvals = [.make(when: "cost.hourlyDelta >")] }, reason: "Invalid")
            let key = try await scenario.submit([.scale("h100", to: 3)])
            try await scenario.cluster.expect(AgentTask.self, key, to: "wait for the policy") {
                $0.status.phase == .planning && $0.status.message?.hasPrefix("held: policy guard blocks") == true
            }
            let list = ObjectKey(name: "list")
            let book = try #require(try await scenario.cluster.read(PriceBook.self, list))
            try await scenario.cluster.access.delete(
                .init(kind: PriceBook.kind, key: list), uid: book.metadata.uid, resourceVersion: nil)
            try await scenario.policy { _ in }
            try await scenario.cluster.expect(AgentTask.self, key, to: "wait for the price") {
                $0.status.phase == .planning && $0.status.message?.contains("no price is known") == true
            }
            try await scenario.cluster.apply(PriceBook.make())
            try await scenario.cluster.expectPhase(.succeeded, of: key)
        }
    }
}

@Suite("Temporary denials")
struct TemporaryDenialTests {
    private static let now = Timestamp(seconds: 1_795_000_000)

    private static func pool(_ replicas: Int, _ gpuClass: String = "nvidia-h100-80gb") -> JSONValue {
        GPUNodePool.make("p", in: "shop", gpuClass: gpuClass) { $0.spec.replicas = replicas }.spec.json
    }

    /// A pool of 2 nodes that is to have 4.
    private static func denial(
        _ policy: (inout GuardPolicySpec) -> Void = { _ in }, prices: [PriceBook] = [.make()],
        before: JSONValue? = pool(2), after: JSONValue = pool(4)
    ) -> TemporaryDenial? {
        let change = TargetChange(
            name: "spec", kind: .gpuNodePool, target: "p", targetUID: before.map { _ in "u" }, before: before,
            after: after)
        let request = ChangeRequest(
            uid: "u", namespace: "shop", namespaceLabels: [:], requester: "alice", changes: [change])
        let context = GateContext(
            policies: PolicySet([PolicySet.compile(GuardPolicy.make("guard", policy))]),
            prices: PriceTable(books: prices, at: now), commitments: Commitments(pools: []), now: now)
        return TemporaryDenial(Gate.assess(request, in: context), of: request, in: context)
    }

    private static func window(_ name: String, hours: Int64) -> FreezeWindow {
        var window = FreezeWindow()
        window.name = name
        (window.start, window.end) = (now + .seconds(-60), now + .seconds(hours * 3_600))
        return window
    }

    @Test("the last of several freezes decides the end")
    func freezes() {
        let denial = Self.denial { $0.freeze = [Self.window("a", hours: 2), Self.window("b", hours: 5)] }
        #expect(denial == TemporaryDenial(until: Self.now + .seconds(5 * 3_600)))
    }

    @Test("a halt, an invalid policy and a missing PriceBook end at an unknown time")
    func corrected() {
        #expect(Self.denial { $0.halt = true } == TemporaryDenial(until: nil))
        #expect(Self.denial { $0.approvals = [.make(when: "1 +")] } == TemporaryDenial(until: nil))
        #expect(Self.denial(prices: []) == TemporaryDenial(until: nil))
        let unpriced = Self.denial(before: Self.pool(0, "nvidia-b300"), after: Self.pool(1, "nvidia-b300"))
        #expect(unpriced == TemporaryDenial(until: nil))
    }

    @Test(
        "a denial by a bound, a budget or an unknown machine type is final, even during a freeze"
    )
    func content() {
        func budget(_ spec: inout GuardPolicySpec) {
            spec.budget = Budget()
            spec.budget?.currency = "USD"
            spec.budget?.maxHourly = Money(1)
        }
        #expect(Self.denial(budget) == nil)
        #expect(Self.denial(before: nil, after: Self.pool(1, "nvidia-b300")) == nil)
        #expect(Self.denial(after: Self.pool(4, "nvidia-b300")) == nil)
        #expect(
            Self.denial {
                budget(&$0)
                $0.freeze = [Self.window("a", hours: 2)]
            } == nil)
        #expect(Self.denial() == nil, "nothing is denied")
    }
}
