import ArgumentParser
import InterlockClient

/// Help texts with examples that users can copy.
enum HelpText {
    /// Joins example lines that ArgumentParser has broken at the width of the terminal, or at 80 columns in a pipe.
    static func joiningExamples(in text: String, of command: any ParsableCommand.Type) -> String {
        var result = Array(text)
        // A broken line has a line break in place of a space, so both texts have the same length.
        let unbroken = result.map { $0 == "\n" ? " " : $0 }
        for example in examples(of: command) {
            for range in unbroken.ranges(of: example) { result.replaceSubrange(range, with: example) }
        }
        return String(result)
    }

    /// Whether the arguments ask for all help as JSON, or for a script. These have no broken lines, and are so long
    /// that a search for each example takes seconds.
    static func isForPrograms(_ arguments: [String]) -> Bool {
        arguments.contains("--experimental-dump-help") || arguments.contains("--generate-completion-script")
    }

    /// The indented lines in the help of a command and its subcommands, except lists.
    private static func examples(of command: any ParsableCommand.Type) -> [[Character]] {
        let lines = command.configuration.discussion.split(separator: "\n").filter {
            $0.hasPrefix("  ") && !$0.hasPrefix("  - ")
        }
        return lines.map(Array.init) + command.configuration.subcommands.flatMap(examples)
    }
}

extension Invocation {
    /// The help with `name` in its examples and usage lines.
    static func help(_ text: String, for name: String = current, commands: [String]) -> String {
        guard name != Self.name else { return text }
        return text.split(separator: "\n", omittingEmptySubsequences: false).map { line in
            var result = ""
            var rest = line[...]
            while let range = rest.firstRange(of: Self.name + " ") {
                let follower = rest[range.upperBound...].prefix { !$0.isWhitespace && $0 != "`" }
                let isStart = range.lowerBound == rest.startIndex ? result.last : rest[..<range.lowerBound].last
                let isCommand =
                    (isStart.map { " `'(|".contains($0) } ?? true)
                    && (follower == "help" || commands.contains(String(follower)) || follower.hasPrefix("<")
                        || follower.hasPrefix("["))
                result += rest[..<range.lowerBound] + (isCommand ? name + " " : Self.name + " ")
                rest = rest[range.upperBound...]
            }
            return result + rest
        }.joined(separator: "\n")
    }
}
