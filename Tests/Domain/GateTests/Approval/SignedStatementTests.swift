import Gate
import InterlockAPI
import KubeCore
import SSHSignature
import Testing

@Suite struct SignedStatementTests {
    private let key = StatementSigner()

    @Test(
        "a signed statement proves its author, with a final line break or without",
        arguments: ["", "\n"])
    func verifies(_ end: String) throws {
        let statement = try PlanStatementTests.statement()
        let verified = try SignedValue(statement, by: key, end: end).verify().get()
        #expect(verified.statement == statement)
        #expect(verified.principal == "alice@example.com")
        #expect(verified.keyFingerprint.hasPrefix("SHA256:"))
        #expect(verified.answer == .approve)
        #expect(!verified.isSecurityKey)
    }

    @Test("a signature over other text is rejected", arguments: ["\r\n", "\n\n", " ", "x"])
    func refusesOtherEnds(_ end: String) throws {
        #expect(try SignedValue(PlanStatementTests.statement(), by: key, end: end).rejection?.cause == .signature)
    }

    @Test("a statement and its signature are joined into the annotation's value")
    func attaches() throws {
        let statement = try PlanStatementTests.statement()
        let armored = try key.sign(statement.text + "\n")
        let signed = try SignedStatement(statement: statement, armored: armored.replacing("\n", with: "\r\n"))
        #expect(signed.text == "\(statement.text)\n\(armored)")
        #expect(try SignedStatement(signed.text) == signed)
        var value = try SignedValue(statement, by: key)
        value.text = signed.text
        #expect(try value.verify().get().statement == statement)
        let other = try key.sign("something else")
        #expect(throws: StatementError.self) { try SignedStatement(statement: statement, armored: other) }
    }

    @Test("a signature is valid for one object only")
    func isBoundToTheObject() throws {
        var value = try SignedValue(PlanStatementTests.statement(), by: key)
        value.task = "11111111-0000-4000-8000-000000000000"
        #expect(value.rejection?.cause == .object)
        #expect(value.rejection?.description.contains(PlanStatementTests.task) == true)
    }

    @Test("a valid signature for another plan has that as its reason")
    func isBoundToThePlan() throws {
        var value = try SignedValue(PlanStatementTests.statement(), by: key)
        value.digest = String(PlanStatementTests.digest.prefix(20))
        #expect(value.rejection?.cause == .plan)
        value.digest = "sha256:" + String(repeating: "f", count: 64)
        #expect(value.rejection?.cause == .plan)
        #expect(value.rejection?.statement?.digest == PlanStatementTests.digest)
        value.signers = []
        #expect(value.rejection?.cause == .signer)
    }

    @Test(
        "a statement that was changed after it was signed is rejected",
        arguments: [
            ("Approve", "Deny"), ("INC-4211", "INC-4212"), ("T16:00:00Z", "T17:00:00Z"), ("T12:00:00Z", "T12:00:01Z"),
        ])
    func isSignedAsAWhole(_ part: String, _ replacement: String) throws {
        var value = try SignedValue(PlanStatementTests.statement(), by: key)
        value.text = value.text.replacing(part, with: replacement)
        #expect(value.rejection?.cause == .signature)
    }

    @Test(
        "a key cannot sign for another name, or for one that looks the same",
        arguments: ["mallory@example.com", "\u{430}lice@example.com", "ALICE@example.com", "alice@example.com "])
    func holdsPrincipalsToTheirKeys(_ principal: String) throws {
        var value = try SignedValue(PlanStatementTests.statement(principal: principal), by: key)
        value.signers = [key.signer("alice@example.com"), StatementSigner().signer("mallory@example.com")]
        #expect(value.rejection?.cause == .signer)
        value = try SignedValue(PlanStatementTests.statement(), by: StatementSigner())
        value.signers = [key.signer("alice@example.com")]
        #expect(value.rejection?.cause == .signer)
    }

    @Test("without signers no signature counts, and a signer's broken key is reported")
    func explainsSigners() throws {
        var value = try SignedValue(PlanStatementTests.statement(), by: key)
        value.signers = []
        #expect(value.rejection?.cause == .signer)
        var broken = key.signer("alice@example.com")
        broken.publicKey = "ssh-dss AAAA"
        value.signers = [broken]
        #expect(value.rejection?.description.contains("too weak") == true)
        value.signers = [broken, key.signer("alice@example.com")]
        #expect(value.rejection == nil)
    }

    @Test(
        "a signature for another SSH namespace is rejected",
        arguments: ["git", "file", "plan@interlock.de"])
    func holdsToTheNamespace(_ namespace: String) throws {
        var signer = key
        signer.namespace = namespace
        let refused = try SignedValue(PlanStatementTests.statement(), by: signer).rejection
        #expect(refused?.cause == .signature)
        #expect(refused?.description.contains("-n plan@interlock.dev") == true)
    }

    @Test(
        "the touch and the PIN of a security key are reported separately",
        arguments: [0x00, 0x01, 0x04, 0x05] as [UInt8])
    func readsSecurityKeys(_ flags: UInt8) throws {
        var key = StatementSigner(isHardware: true)
        key.flags = flags
        let verified = try SignedValue(PlanStatementTests.statement(), by: key).verify().get()
        #expect(verified.isSecurityKey == (flags & 1 == 1))
        #expect(verified.isSecurityKeyVerified == (flags == 5))
        #expect(verified.proof.counter == 9)
    }

    @Test("a verified statement is checked against the signers of each rule")
    func asksRuleByRule() throws {
        let value = try SignedValue(PlanStatementTests.statement(), by: key)
        let verified = try value.verify().get()
        let own = [key.signer("alice@example.com")]
        #expect(verified.reasonNotAccepted(by: own, allowedSigners: [], now: value.now) == nil)
        let others = [StatementSigner().signer("alice@example.com"), key.signer("bob@example.com")]
        #expect(verified.reasonNotAccepted(by: others, allowedSigners: [], now: value.now) != nil)
    }

    @Test(
        "a value without a signed statement is rejected with a message",
        arguments: [
            ("", "does not begin with a JSON statement"),
            ("approve 0123456789ab why", "does not begin with a JSON statement"),
            ("LINE", "no signature after"), ("LINE\n", "does not begin with a line"),
            ("LINE\n\nARMOR", "does not begin with a line"), ("LINE ARMOR", "does not begin with a JSON statement"),
            ("ARMOR", "does not begin with a JSON statement"), ("ARMOR\nLINE", "does not begin with a JSON statement"),
            ("\nLINE\nARMOR", "does not begin with a JSON statement"), ("LINE\r\nARMOR", "canonical"),
            ("LINE\nARMOR\nLINE", "does not end"), ("LINE\nLINE\nARMOR", "does not begin with a line"),
            ("LINE\nARMORARMOR", "not valid base64"), ("LINE\nLONG", "longer than"),
        ])
    func refusesOtherValues(_ form: String, _ words: String) throws {
        let statement = try PlanStatementTests.statement()
        var value = try SignedValue(statement, by: key)
        value.text = form.replacing("LINE", with: statement.text)
            .replacing("ARMOR", with: try key.sign(statement.text))
            .replacing("LONG", with: String(repeating: "A", count: 20_000))
        #expect(value.rejection?.cause == .form)
        #expect(value.rejection?.description.contains(words) == true, "\(value.rejection?.description ?? "")")
    }
}
