import ArgumentParser
import Foundation
import Testing

@testable import InterlockClient
@testable import ToolFixtures
@testable import interlock

@Suite("Options of the journal")
struct JournalOptionsTests {
    @Test("a folder that does not exist is created, and only its owner can read it")
    func folder() async throws {
        let keys = try await OpenSSH()
        let folder = keys.path("new/journal")
        let options = try JournalOptions.parse(["--journal", folder, "--journal-key", keys.key])
        #expect(try options.settings() != nil)
        let attributes = try FileManager.default.attributesOfItem(atPath: folder)
        #expect(attributes[.posixPermissions] as? Int == 0o700)
    }

    @Test("a key is read with a byte-order mark, in UTF-16, and with CRLF")
    func encodings() async throws {
        let keys = try await OpenSSH()
        let text = try keys.publicKey()
        for data in [Data("\u{FEFF}\(text)\r\n".utf8), try #require("\(text)\r\n".data(using: .utf16))] {
            try data.write(to: URL(filePath: keys.path("converted")))
            #expect(try UserFile.text(of: keys.path("converted")) == text + "\n")
        }
    }

    @Test("a retention is a number of days", arguments: ["0d", "12h", "d", "-3d", "99999999999999999d"])
    func retention(_ text: String) {
        #expect(throws: (any Error).self) {
            try JournalOptions.parse(["--journal", "j", "--journal-key", "k", "--journal-retention=\(text)"])
        }
    }

    @Test("a capacity is a positive size", arguments: ["0", "-1Gi", "ten", "10GB", "1e400"])
    func capacity(_ text: String) throws {
        let journal: [String] = ["--journal", "j", "--journal-key", "k"]
        _ = try JournalOptions.parse(journal + ["--journal-capacity=1.5Gi"])
        #expect(throws: (any Error).self) { try JournalOptions.parse(journal + ["--journal-capacity=\(text)"]) }
    }

    @Test("a file with the tokens of agents has no other lines, and no token twice")
    func tokens() async throws {
        let files = try await OpenSSH()
        func read(_ text: String) throws {
            let path = try files.write(text, to: "tokens")
            _ = try SpanOptions.parse(["--otlp-listen", "localhost:0", "--otlp-token-file", path]).settings()
        }
        for text in ["a/b+c==\n", "shop/a one\n\nshop/b two\n"] { try read(text) }
        for text in ["shop/a one\nshop/b one", "shop/a one\ntwo"] {
            #expect(throws: CommandExit.self) { try read(text) }
        }
    }

    @Test("a folder that cannot be created is an error before the controller starts")
    func unusable() async throws {
        let keys = try await OpenSSH()
        let options = try JournalOptions.parse(["--journal", "\(keys.key)/journal", "--journal-key", keys.key])
        #expect(throws: CommandExit.self) { try options.settings() }
    }
}
