import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("The revisions that were ready outlast a restart")
struct ReadyRevisionsTests {
    private static let database = WorkloadID(.statefulSet, "db")

    @discardableResult
    private func note(
        _ revision: String, at seconds: Int64, of workload: WorkloadID = database, in revisions: inout ReadyRevisions
    ) -> Bool {
        let ready: JSONValue = [
            "type": "Ready", "status": "True", "lastTransitionTime": Timestamp(seconds: seconds).json,
        ]
        let pod: JSONValue = [
            "metadata": ["labels": ["controller-revision-hash": .string(revision)]], "status": ["conditions": [ready]],
        ]
        return revisions.note(PackedJSON(pod), of: workload, in: "shop", among: NodeLoads())
    }

    @Test("a new process puts the record before what it has seen, and skips a damaged line")
    func restart() {
        var (first, second) = (ReadyRevisions(), ReadyRevisions())
        note("b", at: 20, in: &first)
        note("a", at: 10, in: &first)
        note("c", at: 30, in: &second)
        second.restore("shop/StatefulSet/db yesterday x y\n\n" + first.record)
        #expect(second.of(Self.database, in: "shop")?.ready == ["a", "b", "c"])
    }

    @Test("another pod of the same revision causes no write")
    func quiet() {
        var revisions = ReadyRevisions()
        #expect([10, 20].map { note("a", at: $0, in: &revisions) } == [true, false])
    }

    @Test("the record has the workloads that have changed last, and fits into a ConfigMap")
    func size() {
        var (first, second) = (ReadyRevisions(), ReadyRevisions())
        let workloads = (0..<2_500).map { WorkloadID(.statefulSet, String(repeating: "x", count: 245) + "\($0)") }
        for (index, workload) in workloads.enumerated() {
            for step in 0..<6 {
                note(String(repeating: "\(step)", count: 63), at: Int64(index * 6 + step), of: workload, in: &first)
            }
        }
        second.restore(first.record)
        #expect(first.record.utf8.count < 1_000_000)
        #expect(
            [0, 1_499, 1_500, 2_499].map { second.of(workloads[$0], in: "shop") != nil } == [false, false, true, true])
    }
}
