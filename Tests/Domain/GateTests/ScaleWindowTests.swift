import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Growth of pools within a window")
struct ScaleWindowTests {
    /// The earlier sizes of a pool, by minutes before now.
    static func history(_ steps: [(minutes: Int64, from: Int, to: Int)]) -> [ScaleRecord] {
        steps.map { step in
            var record = ScaleRecord()
            record.at = Fixture.now + .seconds(-60 * step.minutes)
            record.from = step.from
            record.to = step.to
            return record
        }
    }

    static func rules(
        _ from: Int, _ to: Int, _ records: [ScaleRecord], at now: Timestamp = Fixture.now,
        _ edit: (inout PolicyBounds) -> Void
    ) -> [RuleVerdict] {
        var change = Fixture.change(from: Fixture.pool(replicas: from), to: Fixture.pool(replicas: to))
        change.scaling = records
        return Gate.assess(Fixture.request([change]), in: Fixture.context([Fixture.bounds(edit)], now: now)).verdict
            .rules
    }

    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var from: Int
        var to: Int
        var records: [ScaleRecord]
        var step: Int?
        var factor: Int64?
        var window: DurationString?
        var denied: [String] = []
    }

    static let cases: [Case] = [
        Case(
            testDescription: "a small step after two of them is a big one", from: 6, to: 8,
            records: history([(10, 4, 6), (20, 2, 4)]), step: 4, denied: ["maxScaleStep"]),
        Case(
            testDescription: "the same when the first of them is longer ago than the window", from: 6, to: 8,
            records: history([(10, 4, 6), (61, 2, 4)]), step: 4),
        Case(
            testDescription: "exactly at the end of the window it counts no more", from: 6, to: 8,
            records: history([(10, 4, 6), (60, 2, 4)]), step: 4),
        Case(
            testDescription: "a longer window remembers longer", from: 6, to: 8,
            records: history([(10, 4, 6), (61, 2, 4)]), step: 4, window: .hours(2), denied: ["maxScaleStep"]),
        Case(
            testDescription: "without a window each change is by itself", from: 6, to: 8,
            records: history([(10, 4, 6), (20, 2, 4)]), step: 4, factor: 2, window: .seconds(0)),
        Case(
            testDescription: "small factors multiply", from: 6, to: 9, records: history([(1, 4, 6), (2, 3, 4)]),
            factor: 2, denied: ["maxScaleFactor"]),
        Case(
            testDescription: "a pool that was at none for a moment grows no faster", from: 0, to: 8,
            records: history([(1, 2, 0)]), factor: 2, denied: ["maxScaleFactor"]),
        Case(
            testDescription: "a pool that was let through for one node may not be at 64 at once", from: 1, to: 64,
            records: history([(1, 0, 1)]), factor: 2, denied: ["maxScaleFactor"]),
        Case(
            testDescription: "from none, and none before, only the step holds", from: 0, to: 4, records: [], step: 4,
            factor: 2),
        Case(
            testDescription: "what came down may not go up by more than the step", from: 2, to: 10,
            records: history([(5, 10, 2)]), step: 4, denied: ["maxScaleStep"]),
        Case(
            testDescription: "a step that no schema lets through is no room, and no end of the process", from: 6, to: 8,
            records: history([(1, 2, 6)]), step: .min, denied: ["valid", "maxScaleStep"]),
        Case(
            testDescription: "coming down is always allowed", from: 8, to: 3, records: history([(5, 0, 8)]), step: 0,
            factor: 1),
        Case(
            testDescription: "a change that leaves the count alone is none of growth", from: 8, to: 8,
            records: history([(5, 0, 8)]), step: 0, factor: 1),
        Case(
            testDescription: "a record without a time counts as one of now", from: 6, to: 8,
            records: [
                {
                    var record = ScaleRecord()
                    record.from = 2
                    record.to = 6
                    return record
                }()
            ], step: 4, denied: ["maxScaleStep"]),
        Case(
            testDescription: "a record of a clock that was ahead counts", from: 6, to: 8,
            records: history([(-30, 2, 6)]), step: 4, denied: ["maxScaleStep"]),
        Case(
            testDescription: "as many changes as are remembered, none of them to none", from: 6, to: 7,
            records: history((0..<64).map { (Int64($0) / 2, 6, 6) }), step: 4, factor: 2),
        Case(
            testDescription: "a full history that may hide how few there were beside none is no proof", from: 6, to: 7,
            records: history((0..<64).map { (Int64($0) / 2, $0 == 63 ? 0 : 6, 6) }), step: 8, factor: 2,
            denied: ["maxScaleFactor"]),
        Case(
            testDescription: "the same, where the oldest is longer ago than the window", from: 6, to: 7,
            records: history((0..<64).map { (Int64($0), $0 == 63 ? 0 : 6, 6) }), step: 4, factor: 2),
    ]

    @Test("growth counts from the fewest nodes within the window", arguments: cases)
    func window(_ example: Case) {
        let rules = Self.rules(example.from, example.to, example.records) { bounds in
            bounds.maxScaleStep = example.step
            bounds.maxScaleFactor = example.factor.map { FixedDecimal($0) }
            bounds.scaleWindow = example.window
        }
        #expect(rules.map(\.rule) == example.denied)
        #expect(rules.allSatisfy { $0.decision == .deny })
    }

    @Test("the denial has the size that growth counts from, and when the new size is allowed")
    func message() {
        let rules = Self.rules(6, 8, Self.history([(10, 4, 6), (20, 2, 4)])) { $0.maxScaleStep = 4 }
        #expect(
            rules.map(\.message) == [
                """
                GPUNodePool h100 scales up by 6 nodes, which exceeds the limit of 4 set by maxScaleStep of policy guard; it had 2 within the last \
                1h, and can scale up to 8 after \(Fixture.now + .seconds(40 * 60))
                """
            ])
        let later = Self.rules(6, 8, Self.history([(10, 4, 6), (20, 2, 4)]), at: Fixture.now + .seconds(40 * 60)) {
            $0.maxScaleStep = 4
        }
        #expect(later.isEmpty)
    }

    @Test("several small steps within the window count as one", arguments: 0..<50)
    func partition(seed: Int) {
        // From 2 nodes in steps of 1 to 3 as long as they are admitted, with smaller sizes between them.
        var random = UInt64(seed) &* 2_862_933_555_777_941_757 &+ 3_037_000_493
        func next(_ bound: UInt64) -> Int {
            random = random &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
            return Int((random >> 33) % bound)
        }
        var (nodes, records): (Int, [ScaleRecord]) = (2, [])
        for minute in 0..<50 {
            let now = Fixture.now + .seconds(Int64(minute) * 60)
            let wanted = next(4) == 0 ? max(1, nodes - next(3)) : nodes + 1 + next(3)
            let rules = Self.rules(nodes, wanted, records, at: now) {
                $0.maxScaleStep = 5
                $0.maxScaleFactor = FixedDecimal(3)
            }
            guard rules.isEmpty else { continue }
            var record = ScaleRecord()
            (record.at, record.from, record.to) = (now, nodes, wanted)
            records.insert(record, at: 0)
            nodes = wanted
            #expect(nodes <= 2 + 5 && nodes <= 2 * 3)
        }
    }

    @Test("a full history never allows more growth")
    func flapping() {
        var records: [ScaleRecord] = []
        records.record(from: 2, to: 4, at: Fixture.now + .seconds(-3_000))
        for second in 0..<200 {
            records.record(
                from: 4 + second % 2, to: 5 - second % 2, at: Fixture.now + .seconds(-2_900 + Int64(second)))
        }
        #expect(records.count == 64)
        #expect(Self.rules(4, 8, records) { $0.maxScaleStep = 4 }.map(\.rule) == ["maxScaleStep"])
        #expect(Self.rules(4, 6, records) { $0.maxScaleStep = 4 }.isEmpty)
        #expect(Self.rules(4, 6, records) { $0.maxScaleFactor = FixedDecimal(2) }.map(\.rule) == ["maxScaleFactor"])
    }

    @Test("the history of a pool is not part of the plan's digest")
    func digest() {
        var change = Fixture.change(to: Fixture.pool(replicas: 3))
        let before = Gate.assess(Fixture.request([change]), in: Fixture.context()).plan.digest
        change.scaling = Self.history([(1, 2, 2)])
        change.nodes = 2
        #expect(Gate.assess(Fixture.request([change]), in: Fixture.context()).plan.digest == before)
    }

    @Test(
        "deleting a pool is Destructive while it has admitted or existing nodes",
        arguments: [
            (2, nil, Impact.destructive), (2, 0, .destructive), (0, 3, .destructive), (0, 0, .medium),
            (0, nil, .medium), (nil, 3, .destructive), (nil, nil, .low),
        ] as [(Int?, Int?, Impact)])
    func deletion(admitted: Int?, there: Int?, impact: Impact) {
        var change = Fixture.change(from: admitted.map { Fixture.pool(replicas: $0) }, to: nil as GPUNodePoolSpec?)
        change.targetUID = "uid-h100"
        change.nodes = there
        #expect(Gate.assess(Fixture.request([change]), in: Fixture.context()).plan.impact == impact)
    }

    @Test("a scaleWindow needs no bound on growth, because steps add up within it, too")
    func loneWindow() {
        let policy = Fixture.bounds { $0.scaleWindow = .hours(1) }
        #expect(policy.problems.isEmpty)
    }
}
