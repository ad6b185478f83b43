import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Attacks on how approvals are counted")
struct CountingAttackTests {
    @Test("does not admit the change, and the reason is reported", arguments: people + texts)
    func refused(attack: Attack) throws { try attack.expectNotAdmitted() }

    private static func seat(_ name: String, _ group: String, quorum: Int = 1) -> CommitteeSeat {
        var seat = CommitteeSeat()
        seat.name = name
        seat.quorum = quorum
        seat.from.groups = [group]
        return seat
    }

    private static func seen(_ user: String, _ text: String, digest: String, at: Timestamp) -> GivenApproval {
        var given = GivenApproval()
        given.by = user
        given.source = ContentDigest.sha256(.string(text))
        given.digest = digest
        given.at = at
        return given
    }

    private static let alice = "alice@example.com"

    static let people: [Attack] = [
        Attack("one person twice under one name", "1 more approval from group approvers (guard/people)") {
            $0.rule.quorum = 2
            $0.annotate("alice")
            $0.notes.append($0.notes[0])
            $0.notes[1].text += " and again"
        },
        Attack("one person under two names", "1 more approval from group approvers (guard/people)") {
            $0.rule.quorum = 2
            $0.assessment.identities = [PersonIdentity(person: "Alice A.", users: ["alice", "alice-admin"])]
            $0.annotate("alice")
            $0.annotate("alice-admin")
        },
        Attack("one person by the API server and by signature", "1 more approval") {
            let key = StatementSigner()
            $0.rule.quorum = 2
            $0.rule.from.signers = [key.signer(alice)]
            $0.assessment.identities = [PersonIdentity(person: "A", users: ["alice"], principals: [alice])]
            $0.annotate("alice")
            try $0.addSignature(key, as: alice)
        },
        Attack("a user and a principal of the same name", "1 more approval") {
            let key = StatementSigner()
            $0.rule.quorum = 2
            $0.rule.from.signers = [key.signer(alice)]
            $0.annotate(alice)
            try $0.addSignature(key, as: alice)
        },
        Attack("one person with two keys", "1 more approval from signer alice@example.com") {
            let (one, two) = (StatementSigner(), StatementSigner())
            $0.signers(one.signer(alice), two.signer(alice))
            $0.rule.quorum = 2
            try $0.addSignature(one, as: alice)
            try $0.addSignature(two, as: alice, justification: "still due")
        },
        Attack("one key under two names", "1 more approval from signer alice@example.com or signer bob@example.com") {
            let key = StatementSigner()
            $0.signers(key.signer(alice), key.signer("bob@example.com"))
            $0.rule.quorum = 2
            try $0.addSignature(key, as: alice)
            try $0.addSignature(key, as: "bob@example.com")
        },
        Attack("two principals of one person", "1 more approval") {
            let (one, two) = (StatementSigner(), StatementSigner())
            $0.signers(one.signer(alice), two.signer("alice@home"))
            $0.rule.quorum = 2
            $0.assessment.identities = [PersonIdentity(person: "A", principals: [alice, "alice@home"])]
            try $0.addSignature(one, as: alice)
            try $0.addSignature(two, as: "alice@home")
        },
        Attack("one person on two seats", "1 approval from group finance (guard/people, seat money)") {
            $0.rule.committee = [seat("owners", "owners"), seat("money", "finance")]
            $0.annotate("alice", groups: ["owners", "finance"])
        },
        Attack("two people for one seat of two", "1 approval from group finance (guard/people, seat money)") {
            $0.rule.committee = [seat("owners", "owners"), seat("money", "finance")]
            $0.annotate("alice", groups: ["owners"])
            $0.annotate("bob", groups: ["owners"])
        },
        Attack("a seat whose number is not reached", "1 more approval from group owners (guard/people, seat owners)") {
            $0.rule.committee = [seat("owners", "owners", quorum: 2), seat("money", "finance")]
            $0.annotate("alice", groups: ["owners"])
            $0.annotate("carol", groups: ["finance"])
        },
        Attack("somebody outside the committee", "eve is not an approver for guard/people, which requires group") {
            $0.rule.committee = [seat("owners", "owners"), seat("money", "finance")]
            $0.annotate("eve", groups: ["approvers"])
        },
        Attack(
            "a service account, where the rule names nobody",
            "system:serviceaccount:shop:ci is a service account, and guard/people requires a human approver"
        ) {
            $0.rule.from = ApproverSet()
            $0.annotate("system:serviceaccount:shop:ci")
        },
        Attack("a denial by a service account", "system:serviceaccount:shop:ci denied the plan: no") {
            $0.rule.from = ApproverSet()
            $0.annotate("alice")
            $0.annotate("system:serviceaccount:shop:ci", "deny \(ApprovalTests.prefix) no")
        },
        Attack("a denial beside enough approvals", "dave denied the plan: not today") {
            for user in ["alice", "bob", "carol"] { $0.annotate(user) }
            $0.annotate("dave", "deny \(ApprovalTests.prefix) not today")
        },
        Attack("an approval and a denial of one person", "alice-admin denied the plan: no") {
            $0.assessment.identities = [PersonIdentity(person: "A", users: ["alice", "alice-admin"])]
            $0.annotate("alice")
            $0.annotate("alice-admin", "deny \(ApprovalTests.prefix) no")
        },
        Attack("a signed denial beside approvals", "alice@example.com denied the plan: it is due") {
            let key = StatementSigner()
            $0.rule.from.signers = [key.signer(alice)]
            $0.annotate("bob")
            try $0.addSignature(key, as: alice, .deny)
        },
        Attack("a signed denial that is old", "alice@example.com denied the plan: it is due") {
            let key = StatementSigner()
            $0.rule.from.signers = [key.signer(alice)]
            $0.annotate("bob")
            try $0.addSignature(key, as: alice, .deny, madeAt: $0.now + .seconds(-86_400))
        },
        Attack("a denial by the requester", "agent-user denied the plan: I was wrong") {
            $0.annotate("alice")
            $0.annotate("agent-user", "deny \(ApprovalTests.prefix) I was wrong")
        },
        Attack("a denial by whoever is on call for the agent", "carol denied the plan: stop") {
            $0.assessment.involved = [InvolvedPerson(name: "carol", part: .owner(agent: "devops"))]
            $0.annotate("alice")
            $0.annotate("carol", "deny \(ApprovalTests.prefix) stop")
        },
        Attack("a denial by somebody whose right could not be looked up", "bob denied the plan: no") {
            $0.annotate("alice")
            $0.annotate(
                "bob", "deny \(ApprovalTests.prefix) no", authorCheck: .unknown("the API server did not answer"))
        },
    ]

