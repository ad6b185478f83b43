import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Admission")
struct AdmissionTests {
    @Test("without trust no approval counts, and the reason is reported")
    func noTrust() {
        let requirement = ApprovalRequirement(rule: "guard/people")
        let admission = ApprovalTests.admit(
            ["alice": ApprovalTests.yes, "bob": ApprovalTests.yes], [requirement],
            trust: .none(reason: "the admission policy is not installed"))
        #expect(
            admission.approvals.given.map(\.reason)
                == Array(repeating: "the admission policy is not installed", count: 2))
        guard case .waiting(_, let needs) = admission else {
            Issue.record("\(admission)")
            return
        }
        #expect(
            needs
                == "1 approval from anybody but the requester (guard/people), but the admission policy is not installed"
        )
    }

    @Test("a plan that needs no approval is admitted, and approvals on it are only listed")
    func none() {
        let admission = ApprovalTests.admit(["bob": "deny \(ApprovalTests.prefix) no"], [])
        guard case .admitted(let status) = admission else {
            Issue.record("\(admission)")
            return
        }
        #expect(status.given.map(\.reason) == ["no approval is needed"])
    }

    @Test("a denied plan is not admitted, even with approvals")
    func denied() {
        let policies = [
            Fixture.policy {
                $0.halt = true; $0.approvals = [Fixture.rule()]
            }
        ]
        let assessment = Gate.assess(Fixture.request(), in: Fixture.context(policies))
        let note = ApprovalAnnotation(key: "alice", text: "approve \(assessment.plan.digest) ok")
        let admission = Gate.admit(
            assessment, requester: "agent-user", notes: [note], earlier: [], trust: .unverified, now: Fixture.now)
        guard case .denied(let status, let by, let message) = admission else {
            Issue.record("\(admission)")
            return
        }
        #expect(by == "guard/halt" && message.hasPrefix("policy guard halts every change"))
        #expect(status.needed.map(\.have) == [1])
    }

    @Test("a verdict that requires approval without a rule is not admitted")
    func inconsistent() {
        let admission = Gate.admit(
            ApprovalTests.assessment([], decision: .requireApproval), requester: "a", notes: [], earlier: [],
            trust: .unverified,
            now: Fixture.now)
        guard case .waiting = admission else {
            Issue.record("\(admission)")
            return
        }
    }

    @Test("one approval counts for every rule with its author, and has the reasons of the others")
    func severalRules() {
        var people = ApprovalRequirement(rule: "guard/people", from: ApprovalTests.users("alice"))
        people.quorum = 1
        let finance = ApprovalRequirement(rule: "money/finance", from: ApprovalTests.users("bob"))
        let admission = ApprovalTests.admit(["alice": ApprovalTests.yes], [people, finance])
        guard case .waiting(let status, let needs) = admission else {
            Issue.record("\(admission)")
            return
        }
        #expect(needs == "1 approval from user bob (money/finance)")
        #expect(status.needed.map(\.have) == [1, 0])
        #expect(status.given.map(\.counts) == [true])
        #expect(
            status.given.map(\.reason) == ["alice is not an approver for money/finance, which requires user bob"])
    }

    @Test("one person counts once, even with several approvals")
    func oncePerPerson() {
        let requirement = ApprovalRequirement(rule: "guard/people", quorum: 2)
        let notes = [
            ApprovalAnnotation(key: "alice", text: ApprovalTests.yes),
            ApprovalAnnotation(key: "alice", text: ApprovalTests.yes + " really"),
        ]
        let admission = Gate.admit(
            ApprovalTests.assessment([requirement]), requester: "x", notes: notes, earlier: [], trust: .unverified,
            now: Fixture.now)
        #expect(admission.approvals.needed.map(\.have) == [1])
    }

    @Test("approvals are the annotations with the prefix, sorted by key")
    func notes() {
        let annotations = [
            "approvals.interlock.dev/bob": "b", "approvals.interlock.dev/alice": "a", "interlock.dev/requested-by": "x",
            "approvals.interlock.dev.example/eve": "e",
        ]
        #expect(
            ApprovalAnnotation.notes(in: annotations) == [
                ApprovalAnnotation(key: "alice", text: "a"), ApprovalAnnotation(key: "bob", text: "b"),
            ])
    }

    @Test("a justification is stored without surrounding white space, and with limited length")
    func justification() {
        let notes = [
            "alice": "approve \(ApprovalTests.prefix) \n  fine \t",
            "bob": ApprovalTests.yes + String(repeating: "x", count: 5000),
        ]
        let given = ApprovalTests.admit(notes, [ApprovalRequirement(rule: "guard/people")]).approvals.given
        #expect(given.map(\.justification).first == "fine")
        #expect(given.map(\.justification.count) == [4, 1024])
    }
}
