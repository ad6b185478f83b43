import FoundationEssentials
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Seeds
import Testing

@testable import Controllers

/// Between a plan, its approval and its write, the world changes at random. The model knows only what an approver would
/// check: the price, the rules, and the number of busy nodes.
@Suite("An approval and its terms", .timeLimit(.minutes(15)))
struct TermsPropertyTests {
    private static let seeds: [UInt64] =
        ProcessInfo.processInfo.environment["INTERLOCK_TEST_SEED"].flatMap(UInt64.init).map { [$0] }
        ?? (0..<(ProcessInfo.processInfo.environment["INTERLOCK_TEST_RUNS"].flatMap(Int.init) ?? 5)).map { _ in
            .random(in: 0...0xFFFF_FFFF)
        }

    private struct World: Sendable {
        /// Of a GPU, from `riseAt` on. Before that, it costs 1 less.
        var price = 10
        var message = "is watched"
        var quorum = "true"
        var busyNodes = 1

        /// Everything but the text of the message can leave the terms.
        mutating func change(_ random: inout SeededGenerator) {
            switch Int.random(in: 0..<6, using: &random) {
            case 0, 1: price = Int.random(in: 8...12, using: &random)
            case 2, 3: message += " closely"
            case 4: busyNodes = Int.random(in: 0...2, using: &random)
            default: if Int.random(in: 0..<3, using: &random) == 0 { quorum = "1 == 1" }
            }
        }

        func policy(_ spec: inout GuardPolicySpec) {
            spec.approvals = [.make(quorum: 1, when: quorum)]
            var rule = RuleValidation()
            (rule.name, rule.expression, rule.message) = ("watched", "false", message)
            rule.decision = .requireApproval
            spec.rules = PolicyRules()
            spec.rules?.validations = [rule]
        }

        /// - Parameter riseAt: a date within a lease, so that its worst case moves with the clock.
        func prices(riseAt: Timestamp?) -> PriceBook {
            var book = PriceBook.make(hourly: "\(price)")
            guard let riseAt else { return book }
            var earlier = book.spec.prices[0]
            (earlier.hourly, earlier.until) = (Money(Int64(price - 1)), riseAt)
            book.spec.prices[0].from = riseAt
            book.spec.prices.append(earlier)
            return book
        }
    }

    private static func publish(_ world: World, riseAt: Timestamp?, on stage: WriteStage) async throws {
        try await stage.cluster.apply(world.prices(riseAt: riseAt))
        try await stage.cluster.expectReason("Valid", of: PriceBook.self, ObjectKey(name: "list"))
        try await stage.policy(world.policy)
    }

    /// Changes the world a few times, each time under a new leader.
    private static func stir(
        _ world: inout World, riseAt: Timestamp? = nil, _ leases: LeaseScenario, _ random: inout SeededGenerator
    ) async throws {
        for _ in 0..<Int.random(in: 1...2, using: &random) {
            for _ in 0..<2 { world.change(&random) }
            let seconds = Int.random(in: 0...600, using: &random)
            try await WriteStage.lead(leases) { [world] stage in
                try await publish(world, riseAt: riseAt, on: stage)
                try await leases.clock.advance(by: .seconds(seconds))
            }
        }
    }

