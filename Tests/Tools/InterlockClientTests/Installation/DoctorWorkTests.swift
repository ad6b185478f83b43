import JSON
import KubeCore
import Testing

@testable import InterlockClient

@Suite("What doctor says about the leader's work and about storage")
struct DoctorWorkTests {
    private let now = Timestamp(seconds: 1_800_000_000)

    @Test("a leader that renews its lock without working is a problem; an earlier leader's report does not count")
    func leader() {
        let report = #"{"holder":"a","faults":{"NoProgress":"2027-01-15T08:00:00Z"}}"#
        func findings(holder: JSONValue) -> [DoctorFinding] {
            let lease: JSONValue = [
                "metadata": ["annotations": ["interlock.dev/health": .string(report)]],
                "spec": ["holderIdentity": holder, "renewTime": .string("\(now)")],
            ]
            return Diagnosis.work(ofLeader: lease, in: "system", now: now)
        }
        #expect(findings(holder: "a").map(\.state) == [.problem])
        #expect(findings(holder: "a").first?.message.hasPrefix("LeaderNotReconciling") == true)
        #expect(findings(holder: "b").map(\.state) == [.ok])
    }

    private func tasks(perDay: Int, days: Int, under spec: JSONValue = [:]) -> DoctorFinding {
        var storage = TaskStorage()
        for index in 0..<perDay * days { storage.add(bytes: 5_600, age: .seconds((index + 1) * 86_400 / perDay)) }
        return Diagnosis.taskStorage(storage, policies: [["spec": spec]])
    }

    @Test("it warns weeks before tasks fill their storage, unless an enforced retention keeps them small")
    func taskStorage() {
        #expect(tasks(perDay: 0, days: 0).state == .ok && tasks(perDay: 50, days: 30).state == .ok)
        #expect(tasks(perDay: 1_000, days: 10).message.contains("in about 38 days"))
        let retention: JSONValue = ["endedTasks": "30d"]
        #expect(tasks(perDay: 1_000, days: 10, under: ["retention": retention]).state == .ok)
        let audited: JSONValue = ["retention": retention, "enforcement": "Audit"]
        #expect(tasks(perDay: 1_000, days: 10, under: audited).state == .warning)
        #expect(tasks(perDay: 2_000, days: 30, under: ["retention": retention]).state == .warning)
    }

    @Test("it warns when less than a fifth of the journal's volume is free")
    func journal() {
        #expect(Diagnosis.journalStorage(available: 3 << 30, capacity: 10 << 30).state == .ok)
        #expect(Diagnosis.journalStorage(available: 1 << 30, capacity: 10 << 30).state == .warning)
    }
}
