import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Break-glass")
struct BreakGlassTests {
    @Test("does not admit the change, and the reason is reported", arguments: attacks)
    func refused(attack: Attack) throws { try attack.expectNotAdmitted() }

    private static func emergency(
        _ name: String, _ message: String, _ change: @escaping @Sendable (inout Scene) throws -> Void
    ) -> Attack {
        Attack(name, message) { scene in
            scene.breakGlass()
            try change(&scene)
        }
    }

    private static func seen(_ user: String, at: Timestamp) -> GivenApproval {
        var given = GivenApproval()
        given.by = user
        given.source = ContentDigest.sha256(.string(Scene.emergency))
        given.at = at
        return given
    }

    static let attacks: [Attack] = [
        Attack("without a policy that allows it", "no policy that blocks this change allows break-glass") {
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
        },
        emergency("by somebody not named", "alice is not allowed to use break-glass for policy guard") {
            $0.annotate("alice", Scene.emergency, groups: ["approvers"])
        },
        emergency("without the right in RBAC", "bob has not the verb breakglass") {
            $0.annotate(
                "bob", Scene.emergency, groups: ["on-call"], authorCheck: .refused("bob has not the verb breakglass"))
        },
        emergency("without proof of who asks", "requires a verified author") {
            $0.trust = .unverified
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
        },
        emergency("without a reason", "break-glass requires a justification after the digest") {
            $0.annotate("bob", "breakglass \(ApprovalTests.prefix) \u{200B}", groups: ["on-call"])
        },
        emergency("for another plan", "is for an older plan") {
            $0.annotate("bob", "breakglass ffffffffffff down", groups: ["on-call"])
        },
        emergency("a quarter of an hour later", "expired at 2027-01-15T08:00:00Z; use break-glass again") {
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
            $0.earlier = [seen("bob", at: $0.now + .seconds(-900))]
        },
        emergency("once more", "was already used to admit a change") {
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
            $0.used = [UsedApproval.mark(of: $0.notes[0])]
        },
        emergency("by a user of the agent", "bot acts as agent devops, and an agent cannot use break-glass") {
            $0.assessment.involved = [InvolvedPerson(name: "bot", part: .user(agent: "devops"))]
            $0.annotate("bot", Scene.emergency, groups: ["on-call"])
        },
        Attack(
            "by whoever asked for an agent's change",
            "requested the change as an agent, and cannot use break-glass for it"
        ) {
            $0.breakGlass(isForAgent: true)
            $0.annotate("agent-user", Scene.emergency, groups: ["on-call"])
        },
        emergency("against a person's denial", "alice denied the plan: it makes it worse") {
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
            $0.annotate("alice", "deny \(ApprovalTests.prefix) it makes it worse")
        },
        emergency("against a denial by somebody whose approval is not asked for", "eve denied the plan: stop") {
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
            $0.annotate("eve", "deny \(ApprovalTests.prefix) stop", groups: ["security"])
        },
        emergency("against a bound", "regions of policy guard") {
            $0.assessment.verdict.rules.append(
                RuleVerdict(
                    policy: "guard", rule: "regions", decision: .deny,
                    message: "us is denied by regions of policy guard"))
            $0.assessment.verdict.decision = .deny
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
        },
        Attack("against a bound beside a freeze", "us is denied") {
            $0.breakGlass(freezes: [Scene.freeze])
            $0.assessment.verdict.rules.append(
                RuleVerdict(policy: "guard", rule: "regions", decision: .deny, message: "us is denied"))
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
        },
        emergency("against a freeze of another policy", "frozen by another") {
            $0.assessment.verdict.rules.append(
                RuleVerdict(policy: "other", rule: "freeze", decision: .deny, message: "frozen by another"))
            $0.assessment.verdict.decision = .deny
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
        },
        emergency(
            "for the approvals of another policy", "1 approval from anybody but the requester (baseline/high-impact)"
        ) {
            $0.assessment.requirements.append(ApprovalRequirement(rule: "baseline/high-impact"))
            $0.annotate("bob", Scene.emergency, groups: ["on-call"])
        },
    ]