    /// Approves the plan that was seen, and returns whether that admits the task.
    private static func isAdmitted(_ seen: AgentTask, in scenario: Scenario) async throws -> Bool {
        try await ControllerCaches.catchUp()
        try await scenario.approve(seen.key, by: "alice", digest: try #require(seen.status.plan?.digest))
        let task = try await scenario.cluster.expect(AgentTask.self, seen.key, to: "weigh the approval") {
            $0.status.admission != nil || $0.status.approvals?.given.contains { !$0.counts } == true
        }
        return task.status.admission != nil
    }

    @Test("it admits a lease if and only if the rules are the same and the price is no higher", arguments: seeds)
    func lease(seed: UInt64) async throws {
        try await LeaseScenario.withCluster { leases in
            var (random, world) = (SeededGenerator(seed: seed), World())
            let (shown, riseAt) = (world, (leases.clock.time + .seconds(7_200)).withoutFraction)
            let seen = try await WriteStage.lead(leases) { stage in
                try await leases.setUp()
                try await Self.publish(shown, riseAt: riseAt, on: stage)
                return try await leases.cluster.expectPhase(.awaitingApproval, of: leases.lease(5))
            }
            try await Self.stir(&world, riseAt: riseAt, leases, &random)
            let isAdmitted = try await WriteStage.lead(leases) { _ in
                try await Self.isAdmitted(seen, in: leases.scenario)
            }
            let isWithin = world.price <= shown.price && world.quorum == shown.quorum
            #expect(isAdmitted == isWithin, "INTERLOCK_TEST_SEED=\(seed): \(world)")
        }
    }

    @Test("it admits a scale-down if and only if the rules are the same and no more nodes are busy", arguments: seeds)
    func scaleDown(seed: UInt64) async throws {
        try await BillScenario.run(busy: 2) { bill, _ in
            var (random, world) = (SeededGenerator(seed: seed), World())
            let (shown, scenario) = (world, bill.scenario.base)
            try await bill.addPool(of: BillScenario.large) { $0.replicas = 2 }
            try await bill.expectNodes(2)
            let nodes = try await bill.machines().map(\.name)
            try await scenario.policy(shown.policy)
            try await bill.addPod("first", on: nodes[0], gpus: 8)
            try await ControllerCaches.catchUp()
            let seen = try await bill.ask("empty", for: ["replicas": 0])
            try await bill.delete(.pod, "first")
            for _ in 0..<6 { world.change(&random) }
            for node in nodes.shuffled(using: &random).prefix(world.busyNodes) {
                try await bill.addPod("on-\(node)", on: node, gpus: .random(in: 1...8, using: &random))
            }
            try await scenario.policy(world.policy)
            try await bill.scenario.skip(.seconds(Int.random(in: 0...600, using: &random)))
            let isWithin = world.busyNodes <= shown.busyNodes && world.quorum == shown.quorum
            #expect(try await Self.isAdmitted(seen, in: scenario) == isWithin, "INTERLOCK_TEST_SEED=\(seed): \(world)")
        }
    }

    @Test(
        "it lets a direct write pass if and only if that stays within them, and one write is stored", arguments: seeds)
    func write(seed: UInt64) async throws {
        try await LeaseScenario.withCluster { leases in
            var (random, world) = (SeededGenerator(seed: seed), World())
            let (shown, four) = (world, WriteStage.replicas(4))
            let seen = try await WriteStage.lead(leases) { stage in
                try await stage.setUp()
                try await Self.publish(shown, riseAt: nil, on: stage)
                try await stage.write(four)
                return try await stage.waitingTask()
            }
            try await Self.stir(&world, leases, &random)
            let isAdmitted = try await WriteStage.lead(leases) { _ in
                try await Self.isAdmitted(seen, in: leases.scenario)
            }
            let approved = world
            #expect(
                isAdmitted == (approved.price <= shown.price && approved.quorum == shown.quorum),
                "INTERLOCK_TEST_SEED=\(seed): \(world)")
            // Otherwise a falling price would still admit the task, at a moment that the model cannot know.
            if isAdmitted { try await Self.stir(&world, leases, &random) }
            let stored = try await Self.storedWrites(of: four, leases, &random)
            #expect(
                stored == (isAdmitted && world.price <= shown.price ? 1 : 0),
                "INTERLOCK_TEST_SEED=\(seed): \(approved), then \(world)")
        }
    }

    /// The agent sends its write again and again, and a person reverts each one that is stored. Some attempts are
    /// rejected, some race, and some are stored only after their leader has gone.
    private static func storedWrites(of patch: JSONValue, _ leases: LeaseScenario, _ random: inout SeededGenerator)
        async throws -> Int
    {
        var (stored, late) = (0, [WriteStage.Attempt]())
        for term in 0..<3 {
            try await WriteStage.lead(leases) { stage in
                func store(_ attempts: [WriteStage.Attempt]) async throws {
                    for attempt in attempts where try await stage.store(attempt) {
                        stored += 1
                        try await stage.edit(WriteStage.replicas(2))
                    }
                }
                try await store(late)
                late = []
                switch term == 2 ? 0 : Int.random(in: 0..<4, using: &random) {
                case 0: for _ in 0..<2 { try await store([stage.attempt(patch)]) }
                case 1: try await store([stage.attempt(patch), stage.attempt(patch)])
                case 2: late = [try await stage.attempt(patch)]
                default: _ = try await stage.attempt(patch)
                }
            }
        }
        return stored
    }
}
