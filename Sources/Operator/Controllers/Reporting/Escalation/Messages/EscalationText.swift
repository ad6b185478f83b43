import Text

/// Makes text from users safe for messages.
enum EscalationText {
    /// One line of at most `limit` bytes, with marks for characters that reorder, hide or break text.
    static func plain(_ text: String, limit: Int = 1000) -> String { TerminalText.line(text, maximumBytes: limit) }

    /// The same with Slack's control characters escaped: links, mentions and channels need them. Slack knows no other
    /// entities than these.
    static func slack(_ text: String, limit: Int = 1000) -> String {
        plain(text, limit: limit).replacingScalars { scalar in
            switch scalar {
            case "&": "&amp;"
            case "<": "&lt;"
            case ">": "&gt;"
            default: nil
            }
        }
    }

    /// A line of `plain` for an Adaptive Card, which replaces `{{DATE(…)}}` and `{{TIME(…)}}` even in plain text.
    static func teams(_ line: String) -> String {
        var last: Unicode.Scalar?
        return line.replacingScalars { scalar in
            defer { last = scalar }
            return scalar == "{" && last == "{" ? " {" : nil
        }
    }
}
