import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Denials whose author is not proven")
struct DenialTests {
    private static let no = "deny \(ApprovalTests.prefix) not today"
    private static let alice = "alice@example.com"
    private static let setAside = ApprovalAnnotation.AuthorCheck.unproven("was written before the policies; deny again")
    private static let off = ApprovalTrust.none(reason: "approvals do not count: a policy is missing")

    private static func signed(_ scene: inout Scene, _ key: StatementSigner) throws {
        scene.rule.from.signers = [key.signer(alice)]
        try scene.addSignature(key, as: alice)
    }

    static let stopping: [Attack] = [
        Attack("the right of who denied is taken away", "bob denied the plan: not today") {
            $0.annotate("alice")
            $0.annotate("bob", no, authorCheck: .refused("bob may not approve any more"))
        },
        Attack(
            "a denial stood there when the policies came into force",
            "it is not yet known whether the denial of bob counts: it was written before the policies; deny again"
        ) {
            $0.annotate("alice")
            $0.annotate("bob", no, authorCheck: setAside)
        },
        Attack(
            "a denial stands there while the policies are not in force, and a signature approves",
            "whether the denial of bob counts: approvals do not count: a policy is missing"
        ) {
            try signed(&$0, StatementSigner())
            $0.annotate("bob", no)
            $0.trust = off
        },
        Attack("a denial that counted is set aside, because the policies were written anew", "bob denied the plan") {
            $0.annotate("bob", no)
            $0.earlier = $0.decide().admission.approvals.given
            $0.notes[0].authorCheck = setAside
            $0.annotate("alice")
        },
        Attack("a denial counted, and the policies are not in force any more", "bob denied the plan: not today") {
            $0.annotate("bob", no)
            $0.earlier = $0.decide().admission.approvals.given
            try signed(&$0, StatementSigner())
            $0.trust = off
        },
        Attack("a signed denial whose file of signers is not there", "ConfigMap approvers does not exist; create") {
            $0.allowedSigners()
            $0.files = [:]
            $0.rule.from.groups = ["approvers"]
            $0.annotate("bob")
            try $0.addSignature(StatementSigner(), as: alice, .deny)
        },
        Attack("a signed denial counted, and its file of signers is gone", "\(alice) denied the plan: it is due") {
            let key = StatementSigner()
            $0.allowedSigners("\(alice) \(key.signer(alice).publicKey)")
            $0.rule.from.groups = ["approvers"]
            try $0.addSignature(key, as: alice, .deny)
            $0.earlier = $0.decide().admission.approvals.given
            $0.files = [:]
            $0.annotate("bob")
        },
        Attack("somebody breaks the glass past a denial that was set aside", "whether the denial of carol counts") {
            $0.breakGlass()
            $0.rule.from = ApprovalTests.users("alice")
            $0.annotate("carol", no, authorCheck: setAside)
            $0.annotate("dave", Scene.emergency, groups: ["on-call"])
        },
    ]

    @Test("a plan with a denial that may count waits, and the reason is reported", arguments: stopping)
    func stops(attack: Attack) throws { try attack.expectNotAdmitted() }

    /// What anybody could put there who may patch.
    static let harmless: [Attack] = [
        Attack("an unproven denial by somebody whose approval is not asked for", "carol") {
            $0.rule.from = ApprovalTests.users("alice")
            $0.annotate("alice")
            $0.annotate("carol", no, authorCheck: setAside)
        },
        Attack("an unproven denial of an older plan", "older plan") {
            $0.annotate("alice")
            $0.annotate("bob", "deny ffffffffffff no", authorCheck: setAside)
        },
        Attack("an unproven denial where nobody's approval is needed", "") {
            $0.assessment.requirements = []
            $0.assessment.verdict.decision = .allow
            $0.annotate("bob", no, authorCheck: setAside)
        },
        Attack("a denial with a key that is nobody's", "is not an allowed signing key for \(alice)") {
            let key = StatementSigner()
            $0.allowedSigners("\(alice) \(key.signer(alice).publicKey)")
            $0.rule.from.groups = ["approvers"]
            $0.annotate("bob")
            try $0.addSignature(StatementSigner(), as: alice, .deny)
        },
        Attack("a signed denial by a stranger, where no file of signers is asked for", "is not an allowed signing key")
        {
            try signed(&$0, StatementSigner())
            try $0.addSignature(StatementSigner(), as: "eve@example.com", .deny)
        },
        Attack("a denial that counted and was taken back", "") {
            $0.annotate("bob", no)
            $0.earlier = $0.decide().admission.approvals.given
            $0.notes = []
            $0.annotate("bob")
        },
    ]

    @Test("an annotation that every user can write delays nothing", arguments: harmless)
    func goesOn(attack: Attack) throws {
        let scene = try attack.scene()
        #expect(scene.isAdmitted, "\(scene.messages)")
        #expect(attack.message.isEmpty || scene.messages.contains { $0.contains(attack.message) })
    }
}
