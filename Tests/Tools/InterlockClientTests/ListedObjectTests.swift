import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import ToolFixtures

@Suite("Tasks that are listed, and not decoded")
struct ListedObjectTests {
    @Test("a task needs a person exactly if its decoded form does", arguments: TaskPhase.allCases)
    func needsPerson(phase: TaskPhase) throws {
        let edits: [(inout AgentTask) -> Void] = [
            { _ in }, { $0.status.plan = nil }, { $0.status.breakGlass = [BreakGlassRecord()] },
            { $0.status.approvals?.given = [ApprovingFixture.approval(by: "alice")] },
        ]
        for edit in edits {
            var task = ApprovingFixture.task("x", edit)
            task.status.phase = phase
            let listed = ListedObject(PackedJSON(task.json), kind: AgentTask.kind)
            let object = try #require(listed.decoded())
            #expect(listed.needsPerson == (object.attention != nil))
            #expect(listed.hasApprovals == (object.approvals?.given.isEmpty == false))
            #expect(listed.phase == phase && listed.key == object.metadata.key)
        }
    }

    @Test("a task that has ended is not worth decoding")
    func ended() {
        let task = ApprovingFixture.task("x") { $0.status.phase = .succeeded }
        #expect(!PendingList.concerns(ListedObject(PackedJSON(task.json), kind: AgentTask.kind)))
    }
}
