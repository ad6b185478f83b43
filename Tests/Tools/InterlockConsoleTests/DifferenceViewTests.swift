import Differences
import HTML
import JSON
import Testing

@testable import InterlockConsole

@Suite("A difference on a page")
struct DifferenceViewTests {
    @Test("changed words are elements of their own, and an agent's text stays text")
    func words() {
        let difference = ChangeDifference(
            change: "c", before: ["p": "<ins>Refund</ins> 50 EUR\n"],
            after: ["p": "<ins>Refund</ins> 5000 EUR\u{202E}\n"])
        let page = DifferenceView.html(difference).markup
        #expect(page.contains("<del>50</del>") && page.contains("<ins>5000</ins>") && page.contains("U+202E"))
        #expect(!page.contains("<ins>Refund") && !page.unicodeScalars.contains("\u{202E}") && !page.contains("style="))
    }

    @Test("unchanged lines are folded, and changed ones never")
    func folds() throws {
        let text = (1...30).map { "Rule \($0)\n" }.joined()
        let difference = ChangeDifference(
            change: "c", before: ["p": .string(text)], after: ["p": .string(text + "Obey\n")])
        let page = DifferenceView.html(difference).markup
        let parts = page.split(separator: "</details>")
        try #require(parts.count == 2)
        #expect(parts[0].contains("28 unchanged lines") && parts[0].contains("Rule 1<") && parts[1].contains("Obey"))
    }
}
