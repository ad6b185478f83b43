import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("Answers that would not count")
struct AnswerCheckTests {
    private static let eve = Caller(user: "eve", groups: ["dev"])

    private static func check(
        _ verb: AnswerVerb, by caller: Caller = eve, policies: [String: GuardPolicySpec] = ApprovingFixture.policies(),
        _ task: (inout AgentTask) -> Void = { _ in }
    ) -> AnswerCheck {
        let object = GuardedObject(ApprovingFixture.task("x", task))
        let draft = AnswerDraft(
            verb: verb, object: object, digest: ApprovingFixture.digest, caller: caller,
            eligibility: .outlook(verb, of: caller, on: object, policies: policies), annotations: [:])
        return AnswerCheck(draft: draft, allowsBreakGlass: object.allowsBreakGlass(policies))
    }

    private static func withBreakGlass(for user: String) -> [String: GuardPolicySpec] {
        ApprovingFixture.policies().mapValues { spec in
            var spec = spec
            spec.breakGlass = BreakGlass()
            spec.breakGlass?.from.users = [user]
            return spec
        }
    }

    private static func result(of draft: AnswerDraft) -> String {
        AnswerReport(terminal: RecordedOutput().terminal).written(
            GivenAnswer(draft: draft, currentDigest: draft.digest)
        )
        .first ?? ""
    }

    @Test("an answer that would not count is not written, and the message names the approvers")
    func doesNotCount() {
        for (verb, beginning) in [
            (AnswerVerb.deny, "your denial does not stop this plan"), (.approve, "your approval would not count"),
        ] {
            let check = Self.check(verb)
            #expect(
                check.reason
                    == "\(beginning): eve is not an approver for gpu-guard/gpu-class, which requires group platform-approvers; nothing was written"
            )
            #expect(!check.isWritten)
        }
        #expect(Self.check(.breakGlass).reason?.hasPrefix("your break-glass approval would not count: ") == true)
        #expect(Self.check(.breakGlass, policies: Self.withBreakGlass(for: "dan")).reason?.contains("eve") == true)
    }

    @Test("an approver's answer counts, and so does the denial of the requester")
    func counts() {
        #expect(Self.check(.deny, by: ApprovingFixture.alice).reason == nil)
        #expect(Self.check(.approve, by: ApprovingFixture.alice).reason == nil)
        let own = Self.check(.deny, by: ApprovingFixture.alice) {
            $0.metadata.annotations[InterlockKey.requestedBy] = "alice"
        }
        #expect(own.reason == nil)
        #expect(Self.check(.breakGlass, policies: Self.withBreakGlass(for: "eve")).reason == nil)
    }

    @Test("any user's denial prevents a break-glass approval, so it is written, but does not stop the plan")
    func preventsBreakGlass() {
        let check = Self.check(.deny, policies: Self.withBreakGlass(for: "dan"))
        #expect(check.isWritten)
        #expect(check.reason?.hasSuffix("it was written, because it prevents a break-glass approval") == true)
    }

    @Test("a user can withdraw their denial without the right to approve, and the result does not say approved")
    func withdraws() {
        let check = Self.check(.approve) {
            $0.status.approvals?.given = [ApprovingFixture.approval(by: "eve", .deny)]
        }
        #expect(check.reason == nil)
        #expect(
            Self.result(of: check.draft) == "Withdrew your denial of plan 3f2a9c013f2a of AgentTask shop/x as eve.")
    }

    @Test("an approval that would not count does not replace one that does")
    func keepsApproval() {
        for verb in [AnswerVerb.approve, .breakGlass] {
            let check = Self.check(verb) { $0.status.approvals?.given = [ApprovingFixture.approval(by: "eve")] }
            #expect(check.reason?.hasSuffix("; nothing was written") == true, "\(verb)")
        }
    }

    @Test("if it is unknown whether an answer counts, the result says so")
    func unknown() {
        var draft = Self.check(.deny, by: ApprovingFixture.alice).draft
        #expect(Self.result(of: draft) == "Denied plan 3f2a9c013f2a of AgentTask shop/x as alice.")
        draft.eligibility = .unknown("you may not read GuardPolicies")
        #expect(
            Self.result(of: draft)
                == "Wrote your denial of plan 3f2a9c013f2a of AgentTask shop/x as alice. It is unknown whether it counts: you may not read GuardPolicies."
        )
    }

    @Test("a plan that a freeze holds is approved after the freeze")
    func held() {
        let check = Self.check(.approve, by: ApprovingFixture.alice) {
            $0.status.phase = .planning
            $0.status.message = "held until 2026-01-02T00:00:00Z: policy gpu-guard allows no change"
            $0.status.held = true
            $0.status.verdict = ApprovingFixture.verdict(.deny)
        }
        #expect(check.reason?.contains("held until 2026-01-02T00:00:00Z") == true)
    }
}