    @Test("passes missing approvals and freezes, and leaves a record that has to be reviewed")
    func admits() throws {
        var scene = Scene()
        scene.breakGlass(freezes: [Scene.freeze])
        #expect(scene.messages == ["frozen until Monday"])
        scene.annotate("bob", Scene.emergency, groups: ["on-call"])
        let decision = scene.decide()
        guard case .admitted(let status) = decision.admission else {
            Issue.record("\(decision)")
            return
        }
        let given = try #require(status.given.first)
        #expect(given.answer == .breakGlass && given.counts && given.expires == scene.now + .seconds(900))
        let record = try #require(decision.breakGlass.first)
        #expect(record.by == "bob" && record.policy == "guard" && record.requester == "agent-user")
        #expect(record.rules == ["guard/people", "guard/freeze"] && record.justification == "checkout is down")
        #expect(record.at == scene.now && record.reviewBy == scene.now + .seconds(86_400))
        #expect(record.digest == ApprovalTests.digest && record.reviewed == nil)
    }

    @Test("is not used up where approvals are enough")
    func notNeeded() {
        var scene = Scene()
        scene.breakGlass()
        scene.annotate("alice")
        scene.annotate("bob", Scene.emergency, groups: ["on-call"])
        #expect(scene.isAdmitted && scene.decide().breakGlass.isEmpty)
        #expect(scene.messages.contains("bob: is not needed: no approval is missing and no freeze is active"))
    }

    // MARK: Reviews

    struct Review: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var isReview: Bool
        var user = "alice"
        var text = "approve \(ApprovalTests.prefix) it was right"
        var groups = ["approvers"]
        var seen: Int64 = 60
        var isUsed = false
        var brokeTheGlassToo = false
    }

    static let reviews: [Review] = [
        Review(testDescription: "a later approval by somebody else", isReview: true),
        Review(testDescription: "by the same person", isReview: false, user: "bob"),
        Review(testDescription: "by the same person under another name", isReview: false, user: "bob-admin"),
        Review(testDescription: "by whoever asked", isReview: false, user: "agent-user"),
        Review(testDescription: "by whoever is on call for the agent", isReview: false, user: "carol"),
        Review(testDescription: "by somebody whom the policy does not ask", isReview: false, groups: ["others"]),
        Review(testDescription: "of another plan", isReview: false, text: "approve ffffffffffff ok"),
        Review(testDescription: "a denial", isReview: false, text: "deny \(ApprovalTests.prefix) no"),
        Review(testDescription: "from before", isReview: false, seen: -60),
        Review(testDescription: "an approval that was used for something else", isReview: false, isUsed: true),
        Review(
            testDescription: "by another who broke the glass for the plan", isReview: false, brokeTheGlassToo: true),
    ]

    @Test("is reviewed by a later approval of another person", arguments: reviews)
    func reviewed(review: Review) {
        var record = BreakGlassRecord()
        record.by = "bob"
        record.requester = "agent-user"
        record.at = Fixture.now
        record.digest = ApprovalTests.digest
        record.policy = "guard"
        var scene = Scene()
        scene.annotate(review.user, review.text, groups: review.groups)
        var seen = GivenApproval()
        seen.by = review.user
        seen.source = ContentDigest.sha256(.string(review.text))
        seen.at = Fixture.now + .seconds(review.seen)
        var other = GivenApproval()
        other.by = review.user
        other.answer = .breakGlass
        other.digest = String(ApprovalTests.digest.dropFirst(7))
        let policy = Fixture.policy {
            $0.approvals = [Fixture.rule()]
            $0.identities = [PersonIdentity(person: "Bob", users: ["bob", "bob-admin"])]
        }
        let found = Gate.review(
            record, uid: Scene.uid, notes: scene.notes, earlier: review.brokeTheGlassToo ? [seen, other] : [seen],
            used: review.isUsed ? [UsedApproval.mark(of: scene.notes[0])] : [], trust: .apiServer,
            involved: [InvolvedPerson(name: "carol", part: .owner(agent: "devops"))],
            in: Fixture.context([policy], now: Fixture.now + .seconds(120)))
        #expect((found != nil) == review.isReview)
        #expect(found == nil || found?.review.by == review.user && found?.review.justification == "it was right")
    }
}
