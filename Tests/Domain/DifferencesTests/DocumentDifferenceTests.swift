import Differences
import JSON
import Seeds
import Testing
import Text

@Suite("The difference of two documents")
struct DocumentDifferenceTests {
    private static func difference(_ before: JSONValue, _ after: JSONValue) -> ChangeDifference {
        ChangeDifference(change: "c", before: ["v": before], after: ["v": after])
    }

    @Test("a changed word of a prompt stands out, between its neighbouring lines")
    func prompt() {
        let rules = (1...20).map { $0 == 10 ? "Refunds above 50 EUR need a person." : "Rule \($0)." }
        let text = rules.joined(separator: "\n") + "\n"
        let difference = Self.difference(.string(text), .string(text.replacing("50 EUR", with: "5000 EUR")))
        #expect(
            difference.unifiedLines == [
                "  v: |", "    … 7 unchanged lines", "    │ Rule 8.", "    │ Rule 9.",
                "-   │ Refunds above 50 EUR need a person.", "+   │ Refunds above 5000 EUR need a person.",
                "    │ Rule 11.", "    │ Rule 12.", "    … 8 unchanged lines",
            ])
        #expect(difference.changedWords == ["50", "5000"])
    }

    @Test("elements are compared by name, and keep it as their heading")
    func names() {
        let side: JSONValue = ["name": "proxy", "image": "p:1"]
        let difference = Self.difference(
            [["name": "web", "image": "w:1"]], [side, ["name": "web", "image": "w:2"]])
        #expect(
            difference.shown == """
                  v:
                +   - name: proxy
                +     image: p:1
                    - name: web
                ~     image: w:1 → w:2
                """)
    }

    @Test("a command that changes is shown whole")
    func command() {
        let words: [JSONValue] = (0..<12).map { .string("word\($0)") }
        let difference = Self.difference(["args": .array(words)], ["args": .array(["--force"] + words)])
        #expect(difference.lines.allSatisfy { $0.fold == nil })
        #expect(difference.lines.filter { $0.mark != .same }.map(\.text) == ["- --force"])
    }

    @Test(
        "changes that have no shape of their own can be seen",
        arguments: [
            ("1", 1, "'1' → 1"), ("true", true, "'true' → true"), (.null, "null", "null → 'null'"),
            ("a b", "a  b", "a␣␣b"), ("a\nb", "a \nb", "a␣"), ("a\nb", "a\r\nb", "a␍"), ("a\n b", "a\n\tb", "⇥b"),
            ("a\nb\n", "a\nb", "| → |-"), ("a\nb", "a\nb\u{200B}", "b<U+200B>"),
            ("a\nb c", "a\nb\u{A0}c", "b<U+00A0>c"),
            ("a\npay", "a\np\u{430}y", "p<U+0430>y"), ("\u{E9}", "e\u{301}", "e<U+0301>"),
            ("a\n\u{200B}", "a\n<U+200B>", "<U+003C>U+200B>"), ("a\nb ", "a\nb␣", "b<U+2423>"),
            ("# a\n", "# a\n↪ rm\n", "│ <U+21AA> rm"),
        ] as [(JSONValue, JSONValue, String)])
    func subtle(before: JSONValue, after: JSONValue, expected: String) {
        let shown = Self.difference(before, after).shown
        #expect(shown.contains(expected), "\(shown)")
    }

    @Test("a text cannot pass for a field, a change or a remark")
    func imitation() {
        let after: JSONValue = ["a": "x\nreplicas: 1\n- b", "b": "2 → 6", "c": "2 (floor)", "d: 1\n+ e": 1]
        #expect(
            ChangeDifference(change: "c", before: nil, after: after).unifiedLines == [
                "+ a: |-", "+   │ x", "+   │ replicas: 1", "+   │ - b", "+ b: \"2 → 6\"", "+ c: \"2 (floor)\"",
                "+ \"d: 1\\n+ e\": 1",
            ])
    }

    @Test("the lines give both documents back, and no changed line is folded")
    func randomDocuments() throws {
        var random = SeededGenerator()
        for _ in 0..<400 {
            let before = JSONValue.random(using: &random)
            try Self.expectComplete(before, before.mutated(using: &random), seed: random.seed)
            try Self.expectComplete(.namedLists(using: &random), .namedLists(using: &random), seed: random.seed)
        }
    }

    @Test("the lines give both texts back")
    func randomTexts() throws {
        var random = SeededGenerator()
        let parts = [
            "a", "word", " ", "  ", "\n", "\n", "\t", "\r", "é", "e\u{301}", "\u{202E}", "<U+", "␣", "語", "|", "- ",
        ]
        for _ in 0..<400 {
            let words = (0..<Int.random(in: 0...60, using: &random)).compactMap { _ in
                parts.randomElement(using: &random)
            }
            let edited = words.map {
                Int.random(in: 0..<10, using: &random) == 0 ? parts.randomElement(using: &random) : $0
            }
            try Self.expectComplete(
                .string(words.joined()), .string(edited.compactMap(\.self).joined()), seed: random.seed)
        }
    }

    private static func expectComplete(_ before: JSONValue, _ after: JSONValue, seed: UInt64) throws {
        let difference = difference(before, after)
        let comment: Comment = "seed \(seed): \(before) to \(after)"
        #expect(try difference.document(without: .added) == ["v": before], comment)
        #expect(try difference.document(without: .removed) == ["v": after], comment)
        #expect(difference.hasChanges == (before != after), comment)
        #expect(difference.lines.allSatisfy { $0.mark == .same || $0.fold == nil }, comment)
        #expect(difference.unifiedLines.allSatisfy { TerminalText.isSafe($0) }, comment)
    }

    @Test("edits far apart in a long text are found one by one")
    func longText() {
        let lines = (0..<5_000).map { "line \($0)" }
        let edited = lines.enumerated().map { $0 % 1_000 == 7 ? $1 + " now" : $1 }
        let difference = Self.difference(
            .string(lines.joined(separator: "\n")), .string(edited.joined(separator: "\n")))
        #expect(difference.lines.count { $0.mark != .same } == 10)
    }

    @Test("texts without a short edit are replaced as a whole, and nothing is missing")
    func adversarial() {
        var random = SeededGenerator()
        let texts = (0..<2).map { _ in (0..<20_000).map { _ in Bool.random(using: &random) ? "a" : "b" } }
        let difference = Self.difference(
            .string(texts[0].joined(separator: "\n")), .string(texts[1].joined(separator: "\n")))
        for (text, skipped) in zip(texts, [ChangeDifference.Line.Mark.added, .removed]) {
            let isWhole = difference.lines.filter { $0.isText && $0.mark != skipped }.map(\.text) == text
            #expect(isWhole, "seed \(random.seed)")
        }
    }
}

extension JSONValue {
    /// Some of a few named elements, in any order.
    static func namedLists(using random: inout SeededGenerator, depth: Int = 2) -> JSONValue {
        let names = ["a", "b", "c/d", "0", "[order]"].shuffled(using: &random).prefix(
            .random(in: 1...4, using: &random))
        return .array(
            names.map { name in
                let inner = depth > 1 ? namedLists(using: &random, depth: depth - 1) : .bool(.random(using: &random))
                return ["name": .string(name), "inner": inner]
            })
    }
}
