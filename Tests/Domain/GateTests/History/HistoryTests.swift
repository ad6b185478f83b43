import InterlockAPI
import KubeCore
import Seeds
import Testing

@testable import Gate

@Suite("The history of recent steps")
struct HistoryTests {
    private static let subjects: [History.Step.Subject] = [.size, .minimumSize, .cost, .operation(.restart)]

    @Test("in every window, a bounded history has no larger start, and no smaller sum or rate, than the whole one")
    func bounding() {
        var random = SeededGenerator()
        for _ in 0..<40 {
            var now: Timestamp = Fixture.now
            var whole = History(steps: [])
            var bounded = whole
            for _ in 0..<40 {
                now = now + .seconds(Int.random(in: 0...200, using: &random))
                func number() -> Int { .random(in: 0...20, using: &random) }
                let step = History.Step(
                    subject: Self.subjects[number() % 4], at: now, requester: ["ann", "bob"][number() % 2],
                    lowest: number(), highest: number(), count: number(), hourly: Money(Int64(number())))
                whole.record([step])
                bounded.record([step])
                bounded = bounded.bounded(to: 8)
                let window = DurationString.seconds(.random(in: 1...4_000, using: &random))
                let exact = whole.within(window, at: now).filter(step.merges).sum ?? step
                let kept = bounded.within(window, at: now).filter(step.merges).sum
                let isSafe: Bool? = kept.map {
                    $0.lowest <= exact.lowest && $0.highest >= exact.highest && $0.count >= exact.count
                        && $0.hourly >= exact.hourly
                }
                #expect(isSafe == true && bounded.steps.count <= 8, "seed \(random.seed)")
            }
        }
    }

    @Test("raising a workload's minimum does not push the start of its maximum out of the history")
    func minimumAndMaximum() {
        var stored: [WorkloadStep] = []
        stored.history.record([History.Step(at: Fixture.now, gpusBefore: 20)])
        for gpus in 1...WorkloadStep.maximumKept {
            stored.history.record([History.Step(subject: .minimumSize, at: Fixture.now, gpusBefore: gpus)])
        }
        #expect(stored.count == WorkloadStep.maximumKept)
        #expect(stored.filter { $0.isMinimum == nil }.map(\.gpus) == [20])
        #expect(stored.filter { $0.isMinimum == true }.map(\.gpus).min() == 1)
    }

    @Test("a full ledger drops Scale entries first, and forgets no operation that has a rate")
    func fullLedger() {
        var stored: [RecentOperation] = []
        let restart = History.Step(subject: .operation(.restart), at: Fixture.now, requester: "ann", count: 1)
        let scale = History.Step(subject: .operation(.scale), at: Fixture.now, name: "web", count: 1)
        stored.history.record([restart, scale] + Array(repeating: restart, count: 599))
        #expect(stored.count == RecentOperation.maximumKept && stored.allSatisfy { $0.operation == .restart })
        #expect(stored.history.sum?.count == 600)
    }

    @Test("a pool's records keep their values and their order when another is added")
    func stored() {
        var records: [ScaleRecord] = []
        records.record(from: 6, to: 2, at: Fixture.now)
        records[0].leasedSince = Fixture.now + .seconds(-60)
        let earlier: ScaleRecord = records[0]
        records.record(from: 2, to: 3, at: Fixture.now + .seconds(1))
        #expect(records.map(\.to) == [3, 2] && records.last == earlier)
    }
}