    /// Another plan's digest that begins with the same digits.
    static let twin = "sha256:" + ApprovalTests.prefix + String(repeating: "0", count: 52)

    static let texts: [Attack] = [
        Attack("a note that was used", "was already used to admit a change and cannot be reused; approve again") {
            $0.annotate("alice")
            $0.used = [UsedApproval.mark(of: $0.notes[0])]
        },
        Attack("a note that was used, of whose author nobody was asked again", "was already used to admit a change") {
            $0.annotate("alice", authorCheck: .unknown("not asked"))
            $0.used = [UsedApproval.mark(of: $0.notes[0])]
        },
        Attack("a note whose time is over", "expired at 2027-01-15T08:00:00Z for guard/people; approve again") {
            let long = $0.now + .seconds(-4 * 3600)
            $0.annotate("alice")
            $0.earlier = [seen("alice", ApprovalTests.yes, digest: "", at: long)]
        },
        Attack(
            "an older plan", "is for an older plan: /spec/replicas was 4 and is 6; then rule guard/people was edited"
        ) {
            let (first, second) = (String(repeating: "e", count: 64), String(repeating: "f", count: 64))
            $0.assessment.plan.previous = [
                PreviousPlan(digest: "sha256:" + second, reason: "rule guard/people was edited", at: nil),
                PreviousPlan(digest: "sha256:" + first, reason: "/spec/replicas was 4 and is 6", at: nil),
            ]
            $0.annotate("alice", "approve \(first.prefix(12)) ok")
        },
        Attack("the first digits of another plan that had the same", "is for an older plan") {
            let other = ApprovalTests.prefix + String(repeating: "0", count: 52)
            $0.annotate("alice")
            $0.earlier = [seen("alice", ApprovalTests.yes, digest: other, at: $0.now)]
        },
        Attack(
            "first digits that an earlier plan was made to share",
            "also matches the digest of an earlier plan; use the full"
        ) {
            $0.assessment.plan.previous = [PreviousPlan(digest: Self.twin, reason: "/spec/x was 1 and is 2", at: nil)]
            $0.annotate("alice")
        },
        Attack("first digits of an earlier plan, when a later one has the same", "is for an older plan") {
            // It was first parsed when an earlier plan without these digits was current, and belongs to the plan before
            // that.
            var before = $0
            before.assessment.plan.digest = "sha256:" + String(repeating: "d", count: 64)
            before.assessment.plan.previous = [PreviousPlan(digest: Self.twin, reason: "it moved", at: nil)]
            before.annotate("alice")
            $0.earlier = before.decide().admission.approvals.given
            $0.annotate("alice")
        },
        Attack("digits that only look like digits", "(spelled \\u{ff10}\\u{ff11}") {
            $0.annotate("alice", "approve \u{FF10}\u{FF11}23456789ab ok")
        },
        Attack("a digest with an accent on its last digit", "is not a digest") {
            $0.annotate("alice", "approve \(ApprovalTests.prefix)\u{301} ok")
        },
        Attack("eleven digits", "\"0123456789a\" is not a digest") { $0.annotate("alice", "approve 0123456789a ok") },
        Attack("an answer with a character that is drawn as nothing", "must begin with approve or deny") {
            $0.annotate("alice", "approve\u{200B} \(ApprovalTests.prefix) ok")
        },
        Attack("more than a text may hold", "is longer than 8192 bytes") {
            $0.annotate("alice", ApprovalTests.yes + String(repeating: "x", count: 9_000))
        },
        Attack("a justification of white space", "guard/people requires a justification after the digest") {
            $0.rule.requireJustification = true
            $0.annotate("alice", "approve \(ApprovalTests.prefix) \u{3000}\u{2003}\t")
        },
        Attack("a justification of characters that are drawn as nothing", "requires a justification") {
            $0.rule.requireJustification = true
            $0.annotate("alice", "approve \(ApprovalTests.prefix) \u{200B}\u{2060}\u{3164}\u{115F}\u{2800}\u{E0041}")
        },
        Attack("a justification of punctuation", "requires a justification") {
            $0.rule.requireJustification = true
            $0.annotate("alice", "approve \(ApprovalTests.prefix) …-.!")
        },
    ]

