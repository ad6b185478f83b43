import Testing

@testable import InterlockCheck
@testable import InterlockClient

@Suite("Manifest files of commands")
struct ManifestFileTests {
    @Test(
        "errors have the file, line and column",
        arguments: [
            ("a: 1\na: 2\n", "f.yaml:2:1: "), ("", "f.yaml: the file contains no object"),
            ("- 1\n", "f.yaml:1:1: expected an object"),
            ("kind: X\n", "apiVersion: is required"), ("apiVersion: v1\nkind: X\n", "metadata.name: is required"),
            ("apiVersion: v1\n\tkind: X\n", "f.yaml:2:1: "),
        ])
    func wrong(text: String, expected: String) throws {
        let error = #expect(throws: ClientError.self) { try ManifestFile(bytes: Array(text.utf8), source: "f.yaml") }
        #expect(error?.message.contains(expected) == true, "\(error?.message ?? "")")
        #expect(error?.kind == .invalid)
    }

    @Test("several documents are several objects")
    func several() throws {
        let one = "apiVersion: v1\nkind: X\nmetadata: {name: a}\n"
        #expect(try ManifestFile(bytes: Array("\(one)---\n\(one)".utf8), source: "f.yaml").documents.count == 2)
    }
}
