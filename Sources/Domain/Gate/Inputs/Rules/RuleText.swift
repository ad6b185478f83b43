/// The texts of policies, as verdicts quote them.
enum RuleText {
    /// A text as one line of bounded length; nil for white space.
    static func line(_ text: String?) -> String? {
        guard let text else { return nil }
        let line = text.split(whereSeparator: { $0.isWhitespace || $0.isNewline }).joined(separator: " ")
        return line.isEmpty ? nil : String(line.prefix(1024))
    }
}
