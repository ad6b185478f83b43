import Testing
import Text

@Suite("Embedded text")
struct EmbeddedTextTests {
    @Test("only the final newline of an embedded file is removed")
    func finalNewline() {
        for (file, expected) in [("a\nb\n", "a\nb"), ("a\n\n", "a\n"), ("é", "é"), ("", "")] {
            let text = file.withCString { String(embedded: $0) }
            #expect(text == expected)
        }
    }
}
