/// Replaces libyaml's error by a message that says what to do.
struct ParserMessage {
    /// libyaml's error.
    let error: String
    /// What libyaml was parsing, and where that began.
    let context: (words: String, start: SourcePosition)?
    /// The byte at the error.
    let byte: UInt8

    /// The character that began a text by mistake, because it has a meaning in YAML: `*`, `&`, `!`, `|` or `>`.
    private var mark: String? {
        switch context?.words {
        case "while scanning an alias": "*"
        case "while scanning an anchor": "&"
        case "while scanning a tag", "while parsing a tag": "!"
        case "while scanning a block scalar" where error == "did not find expected comment or line break": "| or >"
        default: nil
        }
    }

    /// The position to fix: a text with a wrong first character is fixed at its beginning.
    var start: SourcePosition? { mark == nil ? nil : context?.start }

    var text: String {
        if let mark { return "a string cannot start with \(mark); put it in quotes" }
        switch error {
        case "found character that cannot start any token", "found a tab character that violates indentation":
            if byte == UInt8(ascii: "\t") { return "a tab cannot indent YAML; use spaces" }
            return "a string cannot start with '\(Unicode.Scalar(byte))'; put it in quotes"
        case "did not find expected ',' or ']'":
            return "expected ',' or ']' in the list\(from)"
        case "did not find expected ',' or '}'":
            return "expected ',' or '}' in the mapping\(from)"
        case "did not find expected key":
            return "expected a key of the mapping\(from); check the indentation"
        case "did not find expected '-' indicator":
            return "expected a '-' of the list\(from); check the indentation"
        case "could not find expected ':'":
            return "expected ':' after the key\(from)"
        case "found unexpected end of stream":
            return "the text in quotes\(from) is not closed"
        case "found unexpected document indicator":
            return "the text in quotes\(from) is not closed before the next document"
        case "mapping values are not allowed in this context":
            return "a key is not allowed here; check the indentation, or put a string with ': ' in quotes"
        case "found unknown escape character":
            return "unknown escape in the text\(from); write '\\\\' for a backslash, or use single quotes"
        case "control characters are not allowed":
            return "control characters are not allowed; write them as escapes in double quotes"
        case "found incompatible YAML document":
            return "only YAML 1.1 and 1.2 are read"
        case "did not find expected <document start>":
            return "there is text after the end of the document; another one begins with '---'"
        case "did not find expected node content":
            return "a value cannot start with '\(Unicode.Scalar(byte))'; put a string in quotes"
        case "block sequence entries are not allowed in this context":
            return "a list cannot start here; begin it on a line of its own, or put a string with '- ' in quotes"
        default:
            guard let context else { return error }
            return "\(error) \(context.words)\(from)"
        }
    }

    private var from: String {
        context.map { " that starts at \($0.start)" } ?? ""
    }
}
