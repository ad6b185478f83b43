import InterlockAPI
import JSON
import KubeCore
import Providers
import Testing

@testable import Controllers

/// Whether a pool is idle, since when, and whether that is long enough.
@Suite("Idleness: the machine")
struct IdlenessMachineTests {
    static let start = Timestamp(seconds: 1_795_000_000)

    static func at(_ minutes: Int) -> Timestamp { start + .seconds(60 * minutes) }

    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        /// Idle since and last checked, in minutes; nil without a check.
        var earlier: (since: Int?, seen: Int)?
        var use: PoolUse = .used(0, by: nil)
        var youngest: Int?
        var replicas = 6
        var floor = 1
        var admittedAt: Int?
        var lastNotIdle: Int?
        var now = 10
        var state: IdlenessMachine.State
        var since: Int?
        var scalesDown = false
    }

    static let cases: [Case] = [
        Case(testDescription: "the first idle check starts the time", state: .idle, since: 10),
        Case(testDescription: "use ends it", earlier: (0, 9), use: .used(0.05, by: nil), state: .busy),
        Case(
            testDescription: "a utilisation just below the threshold is idle", earlier: (0, 9),
            use: .used(0.049, by: nil),
            state: .idle, since: 0),
        Case(
            testDescription: "an unknown utilisation is not idle", earlier: (0, 9), use: .unknown("gone"),
            state: .unknown),
        Case(testDescription: "without a gap, the time continues", earlier: (2, 5), state: .idle, since: 2),
        Case(
            testDescription: "after a gap of more than five minutes, the time starts again", earlier: (0, 4),
            state: .idle, since: 10),
        Case(
            testDescription: "an observation without a start starts the time", earlier: (nil, 9), state: .idle,
            since: 10),
        Case(
            testDescription: "after an observation in the future, the time starts again", earlier: (0, 11),
            state: .idle, since: 10),
        Case(
            testDescription: "after an observation that started later than it was seen, the time starts again",
            earlier: (9, 8), state: .idle, since: 10),
        Case(
            testDescription: "an admission in between starts the time again", earlier: (0, 9), admittedAt: 7,
            state: .idle, since: 7),
        Case(
            testDescription: "an earlier admission does not change the start", earlier: (5, 9), admittedAt: 3,
            state: .idle,
            since: 5),
        Case(
            testDescription: "an admission in the future cannot move the start beyond now", earlier: (0, 9),
            admittedAt: 50, state: .idle, since: 10),
        Case(
            testDescription: "a busy check counts, even if its result was not written", earlier: (0, 9),
            lastNotIdle: 8, state: .idle, since: 8),
        Case(testDescription: "a young node is not idle yet", earlier: (0, 9), youngest: 1, state: .busy),
        Case(testDescription: "a node of ten minutes counts", earlier: (0, 9), youngest: 0, state: .idle, since: 0),
        Case(testDescription: "a node from the future is young", earlier: (0, 9), youngest: 20, state: .busy),
        Case(
            testDescription: "a pool at its floor has no node to remove", earlier: (0, 9), replicas: 1, state: .atFloor
        ),
        Case(testDescription: "a pool below its floor has none either", earlier: (0, 9), replicas: 0, state: .atFloor),
        Case(
            testDescription: "it keeps its nodes just before the end of the time", earlier: (-49, 9), state: .idle,
            since: -49),
        Case(
            testDescription: "it scales down at the end of the time", earlier: (-50, 9), state: .idle, since: -50,
            scalesDown: true),
        Case(
            testDescription: "the end of the time does not count while the utilisation is unknown", earlier: (-50, 9),
            use: .unknown("gone"),
            state: .unknown),
    ]

    @Test("each check has the expected result", arguments: cases)
    func finding(_ given: Case) throws {
        let criteria = try #require(
            try IdlenessCriteria(for: Self.pool(retireAfterIdle: .hours(1)), under: [], namespaceLabels: [:]))
        var earlier: IdleObservation?
        if let seen = given.earlier {
            earlier = IdleObservation()
            earlier?.since = seen.since.map(Self.at)
            earlier?.observedAt = Self.at(seen.seen)
        }
        let check = IdlenessMachine.Check(
            use: given.use, youngest: given.youngest.map { PoolMachine.node("gpu-1", created: Self.at($0)) },
            replicas: given.replicas, floor: given.floor, admittedAt: given.admittedAt.map(Self.at),
            lastNotIdle: given.lastNotIdle.map(Self.at), at: Self.at(given.now))
        let finding = IdlenessMachine(criteria: criteria).finding(after: earlier, check)
        #expect(finding.state == given.state)
        #expect(finding.observation.since == given.since.map(Self.at))
        #expect(finding.mustScaleDown == given.scalesDown)
        #expect(finding.observation.observedAt == check.at)
        if case .unknown = given.use { #expect(finding.observation.percent == nil) }
        #expect(finding.observation.message?.isEmpty == false)
    }

    static func pool(retireAfterIdle: DurationString?) -> GPUNodePool {
        var spec = GPUNodePoolSpec()
        spec.floor = 1
        spec.retireAfterIdle = retireAfterIdle
        spec.provider.none = [:]
        var pool = GPUNodePool(metadata: ObjectMeta(name: "h100", namespace: "ml"), spec: spec)
        pool.status.admitted = spec
        return pool
    }
}

extension PoolMachine {
    static func node(
        _ name: String, created: Timestamp = IdlenessMachineTests.start, isReady: Bool = true
    ) -> PoolMachine {
        PoolMachine(name: name, uid: name, created: created, isReady: isReady, isDraining: false)
    }
}
