import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers

/// Random runs of controllers over a few weeks. Users and agents act while a controller runs and while none does;
/// prices, budgets and clocks change; controllers are killed at random writes.
///
/// The seed determines the actions, but not the order in which a controller processes them.
struct SpendLife {
    struct Dice: RandomNumberGenerator {
        var names: SeededNames
        mutating func next() -> UInt64 { names.next() }
    }

    static let pools = ["a", "b", "c"]
    /// In the future, because objects must not be created after the time of the test.
    static let start = "2126-11-28T21:17:05Z"
    private static let gaps: [Int64] = [0, 1, 59, 61, 600, 3_599, 20_000, 40_000, 90_061, 200_000]

    let seed: UInt64
    let stage: SpendStage
    let witness: SpendWitness
    var random: Dice
    var tasks = 0

    static func run(seed: UInt64, lives: Int) async throws -> (tally: SpendTally, violations: [String]) {
        try await TestCluster.withDevCluster(patience: .seconds(20)) { cluster in
            let time = StageTime(Self.start)
            let witness = SpendWitness(time)
            let people = TestCluster.Connection(
                access: WitnessedAccess(base: cluster.access, witness: witness), sources: cluster.sources,
                events: cluster.admin.events)
            let watched = TestCluster(admin: people, controller: cluster.controller, patience: cluster.patience)
            let stage = SpendStage(scenario: Scenario(cluster: watched), time: time)
            var life = SpendLife(
                seed: seed, stage: stage, witness: witness, random: Dice(names: SeededNames(seed: seed)))
            try await life.begin()
            for number in 1...lives where witness.violations.isEmpty { try await life.live(number) }
            if witness.violations.isEmpty { try await life.end() }
            return (witness.read(\.tally), witness.violations)
        }
    }

    private mutating func begin() async throws {
        enter("the beginning")
        try await withController(ControllerFate(at: .max, .before)) { [stage, witness] in
            let scenario = stage.scenario
            try await stage.cluster.createNamespace(Scenario.namespace)
            try await stage.cluster.apply(
                Self.prices(10, then: 7, from: Timestamp(parsing: "2126-12-01T01:00:00Z")))
            for policy in [Self.guarding(800), Self.few(12_000, 400_000), Self.people] {
                try await stage.cluster.apply(policy)
                try await stage.cluster.expectReason("Valid", of: GuardPolicy.self, policy.key)
            }
            for agent in [scenario.agent, "tuner"] {
                try await stage.cluster.apply(AgentConfig.make(agent, in: Scenario.namespace))
                try await stage.cluster.expectReason("Delivered", of: AgentConfig.self, scenario.key(agent))
            }
            try await witness.expect("ledgers to be counted") { $0.books.count == 3 && $0.isCounted }
            for pool in Self.pools {
                try await stage.cluster.apply(
                    GPUNodePool.make(pool, in: Scenario.namespace, floor: 1) {
                        $0.metadata.labels = ["counted": pool == "c" ? "hourly" : "daily"]
                    })
                try await stage.cluster.expectReason("Ready", of: GPUNodePool.self, scenario.key(pool))
            }
            // The model needs the pools to exist before it reads the bounds.
            try await stage.cluster.apply(Self.people)
        }
    }

    /// Actions without a controller, one run of a controller, and the time until the next run.
    private mutating func live(_ number: Int) async throws {
        enter("life \(number)")
        for _ in 0..<Int.random(in: 0...2, using: &random) { try await action(isAlive: false).done(by: self) }
        var actions = (0..<Int.random(in: 2...8, using: &random)).map { _ in action(isAlive: true) }
        if witness.lateWrites > 0 { actions.insert(.release, at: Int.random(in: 0...actions.count, using: &random)) }
        if Bool.random(using: &random) { actions.insert(.count, at: 0) }
        let isKilled = Int.random(in: 0..<3, using: &random) > 0
        let fate = ControllerFate(
            at: isKilled ? Int.random(in: 1...(Bool.random(using: &random) ? 15 : 60), using: &random) : .max,
            ControllerFate.Blow.allCases.randomElement(using: &random) ?? .before)
        try await withController(fate) { [self, actions] in
            try await expectUndecidedApprovals()
            for action in actions { try await action.done(by: self) }
            try await witness.expect("everything to be settled") { $0.isSettled }
        }
        // Delayed writes of this run arrive in the next one.
        while witness.lateWrites > 0, witness.lateWrites > fate.lateWrites { await witness.release() }
        try await pass()
    }

