import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import ToolFixtures

@Suite("The decisions that objects record")
struct HistoryTests {
    private typealias Fixture = ApprovingFixture

    private func decisions(_ change: (inout AgentTask) -> Void) -> [String] {
        GuardedObject(Fixture.task("t", change)).history.map { "\($0.action.rawValue) \($0.by) \($0.outcome)" }
    }

    @Test("only what the controller counted is listed, and never an annotation")
    func counted() {
        let found = decisions {
            $0.metadata.annotations["approval.interlock.dev/carol"] = "approve \(Fixture.digest) forged"
            $0.status.phase = .denied
            $0.status.approvals?.given = [
                Fixture.approval(by: "alice"), Fixture.approval(by: "eve", counts: false),
                Fixture.approval(by: "bob", .deny), Fixture.approval(by: "mallory", .deny, counts: false),
            ]
        }
        #expect(found == ["Approved alice Denied", "Denied bob Denied"])
    }

    @Test("an approval that admitted an earlier plan is listed once, and without the change of the latest plan")
    func earlierPlan() throws {
        let used = Fixture.approval(by: "alice", counts: false) { $0.digest = Fixture.otherDigest }
        var copy = used
        copy.method = .unverified
        let task = Fixture.task {
            $0.status.approvals?.given = [copy, used]
            $0.status.approvals?.used = [UsedApproval.mark(of: used)]
        }
        let entries = GuardedObject(task).history
        let entry = try #require(entries.first)
        #expect(entries.count == 1 && entry.method == .apiServer && entry.outcome == "Admitted")
        #expect(entry.change == nil && entry.digest == Fixture.otherDigest)
    }

    @Test("an approval that has carried over to a later plan is listed once", arguments: [true, false])
    func carriedOver(isLatest: Bool) throws {
        let approval = Fixture.approval(by: "alice", counts: isLatest) { $0.digest = Fixture.otherDigest }
        let task = Fixture.task {
            $0.status.phase = .succeeded
            $0.status.approvals?.given = [approval]
            $0.status.approvals?.used = [UsedApproval.mark(of: approval)]
        }
        var occurrence = VerdictOccurrence()
        (occurrence.at, occurrence.name, occurrence.plan) = (Fixture.now, task.metadata.name, Fixture.digest)
        occurrence.answers = [RecordedAnswer(approval, on: Fixture.digest)]
        var group = VerdictGroup()
        (group.outcome, group.occurrences) = (.approved, [occurrence])
        var record = VerdictRecord(metadata: task.metadata)
        record.status.groups = [group]

        var history = History(.init(since: Timestamp(seconds: 0)))
        history.add(ListedObject(PackedJSON(task.json), kind: AgentTask.kind))
        history.add(try VerdictRecord(json: record.json))
        #expect(history.entries.map(\.outcome) == [isLatest ? "Succeeded" : "Admitted"])
        #expect((history.entries.first?.change != nil) == isLatest)
    }

    @Test("an admitted edit of a pool keeps its own requester while another edit is pending")
    func directEdit() throws {
        let used = Fixture.approval(by: "alice", counts: false) { $0.digest = Fixture.otherDigest }
        var pool = GPUNodePool(metadata: ObjectMeta(), spec: GPUNodePoolSpec(), status: GPUNodePoolStatus())
        pool.metadata.name = "h100"
        pool.metadata.annotations[InterlockKey.changedBy] = "dave"
        pool.status.plan = Fixture.task().status.plan
        pool.status.approvals = ApprovalStatus()
        pool.status.approvals?.given = [used]
        pool.status.approvals?.used = [UsedApproval.mark(of: used)]
        pool.status.admittedBy = AdmittedBy()
        pool.status.admittedBy?.digest = Fixture.otherDigest
        pool.status.admittedBy?.requester = "carol"
        let entry = try #require(GuardedObject(pool).history.first)
        #expect(entry.name == "pool/h100" && entry.requester == "carol" && entry.outcome == "Admitted")
    }

    @Test("a break-glass approval and its review are one entry each, however often they are recorded")
    func breakGlass() {
        var record = Fixture.emergency(by: "alice", reviewedBy: "bob")
        let review = Fixture.approval(by: "bob", counts: false) { $0.digest = record.digest }
        record.reviewed?.at = review.at
        var second = record
        second.policy = "other"
        let found = decisions {
            $0.status.breakGlass = [record, second]
            $0.status.approvals?.given = [
                Fixture.approval(by: "alice", .breakGlass) { $0.digest = record.digest }, review,
            ]
            $0.status.approvals?.used = [UsedApproval.mark(of: review)]
        }
        #expect(found == ["BreakGlass alice Admitted", "Reviewed bob Admitted"])
    }

    @Test("the filter selects a period and a user or person, and the newest decision is first")
    func filter() {
        let task = Fixture.task {
            $0.status.approvals?.given = ["ann", "bob", "cy"].enumerated().map { index, name in
                Fixture.approval(by: name) {
                    $0.at = Fixture.now + .seconds(index * 60)
                    $0.person = name.uppercased()
                }
            }
        }
        func history(_ filter: History.Filter) -> History {
            var history = History(filter)
            history.add(ListedObject(PackedJSON(task.json), kind: AgentTask.kind))
            return history
        }
        let (first, second) = (Fixture.now, Fixture.now + .seconds(60))
        #expect(history(.init(since: first)).entries.map(\.by) == ["cy", "bob", "ann"])
        #expect(history(.init(since: second)).entries.map(\.by) == ["cy", "bob"])
        #expect(history(.init(since: first, until: second)).entries.map(\.by) == ["ann"])
        #expect(history(.init(since: first, by: "BOB")).entries.map(\.by) == ["bob"])
        #expect(history(.init(since: second, by: "bo")).otherUsers == ["bob", "cy"])
    }
}
