import Gate
import InterlockAPI
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("What somebody reads who decides")
struct DecisionTests {
    private let pipe: Terminal = Terminal(isColoured: false, isInteractive: false) { _ in }

    private static func admitted(_ task: inout AgentTask) {
        let given = ["alice", "bob"].map { ApprovingFixture.approval(by: $0) }
        (task.status.phase, task.status.admission) = (.succeeded, TaskAdmission())
        task.status.approvals?.given = given
        task.status.approvals?.used = given.map(UsedApproval.mark)
    }

    @Test("the preview of an approval says how long the change lasts")
    func term() {
        func preview(_ change: (inout AgentTask) -> Void) -> [String] {
            WhyReport(terminal: pipe).preview(of: GuardedObject(ApprovingFixture.task("x", change)), differences: [])
        }
        #expect(preview { $0.spec.lease = .hours(6) }.contains("  lasts     for 6h"))
        let permanent = preview { _ in }
        #expect(
            permanent.contains("  lasts     permanent") && permanent.contains { $0.contains("287,094.40 per month") })
    }

    @Test("why has the next step before the plan, and the digest and the missing approvals once")
    func once() throws {
        let reader = ReportReader(user: "bob", approval: .counts([]), denial: .counts([]))
        for reader in [reader, nil] {
            let lines = WhyReport(terminal: pipe, reader: reader).lines(for: GuardedObject(ApprovingFixture.task()))
            #expect(lines.count { $0.contains("3f2a9c013f2a") } == 1, "\(lines)")
            #expect(lines.count { $0.contains("platform-approvers") } == 1, "\(lines)")
            let next = try #require(lines.firstIndex { $0.hasPrefix("  next") })
            #expect(try next < #require(lines.firstIndex { $0.hasPrefix("  requester") }))
        }
    }

    @Test("a task that has ended says who approved it, and a denied one needs nobody")
    func ended() {
        let done = WhyReport(terminal: pipe).lines(for: GuardedObject(ApprovingFixture.task("x", Self.admitted)))
        #expect(done.contains("  approvals approved by alice and bob") && !done.joined().contains("already used"))
        let denied = ApprovingFixture.task("x") {
            ($0.status.phase, $0.status.verdict) = (.denied, ApprovingFixture.verdict(.deny))
            $0.status.steps = [StepStatus(name: "scale")]
        }
        let text = WhyReport(terminal: pipe).lines(for: GuardedObject(denied)).joined(separator: "\n")
        #expect(!text.contains("platform-approvers") && !text.contains("Pending"), "\(text)")
    }

    @Test("a long text wraps on a terminal, and loses no word")
    func wrapping() {
        let words = (0..<900).map { "word\($0)" }
        let task = ApprovingFixture.task("x") { $0.spec.justification = words.joined(separator: " ") }
        let narrow = Terminal(isColoured: false, isInteractive: true, width: 80) { _ in }
        let lines = WhyReport(terminal: narrow).origin(of: GuardedObject(task))
        #expect(lines.allSatisfy { $0.count <= 80 })
        #expect(lines.flatMap { $0.split(separator: " ") }.filter { $0.hasPrefix("word") }.map(String.init) == words)
        #expect(narrow.wrapped(String(repeating: "語", count: 50), indent: 12).map(\.count) == [34, 16])
    }

    @Test("after an approval, the user learns who is missing, or that the change starts")
    func outcome() {
        let asked = GuardedObject(ApprovingFixture.task())
        func outcome(_ now: AgentTask?) -> String {
            AnswerReport(terminal: pipe).outcome(
                of: asked, digest: ApprovingFixture.digest, now: now.map(GuardedObject.init))[0]
        }
        let first = ApprovingFixture.task {
            $0.status.approvals?.given = [ApprovingFixture.approval(by: "alice")]
            $0.status.approvals?.needed[0].have = 1
        }
        #expect(outcome(first) == "1 of 2: alice approved; 1 more from platform-approvers is still required.")
        #expect(outcome(ApprovingFixture.task("x", Self.admitted)) == "2 of 2, admitted: the change starts now.")
        #expect(outcome(nil).hasPrefix("The controller has not confirmed it yet."))
    }

    @Test("a paused rollout has the commands that continue and undo it")
    func paused() {
        var agent = AgentConfig(metadata: ObjectMeta(name: "helper", namespace: "shop"), spec: AgentConfigSpec())
        agent.status.rollout = AgentRolloutStatus()
        agent.status.rollout?.phase = .paused
        let lines = WhyReport(terminal: pipe).next(for: GuardedObject(agent))
        #expect(lines.contains("            interlock agent promote helper -n shop"))
        #expect(lines.contains("            interlock rollback agent/helper -n shop"))
    }
}