    /// Reconciles everything once more. No stale reservation may remain.
    private mutating func end() async throws {
        while witness.read(\.isBehindLedgers) {
            try await stage.time.advance(by: 600)
            witness.record(mayRise: true) { _ in }
        }
        for round in 1...2 {
            enter("the end, \(round)")
            try await stage.time.advance(by: 61)
            witness.record(mayRise: true) { _ in }
            try await withController(ControllerFate(at: .max, .before)) { [self] in
                try await expectUndecidedApprovals()
                try await witness.expect("everything to be settled") { $0.isSettled && $0.isCounted }
                if round == 1 { return }
                try await witness.expect("no stale reservation to remain") { $0.staleReservations.isEmpty }
            }
        }
    }

    private func expectUndecidedApprovals() async throws {
        if witness.read({ $0.undecided.isEmpty || $0.isBehindLedgers }) { return }
        try await witness.expect("earlier approvals to be seen") { model in
            model.undecided.allSatisfy { $0.isSeen(in: model) }
        }
        witness.record { $0.undecided = [] }
    }

    private func enter(_ place: String) { witness.enter("seed \(seed), \(place) at \(stage.time.now)") }

    /// Moves the clock, mostly forwards. Leases that should end meanwhile do not end.
    private mutating func pass() async throws {
        var gap = Self.gaps.randomElement(using: &random) ?? 1
        // Writes that are under way contain the present time.
        if witness.lateWrites > 0 {
            gap = 0
        } else if Int.random(in: 0..<8, using: &random) == 0 {
            gap = -min(
                stage.time.now.seconds - witness.read(\.birth),
                Int64.random(in: 1...(Bool.random(using: &random) ? 500 : 4_000), using: &random))
        }
        let (before, outlived) = (stage.time.now.seconds, stage.time.now.seconds + gap)
        let mayRise = witness.read { model in
            model.price(at: before + gap) > model.price(at: before)
                || model.isBeyond || model.pools.values.contains { $0.leases.contains { $0.until < outlived } }
        }
        try await stage.time.advance(by: gap)
        witness.record(mayRise: mayRise) { $0.tally.clocksBack += gap < 0 ? 1 : 0 }
    }

    /// Runs a controller until `body` has ended or the controller is killed.
    private func withController(_ fate: ControllerFate, _ body: @escaping @Sendable () async throws -> Void)
        async throws
    {
        let access = WitnessedAccess(base: stage.cluster.controller.access, witness: witness, fate: fate)
        witness.record(mayRise: true) { $0.begin() }
        try await stage.withController(access) {
            try await withThrowingTaskGroup(of: Void.self) { group in
                group.addTask { for await _ in fate.ends { return } }
                group.addTask(operation: body)
                let first = await group.nextResult()
                group.cancelAll()
                while await group.nextResult() != nil {}
                // If the controller was killed, failures of `body` do not matter.
                if !fate.isStruck { try first?.get() }
            }
        }
        // These writes contain the time of their decision, and the clock may be set back before the next run.
        try await witness.expect("what was under way to arrive") { $0.inProgress == 0 }
        witness.record(mayRise: true) { model in
            model.end()
            model.tally.steps += 1
            model.tally.kills += fate.isStruck ? 1 : 0
        }
    }
}
