import Text

/// Names of objects in a task that its schema does not check.
package enum ObjectName {
    /// Whether the name is valid in a request path. No object can have any other name.
    package static func isPossible(_ name: String) -> Bool {
        !["", ".", ".."].contains(name) && name.utf8.allSatisfy { $0 > 0x20 && $0 != 0x7F && !"/%".utf8.contains($0) }
    }

    package static func problem(with name: String) -> String {
        "\"\(TerminalText.line(name, limit: 100))\" is not a valid object name; use only the name, without a namespace"
    }

    /// The same text if a task's name can begin with it, or else its letters and digits.
    package static func stem(of text: String) -> String {
        if text.allSatisfy({ $0.isASCII && ($0.isLowercase || $0.isNumber || ".-".contains($0)) }),
            !["..", ".-", "-."].contains(where: { text.contains($0) })
        {
            return text
        }
        return text.lowercased().split { !$0.isASCII || !($0.isLetter || $0.isNumber) }.joined(separator: "-")
    }

    /// A name of at most 63 characters that begins like `name`.
    package static func derived(from name: String, suffix: Substring) -> String {
        var beginning = name.prefix(50)
        // No part of a name may begin with a hyphen.
        if beginning.last == "." { beginning.removeLast() }
        return "\(beginning)-\(suffix)"
    }
}
