import Gate
import JSON
import Testing

@testable import InterlockCheck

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
    ]

    @Test("an edit changes only its own value, or is refused", arguments: cases)
    func edit(text: String, change: String, expected: String?) throws {
        var editor = try YAMLEditor(text, source: "test")
        let isSet = editor.set(editor.values[0].applying(try JSONValue(parsing: change)), inDocument: 0)
        #expect((isSet ? editor.result : nil) == expected)
    }
}
