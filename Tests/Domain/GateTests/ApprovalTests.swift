import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Approvals")
struct ApprovalTests {
    static let digest = "sha256:" + String(repeating: "0123456789abcdef", count: 4)
    static let prefix = "0123456789ab"
    static let yes = "approve 0123456789ab because"

    /// A requirement, the approvals on the object, and the decision.
    struct Case: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var notes: [String: String]
        var requirement: ApprovalRequirement
        var requester: String? = "agent-user"
        /// Admitted, waiting with this in `needs`, or denied with this message.
        var outcome: Outcome
        /// Reasons of notes that do not count, by author.
        var reasons: [String: String] = [:]

        enum Outcome: Sendable, Equatable {
            case admitted
            case waiting(String)
            case denied(String)
        }

        init(
            _ name: String, _ notes: [String: String], requester: String? = "agent-user", _ outcome: Outcome,
            reasons: [String: String] = [:], rule: (inout ApprovalRequirement) -> Void = { _ in }
        ) {
            testDescription = name
            self.notes = notes
            self.requester = requester
            self.outcome = outcome
            self.reasons = reasons
            requirement = ApprovalRequirement(rule: "guard/people")
            requirement.from.groups = ["approvers"]
            rule(&requirement)
        }
    }

    static func users(_ names: String...) -> ApproverSet {
        var set = ApproverSet()
        set.users = names
        return set
    }

    static let one = "1 approval from group approvers (guard/people)"
    static let form = "use the format: approve <digest or at least 12 of its hex digits> <justification>"

    static let cases: [Case] = [
        Case("nobody", [:], .waiting(one)),
        Case("somebody", ["alice": yes], .admitted),
        Case("a user with an escaped name", ["alice_40example.com": yes], .admitted),
        Case("the whole digest", ["alice": "approve \(digest) ok"], .admitted),
        Case("the beginning of the digest with its name", ["alice": "approve sha256:\(prefix) ok"], .admitted),
        Case("no justification where none is asked for", ["alice": "approve \(prefix)"], .admitted),
        Case("white space around the words", ["alice": " approve   \(prefix)\n fine \n"], .admitted),
        Case(
            "too few digits", ["alice": "approve 0123456789a ok"], .waiting(one),
            reasons: ["alice": "\"0123456789a\" is not a digest; \(form)"]),
        Case(
            "digits in upper case", ["alice": "approve 0123456789AB ok"], .waiting(one),
            reasons: ["alice": "\"0123456789AB\" is not a digest; \(form)"]),
        Case(
            "more digits than a digest has", ["alice": "approve \(digest)0 ok"], .waiting(one),
            reasons: ["alice": "\"\(digest)0\" is not a digest; \(form)"]),
        Case("no digest", ["alice": "approve"], .waiting(one), reasons: ["alice": "has no digest; \(form)"]),
        Case(
            "another word", ["alice": "yes \(prefix)"], .waiting(one),
            reasons: ["alice": "must begin with approve or deny; \(form)"]),
        Case(
            "another case", ["alice": "Approve \(prefix)"], .waiting(one),
            reasons: ["alice": "must begin with approve or deny; \(form)"]),
        Case(
            "nothing", ["alice": ""], .waiting(one), reasons: ["alice": "must begin with approve or deny; \(form)"]
        ),
        Case(
            "an older plan", ["alice": "approve ffffffffffff ok"], .waiting(one),
            reasons: ["alice": "is for an older plan"]),
        Case(
            "a digest that goes on differently", ["alice": "approve 0123456789abf ok"], .waiting(one),
            reasons: ["alice": "is for an older plan"]),
        Case(
            "a key that is nobody's", ["a_4": yes], .waiting(one),
            reasons: ["a_4": "its key is not a username in Interlock's format; use interlock approve"]),
        Case(
            "the requester", ["agent-user": yes], .waiting(one),
            reasons: ["agent-user": "agent-user requested the change, and guard/people requires a different approver"]),
        Case("the requester where duties need not be separate", ["agent-user": yes], .admitted) {
            $0.separationOfDuties = false
        },
        Case(
            "an unknown requester", ["alice": yes], requester: nil, .waiting("the requester is unknown"),
            reasons: [
                "alice":
                    "the requester is unknown, so an approver could be the requester; request the change again"
            ]),
        Case("an unknown requester where duties need not be separate", ["alice": yes], requester: nil, .admitted) {
            $0.separationOfDuties = false
        },
        Case("half of a quorum", ["alice": yes], .waiting("1 more approval from group approvers (guard/people)")) {
            $0.quorum = 2
        },
        Case("a quorum", ["alice": yes, "bob": yes], .admitted) { $0.quorum = 2 },
        Case(
            "a quorum of which one is the requester", ["alice": yes, "agent-user": yes], .waiting("1 more approval"),
            reasons: ["agent-user": "agent-user requested the change, and guard/people requires a different approver"]
        ) { $0.quorum = 2 },
        Case("a quorum below one is one", [:], .waiting(one)) { $0.quorum = 0 },
        Case("a user of the list", ["alice": yes], .admitted) { $0.from = users("alice", "bob") },
        Case(
            "a user outside the list", ["carol": yes], .waiting("1 approval from user alice or user bob"),
            reasons: ["carol": "carol is not an approver for guard/people, which requires user alice or user bob"]
        ) { $0.from = users("alice", "bob") },
        Case(
            "names are compared exactly", ["Alice": yes], .waiting("1 approval"),
            reasons: ["Alice": "Alice is not an approver for guard/people, which requires user alice"]
        ) { $0.from = users("alice") },
        Case(
            "a name with other letters has no key of that form", ["e_cc_81": yes], .waiting("1 approval"),
            reasons: ["e_cc_81": "its key is not a username in Interlock's format; use interlock approve"]
        ) { $0.from = users("e\u{301}") },
        Case("anybody but the requester", ["carol": yes], .admitted) { $0.from = ApproverSet() },
        Case("a justification that is asked for", ["alice": yes], .admitted) { $0.requireJustification = true },
        Case(
            "a justification that is missing", ["alice": "approve \(prefix) "], .waiting(one),
            reasons: ["alice": "guard/people requires a justification after the digest"]
        ) { $0.requireJustification = true },
        Case(
            "a security key", ["alice": yes], .waiting("guard/people requires a signature from a hardware key"),
            reasons: [
                "alice":
                    "guard/people requires a signature from a hardware key, but lists no signers or allowedSigners"
            ]
        ) { $0.secondFactor = .securityKey },
        Case(
            "only signers", ["alice": yes], .waiting("1 approval from signer alice (guard/people)"),
            reasons: ["alice": "alice is not an approver for guard/people, which requires signer alice"]
        ) { $0.from = signers },
        Case("a denial", ["alice": yes, "bob": "deny \(prefix) not today"], .denied("bob denied the plan: not today")),
        Case("a denial without words", ["bob": "deny \(prefix)"], .denied("bob denied the plan")) {
            $0.requireJustification = true
        },
        Case(
            "a denial of an older plan", ["alice": yes, "bob": "deny ffffffffffff no"], .admitted,
            reasons: ["bob": "is for an older plan"]),
        Case(
            "a denial by somebody whose approval would not count", ["alice": yes, "carol": "deny \(prefix) no"],
            .admitted, reasons: ["carol": "carol is not an approver for guard/people, which requires user alice"]
        ) { $0.from = users("alice") },
        Case(
            "a denial by the requester: who may not approve may still stop",
            ["alice": yes, "agent-user": "deny \(prefix) no"], .denied("agent-user denied the plan: no")),
        Case(
            "a denial while the requester is not known", ["bob": "deny \(prefix) no"], requester: nil,
            .denied("bob denied the plan: no")),
    ]

    static let signers: ApproverSet = {
        var signer = Signer()
        signer.principal = "alice"
        var set = ApproverSet()
        set.signers = [signer]
        return set
    }()

    @Test("each approval counts, or has the reason why it does not", arguments: cases)
    func table(_ test: Case) {
        let admission = Self.admit(test.notes, [test.requirement], requester: test.requester)
        switch (admission, test.outcome) {
        case (.admitted, .admitted): break
        case (.waiting(_, let needs), .waiting(let expected)): #expect(needs.contains(expected), "\(needs)")
        case (.denied(_, _, let message), .denied(let expected)): #expect(message == expected)
        default: Issue.record("\(admission)")
        }
        let given = admission.approvals.given
        #expect(given.count == test.notes.count)
        #expect(given.allSatisfy { $0.method == .unverified && $0.counts == $0.reason.isEmpty })
        let reasons = Dictionary(uniqueKeysWithValues: given.filter { !$0.counts }.map { ($0.by, $0.reason) })
        #expect(reasons == test.reasons)
    }
}

extension ApprovalTests {
    static func assessment(_ requirements: [ApprovalRequirement], decision: Decision? = nil) -> Assessment {
        var plan = PlanStatus()
        plan.digest = digest
        var verdict = VerdictStatus()
        verdict.decision = decision ?? (requirements.isEmpty ? .allow : .requireApproval)
        return Assessment(plan: plan, verdict: verdict, requirements: requirements)
    }

    static func admit(
        _ notes: [String: String], _ requirements: [ApprovalRequirement], requester: String? = "agent-user",
        earlier: [GivenApproval] = [], trust: ApprovalTrust = .unverified, now: Timestamp = Fixture.now
    ) -> Admission {
        Gate.admit(
            assessment(requirements), requester: requester,
            notes: notes.map { ApprovalAnnotation(key: $0.key, text: $0.value) }, earlier: earlier, trust: trust,
            now: now)
    }
}
