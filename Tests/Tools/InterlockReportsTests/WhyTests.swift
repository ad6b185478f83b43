import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("The report of why")
struct WhyTests {
    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var reader: ReportReader?
        var task: @Sendable (inout AgentTask) -> Void = { _ in }
        var expected: [String]
        /// Text that no line contains.
        var excluded: [String] = []
    }

    private static func reader(_ eligibility: ApproverEligibility) -> ReportReader {
        ReportReader(user: "bob", approval: eligibility, denial: eligibility)
    }

    @Test("a grant says that its bill can grow only while its pods are late", arguments: [nil, "Job a: overdue"])
    func lateGrant(delay: String?) {
        let task = ApprovingFixture.task {
            $0.status.grant = GrantStatus()
            $0.status.grant?.delay = delay
        }
        let lines = WhyReport(terminal: RecordedOutput().terminal, reader: nil).lines(for: GuardedObject(task))
        #expect(lines.contains { $0.contains("the bill can exceed this plan") } == (delay != nil))
    }

    static let cases: [Case] = [
        Case(
            testDescription: "an approver gets the exact commands", reader: reader(.counts(["gpu-guard/gpu-class"])),
            expected: [
                "  next      approvals, 0 of 2 from platform-approvers",
                "  you       interlock approve task/triple-h100 -n shop --digest 3f2a9c013f2a9c013f2a9c013f2a9c01 -m \"why\"",
                "            interlock deny task/triple-h100 -n shop -m \"why\"",
            ]),
        Case(
            testDescription: "a user whose approval does not count gets the reason and no command",
            reader: reader(.no("you asked for it")),
            expected: ["  you       your approval would not count: you asked for it"],
            excluded: ["interlock approve", "interlock deny"]),
        Case(
            testDescription: "the requester can only deny",
            reader: ReportReader(
                user: "alice", approval: .no("you asked for it"), denial: .counts(["gpu-guard/gpu-class"])),
            expected: [
                "  you       your approval would not count: you asked for it",
                "            interlock deny task/triple-h100 -n shop -m \"why\"",
            ], excluded: ["interlock approve"]),
        Case(
            testDescription: "a user whose key may be listed gets the commands with a signature",
            reader: reader(.signatureNeeded("eve is not listed")),
            expected: [
                "            interlock deny task/triple-h100 -n shop -m \"why\" --sign-with KEY   (if the policy lists your key)"
            ]),
        Case(
            testDescription: "without a reader there are no commands", expected: [],
            excluded: ["interlock approve", "interlock deny"]),
        Case(
            testDescription: "the reason of an invalid signature is not doubled",
            task: {
                $0.status.approvals?.given = [
                    ApprovingFixture.approval(by: "alice", counts: false) { $0.reason = "does not count: no such key" }
                ]
            }, expected: ["            does not count: no such key"]),
        Case(
            testDescription: "an approval has its proof and the time until which it counts",
            task: {
                $0.status.approvals?.given = [
                    ApprovingFixture.approval(by: "alice") {
                        $0.justification = "INC-4211"
                        $0.expires = ApprovingFixture.now
                    }
                ]
            },
            expected: [
                "  approved  by alice at 2026-01-01T11:50:00Z, proven by the API server: INC-4211",
                "            counts until 2026-01-01T12:00:00Z",
            ]),
        Case(
            testDescription: "a used approval does not count again",
            task: {
                let approval = ApprovingFixture.approval(by: "alice") { $0.expires = ApprovingFixture.now }
                $0.status.approvals?.given = [approval]
                $0.status.approvals?.used = [UsedApproval.mark(of: approval)]
            },
            expected: ["            already used: an approval can be used only once"]),
        Case(
            testDescription: "a signature has its key",
            task: {
                $0.status.approvals?.given = [
                    ApprovingFixture.approval(by: "alice@example.com") {
                        $0.method = .securityKey
                        $0.key = "SHA256:abc"
                        $0.person = "Alice"
                    }
                ]
            },
            expected: [
                "  approved  by alice@example.com (Alice) at 2026-01-01T11:50:00Z, signed with hardware key SHA256:abc"
            ]),
        Case(
            testDescription: "an approval of an older plan has the reason why the plan changed",
            task: {
                $0.status.approvals?.given = [
                    ApprovingFixture.approval(by: "bob", counts: false) {
                        $0.digest = ApprovingFixture.otherDigest
                        $0.outdated = "/spec/replicas is 8 now, not 6"
                    }
                ]
                $0.status.plan?.previous = [
                    PreviousPlan(
                        digest: ApprovingFixture.otherDigest, reason: "/spec/replicas is 8 now, not 6",
                        at: ApprovingFixture.now)
                ]
            },
            expected: [
                "  before    77aa00bb77aa until 2026-01-01T12:00:00Z: /spec/replicas is 8 now, not 6",
                "            is for the older plan 77aa00bb77aa: /spec/replicas is 8 now, not 6",
            ]),
        Case(
            testDescription: "a denied task is over",
            task: {
                $0.status.phase = .denied
                $0.status.approvals?.given = [ApprovingFixture.approval(by: "carol", .deny)]
            },
            expected: [
                "  denied    by carol at 2026-01-01T11:50:00Z, proven by the API server",
                "            this denial stops the plan",
                "  next      a denied task does not run; edit its spec or create a new task",
            ]),
        Case(
            testDescription: "approvals cannot change the denial of a rule",
            task: {
                $0.status.phase = .denied
                $0.status.verdict = ApprovingFixture.verdict(.deny)
            },
            expected: [
                "  next      change the request or the policy, because approvals cannot override this denial; then create the task again"
            ]),
        Case(
            testDescription: "an emergency approval needs a review",
            reader: reader(.counts(["gpu-guard, as its review"])),
            task: {
                $0.status.phase = .succeeded
                var record = BreakGlassRecord()
                record.by = "alice"
                record.policy = "gpu-guard"
                record.digest = ApprovingFixture.digest
                record.justification = "checkout is down"
                record.reviewBy = ApprovingFixture.now
                $0.status.breakGlass = [record]
            },
            expected: [
                "  emergency approval of plan 3f2a9c013f2a by alice, allowed by policy gpu-guard: checkout is down; not reviewed; due by 2026-01-01T12:00:00Z",
                "  next      another approver must review the break-glass approval",
                "  you       interlock approve task/triple-h100 -n shop -m \"reviewed\"",
            ]),
    ]

    @Test("lines of the report", arguments: cases)
    func lines(_ one: Case) {
        let object = GuardedObject(ApprovingFixture.task("triple-h100", one.task))
        let lines = WhyReport(terminal: RecordedOutput().terminal, reader: one.reader).lines(for: object)
        let text = lines.joined(separator: "\n")
        for line in one.expected { #expect(lines.contains(line), "\(line)\n\(text)") }
        for words in one.excluded { #expect(!text.contains(words), "\(text)") }
    }

    @Test("the JSON has the approvals, what is missing, and whether the user can approve")
    func document() {
        let object = GuardedObject(
            ApprovingFixture.task { $0.status.approvals?.given = [ApprovingFixture.approval(by: "alice")] })
        let document = WhyDocument.json(
            for: object, broughtBy: nil, reader: Self.reader(.counts(["gpu-guard/gpu-class"])))
        #expect(document[path: "you", "wouldCount"] == true)
        #expect(document["needs"] == "2 of platform-approvers")
        #expect(document[path: "approvals", "given"]?[0]?["method"] == "APIServer")
    }

    /// What the report proposes to a user for a task that waits, or an edit that `denier` denied.
    private func proposals(
        for caller: Caller, deniedBy denier: String? = nil, _ change: (inout AgentTask) -> Void = { _ in }
    ) -> [String] {
        var object = GuardedObject(ApprovingFixture.task("x", change))
        if let denier {
            (object.kind, object.state) = (GPUNodePool.kind, "Denied")
            object.verdict = ApprovingFixture.verdict(.requireApproval)
            object.approvals?.given = [ApprovingFixture.approval(by: denier, .deny)]
        }
        let reader = ReportReader(caller, of: object, policies: ApprovingFixture.policies(), permission: .allowed)
        let words = WhyReport(terminal: RecordedOutput().terminal, reader: reader).next(for: object)
            .flatMap { $0.split(separator: " ") }
        return words.indices.filter { words[$0] == "interlock" }.map { String(words[$0 + 1]) }
    }

    @Test("the report proposes only commands that work for the user who reads it")
    func works() {
        let eve = Caller(user: "eve", groups: ["dev"])
        #expect(proposals(for: ApprovingFixture.alice) == ["approve", "deny"])
        #expect(proposals(for: eve) == [])
        let own: (inout AgentTask) -> Void = { $0.metadata.annotations[InterlockKey.requestedBy] = "alice" }
        #expect(proposals(for: ApprovingFixture.alice, own) == ["deny"])
        #expect(proposals(for: ApprovingFixture.alice, deniedBy: "alice") == ["approve"])
        #expect(proposals(for: ApprovingFixture.alice, deniedBy: "carol") == [])
        let emergency: (inout AgentTask) -> Void = {
            $0.status.phase = .succeeded
            $0.status.breakGlass = [ApprovingFixture.emergency(by: "alice")]
        }
        #expect(proposals(for: ApprovingFixture.alice, emergency) == [])
        #expect(proposals(for: Caller(user: "bob"), emergency) == ["approve"])
    }
}

@Suite("A pool that waits after kubectl scale")
struct UnknownEditorTests {
    @Test("the previous editor is not shown as its requester, and the next step is to edit the spec")
    func scaled() throws {
        var pool = GPUNodePool.make("h100", in: "shop", floor: 2)
        pool.metadata.generation = 2
        pool.metadata.annotations = [InterlockKey.changedBy: "admin", InterlockKey.changedGeneration: "1"]
        pool.status.plan = ApprovingFixture.task().status.plan
        pool.status.conditions = [
            Condition(
                type: ConditionType.ready, status: .no, reason: "AwaitingApproval", message: "", observedGeneration: 2)
        ]
        let object = GuardedObject(pool)
        let reader = ReportReader(user: "bob", approval: .no("the requester is unknown"), denial: .counts([]))
        let text = WhyReport(terminal: RecordedOutput().terminal, reader: reader).lines(for: object)
            .joined(separator: "\n")
        #expect(
            text.contains("requester unknown") && text.contains("edit the spec directly") && !text.contains("admin"))
        #expect(PendingItem(object, policies: nil)?.asker == "unknown")
    }
}
