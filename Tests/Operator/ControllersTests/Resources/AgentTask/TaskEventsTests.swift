import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

@testable import Controllers

@Suite("The events of a task")
struct TaskEventsTests {
    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var before: @Sendable (inout AgentTaskStatus) -> Void = { _ in }
        var after: @Sendable (inout AgentTaskStatus) -> Void
        var expected: [String]
    }

    private static let digest = "sha256:" + String(repeating: "3f2a9c01", count: 8)

    private static func approval(
        _ by: String, _ answer: ApprovalAnswer = .approve, counts: Bool = true, source: String = "1",
        _ change: (inout GivenApproval) -> Void = { _ in }
    ) -> GivenApproval {
        var approval = GivenApproval()
        approval.by = by
        approval.answer = answer
        approval.method = .apiServer
        approval.digest = digest
        approval.counts = counts
        approval.source = source
        change(&approval)
        return approval
    }

    private static func approvals(_ given: GivenApproval...) -> ApprovalStatus {
        var status = ApprovalStatus()
        var need = ApprovalNeed()
        need.rule = "gpu-guard/gpu-class"
        need.quorum = 2
        need.have = given.count(where: \.counts)
        need.from = "group platform-approvers"
        status.needed = [need]
        status.given = given
        return status
    }

    private static func plan(_ digest: String) -> PlanStatus {
        var plan = PlanStatus()
        plan.digest = digest
        plan.impact = .high
        plan.cost = PlanCost()
        plan.cost?.currency = "USD"
        plan.cost?.hourlyDelta = Money(parsing: "393.28") ?? .zero
        return plan
    }

    static let cases: [Case] = [
        Case(
            testDescription: "a plan that waits, with its impact, cost and approvers",
            after: {
                $0.plan = plan(digest)
                $0.approvals = approvals()
                $0.phase = .awaitingApproval
                $0.message = "waits"
            },
            expected: [
                "Planned: plan 3f2a9c013f2a: impact High, +393.28 USD per hour, needs 2 of platform-approvers",
                "AwaitingApproval: waits",
            ]),
        Case(
            testDescription: "an approval, with its method and justification",
            before: { $0.approvals = approvals() },
            after: { $0.approvals = approvals(approval("alice") { $0.justification = "INC-4211" }) },
            expected: ["Approved: alice approved plan 3f2a9c013f2a (APIServer): INC-4211"]),
        Case(
            testDescription: "an approval has one event",
            before: { $0.approvals = approvals(approval("alice")) },
            after: { $0.approvals = approvals(approval("alice")) }, expected: []),
        Case(
            testDescription: "a renewed approval has a new event",
            before: { $0.approvals = approvals(approval("alice")) },
            after: { $0.approvals = approvals(approval("alice", source: "2")) },
            expected: ["Approved: alice approved plan 3f2a9c013f2a (APIServer)"]),
        Case(
            testDescription: "a denial by a person",
            after: { $0.approvals = approvals(approval("bob", .deny)) },
            expected: ["warning Vetoed: bob denied plan 3f2a9c013f2a (APIServer)"]),
        Case(
            testDescription: "an approval that does not count, with the reason",
            after: { $0.approvals = approvals(approval("eve", counts: false) { $0.reason = "not a member" }) },
            expected: ["warning ApprovalIgnored: the response of eve to plan 3f2a9c013f2a does not count: not a member"]
        ),
        Case(
            testDescription: "an approval of an older plan, with the change of the plan",
            before: { $0.approvals = approvals(approval("alice")) },
            after: {
                $0.approvals = approvals(
                    approval("alice", counts: false) { $0.outdated = "/spec/replicas is 8 now, not 6" })
            },
            expected: [
                "warning ApprovalOutdated: alice responded to the outdated plan 3f2a9c013f2a, which has changed: /spec/replicas is 8 now, not 6"
            ]),
        Case(
            testDescription: "an admission, with its approvers; it replaces the event of the phase Applying",
            before: { $0.phase = .awaitingApproval },
            after: {
                $0.phase = .applying
                $0.admission = TaskAdmission()
                $0.admission?.digest = digest
                $0.approvals = approvals(approval("alice"))
            },
            expected: [
                "Approved: alice approved plan 3f2a9c013f2a (APIServer)",
                "Admitted: plan 3f2a9c013f2a is admitted; approved by alice",
            ]),
        Case(
            testDescription: "a plan that is admitted at once has one event, with its impact and cost",
            after: {
                $0.phase = .applying
                $0.plan = plan(digest)
                $0.admission = TaskAdmission()
                $0.admission?.digest = digest
            },
            expected: [
                "Admitted: plan 3f2a9c013f2a is admitted; no approval was needed; impact High, +393.28 USD per hour"
            ]),
        Case(
            testDescription: "a denial by a rule, with its name",
            after: {
                $0.phase = .denied
                $0.message = "too many GPUs"
                $0.verdict = VerdictStatus()
                $0.verdict?.decision = .deny
                $0.verdict?.rules = [
                    RuleVerdict(policy: "gpu-guard", rule: "maxGPUs", decision: .deny, message: "too many GPUs")
                ]
            },
            expected: ["warning Denied: by gpu-guard/maxGPUs: too many GPUs"]),
        Case(
            testDescription: "each applied change of several",
            before: { $0.steps = [StepStatus(name: "one"), StepStatus(name: "two")] },
            after: {
                $0.steps = [StepStatus(name: "one"), StepStatus(name: "two")]
                $0.steps[0].phase = .done
            },
            expected: ["ChangeApplied: change one was applied"]),
        Case(
            testDescription: "a held task, once",
            before: { $0.message = "written" },
            after: {
                $0.message = "held: policy x halts every change"
                $0.held = true
            },
            expected: ["warning Held: held: policy x halts every change"]),
        Case(
            testDescription: "a message that only reads like a hold",
            before: { $0.message = "written" }, after: { $0.message = "held: a policy's own words" }, expected: []),
        Case(
            testDescription: "a note has no line breaks or control characters",
            after: {
                $0.approvals = approvals(approval("alice") { $0.justification = "a\nb\u{1B}[2J\u{202E}c" })
            },
            expected: ["Approved: alice approved plan 3f2a9c013f2a (APIServer): a b<U+001B>[2J<U+202E>c"]),
    ]

    @Test("the events and their order", arguments: cases)
    func events(_ one: Case) {
        var (before, after) = (AgentTaskStatus(), AgentTaskStatus())
        one.before(&before)
        one.after(&after)
        let events = TaskEvents.between(before, after).map {
            "\($0.isWarning ? "warning " : "")\($0.reason): \($0.note)"
        }
        #expect(events == one.expected)
    }
}
