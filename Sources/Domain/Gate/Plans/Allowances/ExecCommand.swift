import InterlockAPI
import JSON
import Text

/// The command of an `exec`.
struct ExecCommand {
    let words: [String]
    /// With input, a harmless command could be made to do anything.
    let hasInput: Bool

    /// Nil for any other change.
    init?(_ change: TargetChange) {
        guard change.direct?.verb == .connect, let fields = change.direct?.otherFields,
            fields.contains(where: { $0.path.hasPrefix("/exec") })
        else { return nil }
        words = fields.filter { $0.path.hasPrefix("/exec/command/") }.map { $0.to?.stringValue ?? "" }
        hasInput = fields.contains { ["/exec/stdin", "/exec/tty"].contains($0.path) && $0.to != false }
    }

    /// - Parameter pattern: words, in which `*` matches any text. A last word `...` matches any further arguments.
    func matches(_ pattern: String) -> Bool {
        var parts: [Substring] = pattern.split(separator: " ")
        let isOpen: Bool = parts.last == "..."
        if isOpen { parts.removeLast() }
        guard !hasInput, !parts.isEmpty, isOpen ? words.count >= parts.count : words.count == parts.count else {
            return false
        }
        // `cat /tmp/*` must not match `/tmp/../etc/key`.
        return zip(parts, words).allSatisfy {
            NamePattern(String($0)).matches($1) && !($0.contains("*") && $1.contains(".."))
        }
    }

    /// The programs, short options and paths, with `…` for all else, because other arguments can be secret.
    var summary: String {
        var shown: [String] = []
        var isProgram: Bool = true
        for word in words.flatMap({ word in
            word.replacingScalars { $0 == ";" ? " ; " : nil }.split(whereSeparator: \.isWhitespace)
        }) {
            let isSeparator: Bool = [";", "&&", "||", "|"].contains(word)
            let isOption: Bool = word.wholeMatch(of: /-[a-zA-Z]{1,3}/) != nil
            let isName: Bool = word.wholeMatch(of: /[a-z0-9\/._-]{1,80}/) != nil && (isProgram || word.hasPrefix("/"))
            let text: String = isSeparator || isOption || isName || word == ">" ? String(word) : "…"
            if text != "…" || shown.last != "…" { shown.append(text) }
            isProgram = isSeparator || (word == "-c" && shown.first?.hasSuffix("sh") == true)
        }
        return (shown.prefix(16) + (shown.count > 16 ? ["…"] : [])).joined(separator: " ")
    }
}
