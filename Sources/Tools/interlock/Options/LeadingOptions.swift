import ArgumentParser

/// Options before the command, as kubectl takes them: `interlock -n shop pending`.
enum LeadingOptions {
    private static let withValue: [String] = ["--kubeconfig", "--context", "--namespace", "-n", "--output", "-o"]
    private static let flags: [String] = ["--all-namespaces", "-A"]

    /// Moves them just behind the command, so that the same option later in the line still wins.
    static func moved(in arguments: [String], of root: any ParsableCommand.Type) -> [String] {
        var (path, options, rest, command) = ([String](), [String](), arguments[...], root)
        while let word = rest.first, !command.configuration.subcommands.isEmpty {
            if withValue.contains(word), rest.count > 1 {
                options += rest.prefix(2)
                rest.removeFirst(2)
            } else if flags.contains(word) || withValue.contains(where: { word.hasPrefix($0 + "=") }) {
                options.append(rest.removeFirst())
            } else if let next = command.configuration.subcommands.first(where: { $0._commandName == word }) {
                path.append(rest.removeFirst())
                command = next
            } else {
                break
            }
        }
        // Without a command, they would hide that it is mistyped, or that help was asked for.
        return path + (path.isEmpty ? [] : options) + rest
    }
}
