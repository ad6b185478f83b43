import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Testing
import Text

@testable import InterlockClient
@testable import ToolFixtures
@testable import interlock

@Suite("Answers before they are written")
struct AnswerTests {
    @Test(
        "a user must see a plan before they approve it",
        arguments: [
            (AnswerVerb.approve, false, nil, true, "ask"), (.approve, true, nil, true, "given"),
            (.approve, false, "3f2a9c013f2a", false, "given"), (.approve, false, nil, false, "refused"),
            (.approve, true, nil, false, "refused"), (.deny, false, nil, false, "given"),
            (.deny, false, nil, true, "ask"), (.breakGlass, true, nil, false, "refused"),
            (.breakGlass, false, "3f2a9c013f2a", false, "refused"), (.breakGlass, true, "3f2a9c013f2a", false, "given"),
            (.breakGlass, false, "3f2a9c013f2a", true, "ask"),
        ] as [(AnswerVerb, Bool, String?, Bool, String)])
    func consent(verb: AnswerVerb, yes: Bool, digest: String?, canAsk: Bool, expected: String) {
        let consent = Consent.to(verb, yes: yes, names: digest, canAsk: canAsk)
        #expect("\(consent)".hasPrefix(expected), "\(consent)")
    }

    struct AnswerCase: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var verb = AnswerVerb.approve
        var task: @Sendable (inout AgentTask) -> Void = { _ in }
        var expected: String?
    }

    static let answerCases: [AnswerCase] = [
        AnswerCase(testDescription: "a waiting plan can be approved"),
        AnswerCase(
            testDescription: "without a plan there is nothing to approve", task: { $0.status.plan = nil },
            expected: "has no plan to approve; it is AwaitingApproval: waits for approval"),
        AnswerCase(
            testDescription: "an invalid digest is not approved", task: { $0.status.plan?.digest = "sha256:3f2a" },
            expected: "has an invalid digest: sha256:3f2a"),
        AnswerCase(
            testDescription: "the plan of an older spec is not answered", task: { $0.metadata.generation = 2 },
            expected: "is for an older version of its spec"),
        AnswerCase(
            testDescription: "an admitted plan cannot be denied any more", verb: .deny,
            task: { $0.status.admission = TaskAdmission() }, expected: "is already admitted"),
        AnswerCase(
            testDescription: "approvals cannot change a rule's denial",
            task: {
                $0.status.phase = .denied
                $0.status.verdict = ApprovingFixture.verdict(.deny)
            }, expected: "a rule denied AgentTask shop/x, and approvals cannot change that"),
        AnswerCase(
            testDescription: "an emergency approval can override a freeze, which denies", verb: .breakGlass,
            task: {
                $0.status.phase = .denied
                $0.status.verdict = ApprovingFixture.verdict(.deny)
            }),
        AnswerCase(
            testDescription: "an emergency approval is reviewed after the plan was admitted",
            task: {
                $0.status.phase = .succeeded
                $0.status.plan = nil
                $0.status.admission = TaskAdmission()
                $0.status.breakGlass = [ApprovingFixture.emergency(by: "alice")]
            }),
        AnswerCase(
            testDescription: "a reviewed emergency approval needs no second review",
            task: {
                $0.status.phase = .succeeded
                $0.status.admission = TaskAdmission()
                $0.status.breakGlass = [ApprovingFixture.emergency(by: "alice", reviewedBy: "bob")]
            }, expected: "is already admitted"),
        AnswerCase(
            testDescription: "a task that an approver denied is over", task: { $0.status.phase = .denied },
            expected: "was denied and will not run"),
    ]

    @Test("a plan that cannot be answered any more has a message with the reason", arguments: answerCases)
    func reasons(_ one: AnswerCase) {
        let reason = AnswerDraft.reasonNot(to: one.verb, GuardedObject(ApprovingFixture.task("x", one.task)))
        #expect((reason == nil) == (one.expected == nil), "\(reason ?? "nothing")")
        if let expected = one.expected { #expect(reason?.contains(expected) == true, "\(reason ?? "nothing")") }
    }

    @Test(
        "a plan is named by 12 or more of its digits, with or without sha256:",
        arguments: [
            ("3f2a9c013f2a", true), ("sha256:3f2a9c013f2a9c01", true), (ApprovingFixture.digest, true),
            ("3f2a9c013f2", false), ("77aa00bb77aa", false), ("", false), ("sha256:", false), ("3F2A9C013F2A", false),
            (ApprovingFixture.digest + "0", false),
        ])
    func digits(wanted: String, isNamed: Bool) {
        #expect(DigestText.begins(ApprovingFixture.digest, with: wanted) == isNamed)
    }

    @Test(
        "a digest that is too short is not taken for an old one",
        arguments: [
            ("5248", "the digest \"5248\" is too short; give at least 12 of its hex digits"),
            ("sha256:3f2a9c013f2", "is too short"),
            ("77aa00bb77aa", "the digest of the plan of AgentTask shop/x is 3f2a9c013f2a now, not 77aa00bb77aa"),
        ])
    func shortDigits(wanted: String, expected: String) {
        let error = #expect(throws: ClientError.self) {
            try DigestText.require(
                wanted, toName: ApprovingFixture.digest, of: GuardedObject(ApprovingFixture.task("x")))
        }
        #expect(error?.message.contains(expected) == true, "\(error?.message ?? "")")
    }

    @Test("the annotation has the whole digest, in one line")
    func text() {
        let text = AnswerDraft.text(.breakGlass, digest: ApprovingFixture.digest, justification: "down\nnow\u{1B}[2J")
        #expect(text == "breakglass \(String(repeating: "3f2a9c01", count: 8)) down now<U+001B>[2J")
    }

    @Test("a plain name is the annotation key; a long one is hashed, and named in a second annotation")
    func keys() {
        #expect(
            AnswerKey.annotations("t", of: "alice@example.com", existing: [:]) == [
                "approvals.interlock.dev/alice_40example.com": "t"
            ])
        let long = String(repeating: "a", count: 80)
        let written = AnswerKey.annotations("t", of: long, existing: [:])
        let key = written.keys.first { $0.hasPrefix("approvers.") }?.dropFirst("approvers.interlock.dev/".count) ?? ""
        #expect(key.hasPrefix("other__"))
        #expect(written["approvers.interlock.dev/\(key)"] == long)
        #expect(written["approvals.interlock.dev/\(key)"] == "t")
    }

    @Test("another user's annotation key stays theirs, and one's own is used again")
    func slots() {
        let user = String(repeating: "a", count: 80)
        let first = AnswerKey.annotations("t", of: user, existing: [:])
        #expect(AnswerKey.annotations("u", of: user, existing: first).keys.sorted() == first.keys.sorted())
        #expect(AnswerKey.earlier(of: user, in: first) == "t")
        let taken = first.mapValues { $0 == user ? "mallory" : $0 }
        let second = AnswerKey.annotations("t", of: user, existing: taken)
        #expect(Set(second.keys).isDisjoint(with: first.keys))
        #expect(AnswerKey.earlier(of: user, in: taken) == nil)
    }

    @Test(
        "errors of the API server have a message with the next step",
        arguments: [
            (
                422, "Invalid",
                "agenttasks.interlock.dev \"x\" is forbidden: ValidatingAdmissionPolicy 'interlock-approvals' with binding 'interlock-approvals' denied request: only alice may write this key",
                "the API server does not let you approve AgentTask shop/x: only alice may write this key (admission policy interlock-approvals)"
            ),
            (
                403, "Forbidden", "agenttasks.interlock.dev \"x\" is forbidden: User \"alice\" cannot patch resource",
                "kubectl create rolebinding NAME -n shop --clusterrole=interlock-approver --user='alice'"
            ),
            (404, "NotFound", "agenttasks.interlock.dev \"x\" not found", "interlock pending -A"),
            (500, "InternalError", "etcd is gone", "etcd is gone"),
        ])
    func errors(code: Int, reason: String, message: String, expected: String) {
        let error = APIError(
            .status(Status(code: code, reason: reason, message: message)),
            operation: APIOperation(verb: "patch", resource: "agenttasks.interlock.dev", namespace: "shop", name: "x"))
        let shown = APIErrorMessage.message(
            error, action: "approve AgentTask shop/x", kind: AgentTask.kind,
            key: ObjectKey(namespace: "shop", name: "x"), caller: ApprovingFixture.alice, role: "interlock-approver")
        #expect(shown.contains(expected), "\(shown)")
    }
}
