import Controllers
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Providers
import Synchronization
import Testing

@Suite("Money is reserved before it is spent", .timeLimit(.minutes(15)))
struct ReservationScenarioTests {
    private static let count = 12

    /// Creates pools with 1 node. A second node costs 80 USD more per hour.
    private func setUp(_ stage: SpendStage, count: Int = count, _ budget: @Sendable (inout Budget) -> Void) async throws
    {
        try await stage.setUp(budget)
        for index in 0..<count { try await stage.scenario.addPool("pool-\(index)", floor: 1) }
    }

    private func submit(_ stage: SpendStage, _ index: Int) async throws -> ObjectKey {
        try await stage.scenario.submit([.scale("pool-\(index)", to: 2)], as: "task-\(index)")
    }

    private func nodes(_ stage: SpendStage, count: Int = count) async throws -> Int {
        var nodes = 0
        for index in 0..<count { nodes += try await stage.admitted("pool-\(index)") }
        return nodes
    }

    static let budgets: [(String, @Sendable (inout Budget) -> Void)] = [
        ("hour", { $0.maxHourly = Money(80 * 17) }),
        // 17 nodes for a whole day.
        ("day", { $0.maxDaily = Money(80 * 17 * 24) }),
        ("month", { $0.maxMonthly = Money(80 * 17 * 744) }),
    ]

    @Test("of many tasks at the same time, only those are admitted that fit the budget", arguments: budgets.indices)
    func together(budget: Int) async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await setUp(stage, Self.budgets[budget].1)
                var tasks: [ObjectKey] = []
                for index in 0..<Self.count { tasks.append(try await submit(stage, index)) }
                var ends: [TaskPhase: Int] = [:]
                for task in tasks {
                    if let phase = try await stage.expectEnd(task) { ends[phase, default: 0] += 1 }
                }
                #expect(ends == [.succeeded: 5, .denied: 7])
                #expect(try await nodes(stage) == 17)
            }
            // The next update releases the reservations.
            try await stage.time.advance(by: 60)
            try await stage.withController {
                let ledger = try await stage.expectCounted()
                #expect(ledger.status.reservations.isEmpty && ledger.status.reserved == .zero)
            }
        }
    }

    static let leasedBudgets: [@Sendable (inout Budget) -> Void] = [
        { $0.maxHourly = Money(400) }, { $0.maxDaily = Money(400) }, { $0.maxMonthly = Money(400) },
    ]

    @Test(
        "of many leases at the same time, only those are admitted that fit the budget for their duration",
        arguments: budgets.indices)
    func leased(budget: Int) async throws {
        try await SpendStage.open { stage in
            try await stage.withController {
                try await stage.setUp(Self.leasedBudgets[budget])
                for index in 0..<Self.count {
                    try await stage.cluster.apply(
                        GPUNodePool.make("pool-\(index)", in: Scenario.namespace, floor: 0))
                    try await stage.cluster.expectReason(
                        "Ready", of: GPUNodePool.self, stage.scenario.key("pool-\(index)"))
                }
                var tasks: [ObjectKey] = []
                for index in 0..<Self.count {
                    // One node costs 80 USD for this hour. A permanent node would exceed the daily budget.
                    tasks.append(
                        try await stage.scenario.submit([.scale("pool-\(index)", to: 1)], as: "task-\(index)") {
                            $0.spec.lease = .hours(1)
                        })
                }
                var ends: [TaskPhase: Int] = [:]
                for task in tasks {
                    if let phase = try await stage.expectEnd(task) { ends[phase, default: 0] += 1 }
                }
                #expect(ends == [.succeeded: 5, .denied: 7])
            }
        }
    }

    @Test("if a controller is killed between the reservation and the admission, the reservation is released later")
    func crash() async throws {
        try await SpendStage.open { stage in
            try await stage.withController { try await setUp(stage, count: 2) { $0.maxHourly = Money(80 * 3) } }
            let lost = try await submit(stage, 0)
            let (crashes, crash) = AsyncStream.makeStream(of: Void.self)
            let faulty = FaultyAccess(stage.cluster.controller.access) { moment, call in
                guard moment == .before, try await Self.isAdmission(call, of: lost, stage) else { return }
                crash.yield()
                throw Crash()
            }
            try await stage.withController(faulty) { for await _ in crashes { break } }
            #expect(try await stage.ledger()?.status.reservations.map(\.holder) == ["AgentTask/checkout-prod/task-0"])
            #expect(try await stage.cluster.read(AgentTask.self, lost)?.status.admission == nil)
            // Delete the task, because another one needs its part of the budget.
            let uid = try #require(try await stage.cluster.read(AgentTask.self, lost)?.metadata.uid)
            try await stage.cluster.access.delete(
                ResourceReference(kind: AgentTask.kind, key: lost), uid: uid, resourceVersion: nil)
            try await stage.withController {
                let end = try await stage.expectEnd(try await submit(stage, 1))
                #expect(end == .succeeded)
            }
            #expect(try await nodes(stage, count: 2) == 3)
        }
    }

    @Test("a leader that was replaced during an admission does not admit, however late its write arrives")
    func deposed() async throws {
        try await SpendStage.open { stage in
            // There is room for one of two tasks.
            try await stage.withController { try await setUp(stage, count: 2) { $0.maxHourly = Money(80 * 3) } }
            let first = try await submit(stage, 0)
            let (arrivals, arrival) = AsyncStream.makeStream(of: Void.self)
            let (releases, release) = AsyncStream.makeStream(of: Void.self)
            let isHeld = Mutex(false)
            let slow = FaultyAccess(stage.cluster.controller.access) { moment, call in
                guard moment == .before, try await Self.isAdmission(call, of: first, stage),
                    isHeld.withLock({ held -> Bool in
                        defer { held = true }
                        return !held
                    })
                else { return }
                arrival.yield()
                for await _ in releases { break }
            }
            try await stage.withController(slow) {
                for await _ in arrivals { break }
                #expect(try await stage.ledger()?.status.reservations.count == 1)
                // Another controller leads now, while the first one's write is delayed.
                try await stage.withController {
                    let second = try await submit(stage, 1)
                    let ends = [try await stage.expectEnd(second), try await stage.expectEnd(first)]
                    #expect(ends.contains(.succeeded) && ends.contains(.denied))
                }
                release.yield()
                release.finish()
                #expect(try await nodes(stage, count: 2) == 3)
            }
            try await stage.withController { _ = try await stage.expectEnd(first) }
            #expect(try await nodes(stage, count: 2) == 3)
        }
    }

    @Test("two controllers that both act as the leader admit no more than one")
    func two() async throws {
        try await SpendStage.open { stage in
            try await stage.withController { try await setUp(stage) { $0.maxMonthly = Money(80 * 17 * 744) } }
            try await stage.withController {
                try await stage.withController {
                    var tasks: [ObjectKey] = []
                    for index in 0..<Self.count { tasks.append(try await submit(stage, index)) }
                    for task in tasks { _ = try await stage.expectEnd(task) }
                    #expect(try await nodes(stage) <= 17)
                }
            }
        }
    }

    private struct Crash: Error {}

    /// Whether the call admits a task that has a reservation.
    private static func isAdmission(_ call: FaultyAccess.Call, of task: ObjectKey, _ stage: SpendStage) async throws
        -> Bool
    {
        guard case .merge(let address, .status) = call, address.kind == AgentTask.kind, address.key == task else {
            return false
        }
        return try await stage.ledger()?.status.reservations.contains { $0.holder.hasSuffix("/\(task.name)") } == true
    }
}