    @Test("a denial with digits that match an earlier plan, too, stops this plan")
    func ambiguousDenial() {
        var scene = Scene()
        scene.assessment.plan.previous = [PreviousPlan(digest: Self.twin, reason: "it moved", at: nil)]
        scene.annotate("alice", "approve \(ApprovalTests.digest) ok")
        #expect(scene.isAdmitted)
        scene.annotate("bob", "deny \(ApprovalTests.prefix) no")
        #expect(!scene.isAdmitted)
    }

    @Test("a service account approves where a rule names it")
    func namedServiceAccount() {
        var scene = Scene()
        scene.rule.from = ApprovalTests.users("system:serviceaccount:shop:ci")
        scene.annotate("system:serviceaccount:shop:ci")
        #expect(scene.isAdmitted)
    }

    @Test("a committee is filled if any assignment fills it, in any order of approvals")
    func committee() {
        var scene = Scene()
        scene.rule.committee = [Self.seat("a", "a"), Self.seat("b", "b"), Self.seat("c", "c")]
        // Only one arrangement fills all three, and greedily it is missed.
        scene.annotate("alice", groups: ["a", "b", "c"])
        scene.annotate("bob", groups: ["a", "b"])
        scene.annotate("carol", groups: ["a"])
        for _ in 0..<3 {
            #expect(scene.isAdmitted, "\(scene.messages)")
            scene.notes.append(scene.notes.removeFirst())
        }
        let needed = scene.decide().admission.approvals.needed
        #expect(needed.map(\.seat) == ["a", "b", "c"] && needed.map(\.have) == [1, 1, 1])
        #expect(needed.map(\.from) == ["group a", "group b", "group c"])
    }

    @Test("a hardware key with a touch or a PIN is the second factor", arguments: [0x01, 0x05])
    func secondFactor(flags: Int) throws {
        var key = StatementSigner(isHardware: true)
        key.flags = UInt8(flags)
        var scene = Scene()
        scene.signers(key.signer(Self.alice))
        scene.rule.secondFactor = flags == 0x05 ? .securityKeyVerified : .securityKey
        try scene.addSignature(key, as: Self.alice)
        #expect(scene.isAdmitted, "\(scene.messages)")
        let given = try #require(scene.decide().admission.approvals.given.first)
        #expect(given.method == .securityKey && given.by == Self.alice && given.key?.hasPrefix("SHA256:") == true)
        #expect(given.at == scene.now && given.expires == scene.now + .seconds(3600))
    }

    @Test("the status keeps the person, and the groups that rules name")
    func kept() throws {
        var scene = Scene()
        scene.assessment.identities = [PersonIdentity(person: "Alice A.", users: ["alice"])]
        scene.annotate("alice", groups: ["everybody", "approvers", "on-call"])
        let given = try #require(scene.decide().admission.approvals.given.first)
        #expect(given.person == "Alice A." && given.groups == ["approvers"] && given.method == .apiServer)
        #expect(given.digest == String(ApprovalTests.digest.dropFirst(7)), "from now on it is for no other plan")
    }

    @Test("an expired approval keeps its time, even among many other annotations")
    func crowdedOut() throws {
        var scene = Scene()
        scene.annotate("zoe")
        scene.earlier = [Self.seen("zoe", ApprovalTests.yes, digest: "", at: scene.now + .seconds(-86_400))]
        for index in 0..<300 {
            scene.notes.append(ApprovalAnnotation(key: "a\(index)", text: "x", form: .signature))
        }
        let given = scene.decide().admission.approvals.given
        #expect(given.contains { $0.by == "zoe" && $0.at == scene.now + .seconds(-86_400) })
        #expect(given.count <= 129)
    }
}
