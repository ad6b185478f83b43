import InterlockAPI
import InterlockTestKit
import KubeCore
import Testing

@testable import InterlockClient
@testable import ToolFixtures

@Suite("Whether the reader's approval would count")
struct ApproverEligibilityTests {
    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var caller = ApprovingFixture.alice
        var permission = Permission.allowed
        var policies: [String: GuardPolicySpec]? = ApprovingFixture.policies()
        var task: @Sendable (inout AgentTask) -> Void = { _ in }
        /// The beginning of the reason; without any of them, the approval counts.
        var no: String?
        var signatureNeeded: String?
        var unknown: String?
    }

    static let cases: [Case] = [
        Case(testDescription: "a member of the group counts"),
        Case(
            testDescription: "another user does not", caller: Caller(user: "eve", groups: ["dev"]),
            no:
                "eve is not an approver for gpu-guard/gpu-class, which requires group platform-approvers"),
        Case(
            testDescription: "without the RBAC verb, no approval counts", permission: .denied,
            no: "alice lacks the RBAC verb approve"),
        Case(
            testDescription: "if the RBAC verb cannot be checked, it is unknown", permission: .unknown("no answer"),
            unknown: "no answer"),
        Case(
            testDescription: "the requester's own does not",
            task: { $0.metadata.annotations["interlock.dev/requested-by"] = "alice" },
            no: "alice requested the change, and gpu-guard/gpu-class requires a different approver"),
        Case(
            testDescription: "the requester under another name of the same person does not",
            policies: ApprovingFixture.policies().mapValues { spec in
                var spec = spec
                spec.identities = [PersonIdentity(person: "Alice", users: ["alice", "alice-admin"])]
                return spec
            },
            task: { $0.metadata.annotations["interlock.dev/requested-by"] = "alice-admin" },
            no: "alice is alice-admin, who requested the change, and gpu-guard/gpu-class requires a different approver"),
        Case(
            testDescription: "without separation of duties the requester's own does",
            policies: ApprovingFixture.policies { $0.separationOfDuties = false },
            task: { $0.metadata.annotations["interlock.dev/requested-by"] = "alice" }),
        Case(
            testDescription: "an unproven requester can be any user, so no approval counts",
            task: { $0.status.approvals?.proof = ApprovalProof() }, no: "the requester is unknown"),
        Case(
            testDescription: "a user counts once",
            task: { $0.status.approvals?.given = [ApprovingFixture.approval(by: "alice")] },
            no: "you already approved it"),
        Case(
            testDescription: "a second session of a role adds nobody",
            caller: Caller(user: "arn:aws:sts::1:assumed-role/ops/b1", groups: ["platform-approvers"]),
            task: {
                $0.status.approvals?.given = [ApprovingFixture.approval(by: "arn:aws:sts::1:assumed-role/ops/a1")]
            },
            no: "arn:aws:sts::1:assumed-role/ops/a1 has approved, and you count as the same person"),
        Case(
            testDescription: "without a missing approval, none counts",
            task: { $0.status.approvals?.needed = [ApprovingFixture.need(have: 2)] },
            no: "no approval is missing"),
        Case(
            testDescription: "the baseline approval can come from any user but the requester", policies: [:],
            task: { $0.status.approvals?.needed = [ApprovingFixture.need("baseline/high-impact", quorum: 1)] }),
        Case(
            testDescription: "without the right to read policies, it is unknown", policies: nil,
            unknown: "you do not have permission to read GuardPolicies"),
        Case(
            testDescription: "a rule that no policy has any more is unknown", policies: [:],
            unknown: "rule gpu-guard/gpu-class no longer exists in any policy"),
        Case(
            testDescription: "without a hardware key's signature, an approval does not count if the rule needs one",
            policies: ApprovingFixture.policies { $0.secondFactor = .securityKey },
            no: "gpu-guard/gpu-class requires a signature from a hardware key"),
        Case(
            testDescription: "a signature may count if the rule lists keys",
            caller: Caller(user: "eve", groups: ["dev"]),
            policies: ApprovingFixture.policies { $0.from.signers = [Signer(principal: "eve", publicKey: "ssh-x y")] },
            signatureNeeded: "eve is not an approver"),
        Case(
            testDescription: "an approval for a rule in CEL uses the approvers of that rule",
            policies: ApprovingFixture.policies().mapValues { spec in
                var (spec, validation) = (spec, RuleValidation())
                (validation.name, validation.expression) = ("no-spot", "false")
                (validation.decision, validation.approval) = (.requireApproval, "gpu-class")
                spec.rules = PolicyRules()
                spec.rules?.validations = [validation]
                return spec
            },
            task: { $0.status.approvals?.needed = [ApprovingFixture.need("gpu-guard/no-spot")] }),
        Case(
            testDescription: "a seat of a committee has its own approvers",
            policies: ApprovingFixture.policies {
                $0.from = ApproverSet()
                var seat = CommitteeSeat()
                seat.name = "security"
                seat.from.users = ["sam"]
                $0.committee = [seat]
            },
            task: { $0.status.approvals?.needed[0].seat = "security" },
            no: "alice is not an approver for gpu-guard/gpu-class, which requires user sam"),
    ]

    @Test("whose approval counts", arguments: cases)
    func eligibility(_ one: Case) {
        let eligibility = ApproverEligibility.of(
            one.caller, on: GuardedObject(ApprovingFixture.task("x", one.task)), policies: one.policies,
            permission: one.permission)
        let expected = [one.no, one.signatureNeeded, one.unknown]
        switch eligibility {
        case .counts: #expect(expected == [nil, nil, nil], "\(eligibility)")
        case .no(let reason): #expect(one.no.map(reason.hasPrefix) == true, "\(eligibility)")
        case .signatureNeeded(let reason):
            #expect(one.signatureNeeded.map(reason.hasPrefix) == true, "\(eligibility)")
        case .unknown(let reason): #expect(one.unknown.map(reason.hasPrefix) == true, "\(eligibility)")
        }
    }
    private static func pool(_ change: (inout GPUNodePool) -> Void) -> GuardedObject {
        let task = ApprovingFixture.task()
        var pool = GPUNodePool.make("h100", in: "shop")
        pool.metadata.generation = 3
        pool.metadata.annotations = [InterlockKey.changedBy: "alice", "interlock.dev/changed-generation": "3"]
        (pool.status.plan, pool.status.approvals) = (task.status.plan, task.status.approvals)
        change(&pool)
        return GuardedObject(pool)
    }

    private static func outlook(_ object: GuardedObject) -> ApproverEligibility {
        .outlook(.approve, of: ApprovingFixture.alice, on: object, policies: ApprovingFixture.policies())
    }

    @Test(
        "the last editor of a pool cannot approve the edit, but can approve the deletion, whose requester is unknown"
    )
    func deletion() {
        guard case .no = Self.outlook(Self.pool { _ in }) else {
            Issue.record("alice approves her own edit")
            return
        }
        let deleted = Self.pool { $0.metadata.deletionTimestamp = "2026-01-01T00:00:00Z" }
        #expect(Self.outlook(deleted) == .counts(["gpu-guard/gpu-class"]))
    }

    @Test("people on call for the agent, its users and other editors cannot approve")
    func involvedPeople() {
        var agent = AgentConfig.make("devops-assistant", in: "shop") {
            $0.spec.owner.onCall = "alice"
            $0.spec.users = ["agent-bot"]
        }
        agent.status.admitted = agent.spec
        var context = PendingContext(policies: ApprovingFixture.policies(), caller: ApprovingFixture.alice)
        context.note(GuardedObject(agent))
        guard case .no(let reason)? = context.eligibility(for: GuardedObject(ApprovingFixture.task())) else {
            Issue.record("alice is on call for the agent")
            return
        }
        #expect(reason.contains("alice is on call for agent devops-assistant"))
        let edit = Self.pool {
            $0.metadata.annotations[InterlockKey.changedBy] = "bob"
            $0.metadata.annotations["interlock.dev/also-changed-by"] = "alice"
        }
        guard case .no = Self.outlook(edit) else {
            Issue.record("alice changed it, too")
            return
        }
    }
}
