import JSON
import KubeCore
import Summaries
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

    @Test("it warns when less than a fifth of the journal's volume is free, or it is full within a month")
    func journalVolume() {
        var volume = JournalReport.Volume(available: 3 << 30, capacity: 10 << 30)
        #expect(Diagnosis.journalStorage(volume).state == .ok)
        #expect(Diagnosis.journalStorage(.init(available: 1 << 30, capacity: 10 << 30)).state == .warning)
        (volume.bytesPerDay, volume.daysLeft) = (120 << 20, 25)
        let finding: DoctorFinding = Diagnosis.journalStorage(volume)
        #expect(finding.state == .warning && finding.message.contains("120 MiB a day, which leaves 25 days"))
    }

    @Test("a journal that cannot be written is a problem, and a gap or a restore is a warning for a week")
    func journal() {
        var report = ControllerReport()
        report.journal = JournalReport()
        func states(afterDays days: Int = 0) -> [DoctorFinding.State] {
            Diagnosis.journal(report, of: nil, now: now + .seconds(days * 86_400)).map(\.state)
        }
        #expect(states() == [.ok])
        report.journal?.history.lastGap = now
        report.journal?.history.lastRestore = now
        #expect(states() == [.ok, .warning, .warning] && states(afterDays: 7) == [.ok])
        report.faults = [.journalNotWritten: now]
        #expect(states(afterDays: 7) == [.problem])
    }

    @Test("a webhook that the leader reports as missing is a problem only until it is installed")
    func webhooks() {
        var report = ControllerReport()
        report.faults = [.guardMissing: now]
        #expect(Diagnosis.webhooks(in: report, installed: (writes: false, stamps: true)).map(\.state) == [.problem])
        #expect(Diagnosis.webhooks(in: report, installed: (writes: true, stamps: true)).isEmpty)
    }
}
