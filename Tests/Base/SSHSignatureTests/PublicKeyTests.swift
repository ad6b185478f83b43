import SSHSignature
import Testing

@Suite struct PublicKeyTests {
    @Test(
        "a key that ssh-keygen made is read, with the fingerprint that ssh-keygen prints", arguments: Fixture.software)
    func readsFixtures(_ name: String) throws {
        let text = try Fixture.text("\(name).pub")
        let key = try PublicKey(openSSH: text)
        #expect(key.fingerprint == (try Fixture.fingerprint(of: name)))
        #expect(text.hasPrefix(key.openSSH + " "))
        #expect(!key.isHardware)
    }

    @Test("a key of every kind is read and written again as it was", arguments: PublicKey.Kind.allCases)
    func writesAgain(_ kind: PublicKey.Kind) throws {
        let key = try SoftwareKey(kind)
        let read = try PublicKey(openSSH: key.openSSH)
        #expect(read.kind == kind)
        #expect(read.openSSH == key.openSSH)
        #expect(read.isHardware == key.isHardware)
        #expect(read == (try PublicKey(openSSH: read.openSSH + " a comment with words\r\n")))
        #expect(read == (try PublicKey(openSSH: "\n" + read.openSSH + "\r\n \r\n\n")))
        #expect(read != (try PublicKey(openSSH: try SoftwareKey(kind).openSSH)))
    }

    @Test("an invalid or weak key is rejected with a message", arguments: RefusedKey.all)
    func refuses(_ refused: RefusedKey) throws {
        let error = #expect(throws: SSHSignatureError.self) { try PublicKey(openSSH: refused.text) }
        #expect(error?.description.contains(refused.words) == true, "\(error?.description ?? "")")
    }

    @Test(
        "keys of ssh-keygen that are rejected have a reason",
        arguments: [
            ("refused-rsa-1024", "2048 are the least"), ("refused-certificate", "certificate"),
            ("refused-dsa", "too weak"),
        ])
    func refusesFixtures(_ name: String, _ words: String) throws {
        let error = #expect(throws: SSHSignatureError.self) {
            try PublicKey(openSSH: try Fixture.text("\(name).pub"))
        }
        #expect(error?.description.contains(words) == true, "\(error?.description ?? "")")
    }

    @Test("an error's description is its message")
    func describesItself() {
        #expect("\(SSHSignatureError("the key is too short"))" == "the key is too short")
    }
}
