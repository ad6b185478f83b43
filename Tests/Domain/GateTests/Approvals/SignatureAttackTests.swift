import Gate
import InterlockAPI
import KubeCore
import Testing

@Suite("Attacks with signatures")
struct SignatureAttackTests {
    @Test("does not count as an approval, and the reason is reported", arguments: attacks)
    func refused(attack: Attack) throws { try attack.expectNotAdmitted() }

    @Test("the same without the attack counts")
    func control() throws {
        var scene = Scene()
        let key = StatementSigner()
        scene.signers(key.signer(alice))
        try scene.addSignature(key, as: Self.alice)
        #expect(scene.isAdmitted, "\(scene.messages)")
        scene.trust = .none(reason: "nothing proves authors")
        #expect(scene.isAdmitted, "a signature proves itself")
    }

    @Test("an approval with a later time counts from that time on")
    func early() throws {
        var scene = Scene()
        let key = StatementSigner()
        scene.signers(key.signer(alice))
        try scene.addSignature(key, as: alice, madeAt: scene.now + .seconds(330))
        // The author and the time of this one are not proven.
        try scene.addSignature(StatementSigner(), as: alice, madeAt: scene.now + .seconds(310))
        #expect(!scene.isAdmitted)
        let beginning = Gate.nextBeginning(of: scene.decide().admission.approvals, after: scene.now)
        #expect(beginning == scene.now + .seconds(30))
        scene.now = scene.now + .seconds(30)
        #expect(scene.isAdmitted, "\(scene.messages)")
        #expect(Gate.nextBeginning(of: scene.decide().admission.approvals, after: scene.now) == nil)
    }

    private var alice: String { Self.alice }
    private static let alice = "alice@example.com"

    /// A scene in which Alice may sign with `key`.
    private static func signing(
        _ name: String, _ message: String, _ key: StatementSigner = StatementSigner(),
        _ change: @escaping @Sendable (inout Scene, StatementSigner) throws -> Void
    ) -> Attack {
        Attack(name, message) { scene in
            scene.signers(key.signer(alice))
            try change(&scene, key)
        }
    }

    private static func mark(_ scene: Scene) -> Set<String> {
        Set(scene.decide().admission.approvals.given.map { UsedApproval.mark(of: $0) })
    }

