import Gate
import JSON
import Seeds
import Testing
import YAML

@testable import InterlockCheck
@testable import ToolFixtures

@Suite("Editing YAML")
struct YAMLEditorTests {
    static let cases: [(text: String, change: String, expected: String?)] = [
        ("a: 1   # why\nb: 2\n", #"{"a": 5}"#, "a: 5   # why\nb: 2\n"),
        ("a: {é: 1, c: 2}\n", #"{"a": {"c": 5}}"#, "a: {é: 1, c: 5}\n"),
        ("a: \"x, y # z\" # why\n", #"{"a": "new"}"#, "a: \"new\" # why\n"),
        ("a: {b: x}\n", #"{"a": {"b": "y, z"}}"#, "a: {b: \"y, z\"}\n"),
        ("a:\n  b: 1\n\n# next\nc: 2", #"{"a": {"d": {"e": 3}}}"#, "a:\n  b: 1\n  d:\n    e: 3\n\n# next\nc: 2"),
        ("a: {b: 1}\n", #"{"a": {"c": 2}}"#, "a: {\"c\": 2, b: 1}\n"),
        ("a: |\n  old\n  text\nb: 2\n", #"{"a": "new\nlines\n"}"#, "a: |\n  new\n  lines\nb: 2\n"),
        (
            "l:\n- name: a\n  v: 1\n- name: b\n  v: 1\n---\nother: 1\n", #"{"l": [{"name": "b", "v": 2}]}"#,
            "l:\n- name: a\n  v: 1\n- name: b\n  v: 2\n---\nother: 1\n"
        ),
        ("l:\n- name: a\nz: 1\n", #"{"l": [{"name": "b"}]}"#, "l:\n- name: a\n- name: b\nz: 1\n"),
        ("a: &shared {v: 1}\nb: *shared\n", #"{"b": {"v": 2}}"#, nil),
        ("a:\n  # why\nb: 2\n", #"{"a": {"c": 1}}"#, "a:\n  c: 1\n  # why\nb: 2\n"),
        ("a: {}  # why\nb: 2\n", #"{"a": {"c": 1}}"#, "a:  # why\n  c: 1\nb: 2\n"),
        ("a: # why\nb: 2\n", #"{"a": 1}"#, "a: 1 # why\nb: 2\n"),
        ("a: \"x\"\n", #"{"a": "\u2028\u007f"}"#, #"a: "\u2028\u007f""# + "\n"),
        ("a: 'x'\n", #"{"a": "z"}"#, "a: 'z'\n"),
        ("a:\n  b: 1\n# why\n  c: 2\n", #"{"a": {"d": 3}}"#, "a:\n  b: 1\n# why\n  c: 2\n  d: 3\n"),
        ("{\n  \"a\": 1\n}\n", #"{"a": "x", "b": "z"}"#, "{\n  \"b\": \"z\",\n  \"a\": \"x\"\n}\n"),
    ]

    @Test("an edit changes only its own value, or is refused", arguments: cases)
    func edit(text: String, change: String, expected: String?) throws {
        var editor = try YAMLEditor(CheckFixture.text(text))
        let isSet = editor.set(editor.values[0].applying(try JSONValue(parsing: change)), inDocument: 0)
        #expect((isSet ? String(decoding: editor.text.bytes, as: UTF8.self) : nil) == expected)
    }

    @Test(
        "members and elements are added and removed without touching their neighbors",
        arguments: [
            ("a: 1 # one\nb: 2 # two\n# three\nc: 3\n", "a: 1 # one\n# three\nc: 3\n"),
            ("l:\n- a: 1\n  b: 2 # two\n", "l:\n- b: 2 # two\n"),
            ("l:\n  - x # one\n  - z # two\n  - w", "l:\n  - x # one\n  - z # two"),
            ("l:\n- x # one\n", "l:\n- w\n- x # one\n- z\n"),
            ("l: [x, 'a, ]', z] # why\n", "l: [x, z] # why\n"), ("l: [x, {a: [1]}]\n", "l: [x]\n"),
            ("l: [1, 3]\n", "l: [1, 2, 3, 4]\n"), ("m: # why\n  a: 1\nz: 1\n", "m: {} # why\nz: 1\n"),
            ("{\n \"a\": [\n  1\n ],\n \"b\": {\n  \"c\": 1\n }\n}\n", "{\n \"a\": [\n  1,\n  2\n ]\n}\n"),
        ])
    func structure(text: String, expected: String) throws {
        var editor = try YAMLEditor(CheckFixture.text(text))
        let isSet = editor.set(try YAMLParser.documents(in: expected, source: "")[0].value, inDocument: 0)
        #expect(isSet && String(decoding: editor.text.bytes, as: UTF8.self) == expected)
    }

    @Test("any value can be changed to any other, in YAML and in JSON")
    func random() throws {
        var generator = SeededGenerator()
        for _ in 0..<150 {
            let old: JSONValue = ["first": .random(using: &generator, depth: 3), "last": 1]
            let new: JSONValue = ["first": old["first"]?.mutated(using: &generator) ?? .null, "last": 1]
            for text in [old.yaml(), old.text()] {
                var editor = try YAMLEditor(CheckFixture.text(text))
                let isSet = editor.set(new, inDocument: 0)
                try #require(isSet && editor.values == [new], "seed \(generator.seed): \(text) to \(new)")
            }
        }
    }
}
