import JSON
import Testing

@testable import InterlockReports
@testable import ToolFixtures

@Suite("Documents that are written entry by entry")
struct ListDocumentTests {
    private static let entries: [JSONValue] = [
        ["name": "a", "text": "two\nlines\r\n\n", "nested": ["list": [1, ["deep": true]], "empty": [], "none": [:]]],
        ["name": "\u{1B}[2J\u{2028}", "text": " begins with a blank\nand ends with a line break\n"], [:], "text", [[1]],
    ]

    @Test("the text is that of the whole document", arguments: [0, 1, 5, 2_000], [false, true])
    func sameText(count: Int, isYAML: Bool) {
        let entries = (0..<count).map { PackedJSON(Self.entries[$0 % Self.entries.count]) }
        var document = ListDocument(kind: "List")
        document.add("items", entries: entries)
        document.add("between", Self.entries[0])
        document.add("others", entries: Array(entries.prefix(2)))
        let output = RecordedOutput()
        document.write(asYAML: isYAML, to: output.terminal)
        let whole = isYAML ? DocumentText.yaml(of: document.json) : DocumentText.of(document.json)
        #expect(Array(output.text.utf8) == Array((whole + "\n").utf8))
    }

    @Test("a long list is written in parts")
    func parts() {
        var document = ListDocument(kind: "List")
        document.add("items", entries: Array(repeating: PackedJSON(Self.entries[0]), count: 2_000))
        let terminal = Terminal(isColoured: false, isInteractive: false) { #expect($0.utf8.count < 100_000) }
        document.write(asYAML: false, to: terminal)
    }
}
