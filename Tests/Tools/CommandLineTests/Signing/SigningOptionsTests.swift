import ArgumentParser
import Testing

@testable import InterlockClient
@testable import interlock

@Suite("Options of signing")
struct SigningOptionsTests {
    @Test(
        "options that do not fit together have a message with the reason",
        arguments: [
            (["--sign-with", "k", "--statement", "s", "--signature", "x"], "cannot be used with --statement"),
            (["--statement", "s"], "must be used together"), (["--signature", "s"], "must be used together"),
            (["--print"], "--print requires"), (["--as", "alice"], "only as yourself"),
            (["--valid-for", "1h"], "require --sign-with"),
            (["--statement", "s", "--signature", "x", "--as", "alice"], "only as yourself"),
            (["--sign-with", "k", "--valid-for", "8d"], "from 1s to 7d"),
            (["--sign-with", "k", "--valid-for", "169h"], "from 1s to 7d"),
            (["--sign-with", "k", "--valid-for", "0s"], "from 1s to 7d"),
        ])
    func refuses(_ arguments: [String], _ words: String) {
        #expect(throws: (any Error).self) { try ApproveCommand.parse(["x", "-m", "why"] + arguments) }
        do {
            _ = try ApproveCommand.parse(["x", "-m", "why"] + arguments)
        } catch {
            let text = ApproveCommand.fullMessage(for: error)
            #expect(text.contains(words), "\(text)")
        }
    }

    @Test("a plain approval is not signed, and one with a key is")
    func tellsSigned() throws {
        #expect(try !ApproveCommand.parse(["x", "-m", "why"]).signing.isUsed)
        #expect(try ApproveCommand.parse(["x", "-m", "why", "--sign-with", "key", "--print"]).signing.isUsed)
        #expect(try ApproveCommand.parse(["x", "--statement", "s", "--signature", "t"]).signing.isUsed)
        #expect(try DenyCommand.parse(["x", "-m", "why", "--sign-with", "key"]).signing.isUsed)
    }

    @Test("without ssh-keygen, the message contains another way to sign")
    func needsTheProgram() {
        let error = #expect(throws: ClientError.self) {
            try SigningProgram(environment: ["PATH": "/nowhere:relative"])
        }
        #expect(error?.message.contains("interlock statement") == true)
    }
}