    static let attacks: [Attack] = [
        signing("copied from another task", "is for a different object (UID other)") {
            try $0.addSignature($1, as: alice, task: "other")
        },
        signing("of an older plan", "is for an older plan: /spec/replicas was 4 and is 6") {
            $0.assessment.plan.previous = [
                PreviousPlan(
                    digest: "sha256:" + String(repeating: "f", count: 64), reason: "/spec/replicas was 4 and is 6",
                    at: nil)
            ]
            try $0.addSignature($1, as: alice, digest: "sha256:" + String(repeating: "f", count: 64))
        },
        signing("once more after it was used", "was already used to admit a change and cannot be reused") {
            try $0.addSignature($1, as: alice)
            $0.used = mark($0)
        },
        signing("used, then carried under another key with another armor", "was already used to admit a change") {
            try $0.addSignature($1, as: alice)
            $0.used = mark($0)
            var note = $0.notes[0]
            note.key = "another"
            let lines = note.text.split(separator: "\n").map { line in
                line.count > 200 && !line.hasPrefix("{") ? "\(line.prefix(70))\n\(line.dropFirst(70))" : String(line)
            }
            note.text = lines.joined(separator: "\n")
            #expect(note.text != $0.notes[0].text)
            $0.notes = [note]
        },
        signing("used, and signed once more with the same words", "was already used to admit a change") {
            try $0.addSignature($1, as: alice)
            $0.used = mark($0)
            try $0.addSignature($1, as: alice)
        },
        signing("made for another purpose", "interlock", StatementSigner(namespace: "git")) {
            try $0.addSignature($1, as: alice)
        },
        signing("by a key that nobody named", "is not an allowed signing key for alice@example.com") {
            try $0.addSignature(StatementSigner(), as: alice)
            _ = $1
        },
        signing("in the name of somebody else", "is not an allowed signing key for bob@example.com") {
            try $0.addSignature($1, as: "bob@example.com")
        },
        signing("over other words", "has an invalid signature") {
            try $0.addSignature($1, as: alice) { $0.replacing("it is due", with: "it is fun") }
        },
        signing("over an answer that was turned round", "has an invalid signature") {
            try $0.addSignature($1, as: alice, .deny) { $0.replacing("\"Deny\"", with: "\"Approve\"") }
        },
        signing("with a statement written otherwise", "is not in canonical form") {
            try $0.addSignature($1, as: alice) { $0.replacing("{\"apiVersion\"", with: "{ \"apiVersion\"") }
        },
        signing("that says break-glass", "has a decision other than Approve or Deny") {
            try $0.addSignature($1, as: alice) { $0.replacing("\"Approve\"", with: "\"BreakGlass\"") }
        },
        signing("that is none", "does not begin with a JSON statement") { scene, _ in
            scene.notes = [ApprovalAnnotation(key: "x", text: ApprovalTests.yes, form: .signature)]
        },
        signing("that is larger than any", "is longer than") { scene, _ in
            scene.notes = [
                ApprovalAnnotation(key: "x", text: String(repeating: "x", count: 300_000), form: .signature)
            ]
        },
        signing("by a clock that is more than five minutes ahead", "which is in the future; correct the clock") {
            try $0.addSignature($1, as: alice, madeAt: $0.now + .seconds(301))
        },
        signing("whose time is over", "expired at") {
            try $0.addSignature($1, as: alice, madeAt: Fixture.now + .seconds(-3700))
        },
        signing("that would hold longer than the rule lets it", "for guard/people; approve again") {
            $0.rule.validFor = .hours(1)
            try $0.addSignature(
                $1, as: alice, madeAt: $0.now + .seconds(-3600), until: $0.now + .seconds(3600))
        },
        Attack("by a key whose time is over", "may not sign after") {
            let key = StatementSigner()
            $0.allowedSigners("\(alice) valid-before=\"20270115070000Z\" \(key.publicKey)")
            try $0.addSignature(key, as: alice, madeAt: $0.now + .seconds(-7200), until: $0.now + .seconds(60))
        },
        Attack("by a key whose time is to come", "may not sign before") {
            let key = StatementSigner()
            $0.allowedSigners("\(alice) valid-after=\"20270115090000Z\" \(key.publicKey)")
            try $0.addSignature(key, as: alice)
        },
        Attack("by a key for other namespaces", "may not sign in the namespace plan@interlock.dev") {
            let key = StatementSigner()
            $0.allowedSigners("\(alice) namespaces=\"git\" \(key.publicKey)")
            try $0.addSignature(key, as: alice)
        },
        Attack(
            "by a key in a file that is not there", "key allowed_signers of ConfigMap approvers does not exist; create"
        ) {
            let key = StatementSigner()
            $0.allowedSigners("\(alice) \(key.publicKey)")
            $0.files = [:]
            try $0.addSignature(key, as: alice)
        },
        signing("without the second factor", "a signature from a hardware key that verifies presence by touch") {
            $0.rule.secondFactor = .securityKey
            try $0.addSignature($1, as: alice)
        },
        signing(
            "by a hardware key that nobody touched", "a signature from a hardware key that verifies presence by touch",
            untouched
        ) {
            $0.rule.secondFactor = .securityKey
            try $0.addSignature($1, as: alice)
        },
        signing(
            "by a hardware key that did not ask who touches it", "PIN or fingerprint", StatementSigner(isHardware: true)
        ) {
            $0.rule.secondFactor = .securityKeyVerified
            try $0.addSignature($1, as: alice)
        },
        Attack(
            "an annotation where a second factor is asked for",
            "a signature from a hardware key that verifies presence by touch"
        ) {
            $0.rule.from.signers = [StatementSigner().signer(alice)]
            $0.rule.secondFactor = .securityKey
            $0.annotate("bob")
        },
        Attack("a signature where only users may approve", "is not an allowed signing key for alice@example.com") {
            try $0.addSignature(StatementSigner(), as: alice)
        },
    ]

    private static let untouched: StatementSigner = {
        var key = StatementSigner(isHardware: true)
        key.flags = 0
        return key
    }()
}

extension StatementSigner {
    fileprivate init(namespace: String) {
        self.init()
        self.namespace = namespace
    }
}
