import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Gate

@Suite("The pods of Jobs that have started or wait in a queue")
struct JobShapeTests {
    private static func job(_ spec: JSONValue, queue: String? = nil, status: JSONValue = [:]) -> JSONValue {
        let labels: [String: String] = queue.map { ["kueue.x-k8s.io/queue-name": $0] } ?? [:]
        return [
            "apiVersion": "batch/v1", "kind": "Job", "status": status,
            "metadata": ["name": "tune", "namespace": "shop", "uid": "j", "labels": labels.json],
            "spec": WorkloadWorld.spec(1).merging(patch: ["replicas": .null]).merging(patch: spec),
        ]
    }

    private func change(_ old: JSONValue, to new: JSONValue) -> TargetChange {
        ObjectWrite(from: old, to: new).change(named: "write")
    }

    private func pods(_ old: JSONValue, to new: JSONValue, status: JSONValue) -> [Int] {
        let shapes = WorkloadKinds.builtIn.shapes(
            of: change(Self.job(old, status: status), to: Self.job(new, status: status)))
        return [shapes.before, shapes.after].map { $0?.podSets.first?.count ?? 0 }
    }

    @Test("shards that have succeeded do not count")
    func shards() {
        let ten: JSONValue = ["parallelism": 10, "completions": 10]
        #expect(pods(["parallelism": 2, "completions": 10], to: ten, status: ["succeeded": 7]) == [2, 3])
        #expect(pods(["parallelism": 4], to: ["parallelism": 5], status: ["succeeded": 2]) == [4, 5])
        let late: JSONValue = ["succeeded": 5, "completedIndexes": "5,6-9"]
        #expect(pods(ten, to: ["parallelism": 5, "completions": 5], status: late) == [5, 5])
        #expect(pods(ten, to: ["parallelism": 20, "completions": 20], status: late) == [5, 15])
    }

    @Test("a new spec for a Job that has ended counts in full")
    func ended() {
        let status: JSONValue = ["succeeded": 4, "conditions": [["type": "Complete", "status": "True"]]]
        let spec: JSONValue = ["parallelism": 4, "completions": 4]
        #expect(pods(spec, to: spec.merging(patch: ["backoffLimit": 1]), status: status) == [0, 4])
    }

    @Test("a suspended Job with a queue waits, and resuming it or changing its queue is growth")
    func waiting() throws {
        let waiting = Self.job(["suspend": true], queue: "small")
        let running = Self.job(["suspend": false], queue: "small")
        let shapes = WorkloadKinds.builtIn.shapes(of: change(waiting, to: running))
        let before = try #require(shapes.before)
        #expect(before.isWaiting && before.queue == "small" && before.podSets.count == 1)
        #expect(shapes.after?.isWaiting == false)
        func mayGrow(_ old: JSONValue, _ new: JSONValue) -> Bool {
            WorkloadKinds.builtIn.mayGrow(by: [change(old, to: new)])
        }
        #expect(mayGrow(waiting, running))
        #expect(mayGrow(waiting, Self.job(["suspend": true], queue: "large")))
        #expect(mayGrow(Self.job(["suspend": true]), waiting))
        #expect(mayGrow(running, Self.job(["suspend": false])))
        #expect(!mayGrow(running, waiting))
        #expect(!mayGrow(waiting, Self.job(["suspend": true])))
    }
}
