import ArgumentParser
import InterlockClient
import JSON
import KubeClient

/// Completes the object argument of commands with names from the cluster.
enum ObjectNames {
    /// The commands that take an object.
    private static let commands: Set<String> = ["why", "approve", "deny", "statement", "break-glass", "rollback"]
    /// The user waits for the shell meanwhile.
    private static let timeLimit = Duration.seconds(3)

    /// For ArgumentParser, which asks while it parses. An asynchronous completion would make every synchronous `parse` fail,
    /// so the names are read first.
    @TaskLocal static var found: [String] = []
    /// The first argument with which the scripts of `interlock completion` call the program.
    static let request: String = "---completion"

    /// - Parameter words: the command line so far, without the program.
    static func completions(for words: [String]) async -> [String] {
        guard words.contains(where: commands.contains) else { return [] }
        return await withTaskGroup(of: [String]?.self) { group in
            group.addTask { await names(for: words) }
            group.addTask {
                // Only the cancellation throws, after the names were found.
                try? await Task.sleep(for: timeLimit)
                return nil
            }
            defer { group.cancelAll() }
            return await group.next().flatMap(\.self) ?? []
        }
    }

    private static func names(for words: [String]) async -> [String] {
        var found: [String] = []
        do {
            let connection = try ConnectionOptions.parse(connectionArguments(in: words))
            try await connection.withSession { session in
                for kind in NamedKind.guarded {
                    let options = ListOptions(limit: 500, content: .metadata)
                    let list = try await session.client.list(
                        kind.resource, namespace: session.namespace, options: options)
                    found += list.objects.compactMap { $0[path: "metadata", "name"]?.stringValue }
                        .map { printable(kind.argument($0)) }
                }
            }
        } catch {
            // A message would appear in the line that the user types.
        }
        return found
    }

    /// The options that choose the cluster and the namespace, with their values.
    private static func connectionArguments(in words: [String]) -> [String] {
        let names = ["--kubeconfig", "--context", "--namespace", "-n"]
        var arguments: [String] = []
        for (index, word) in words.enumerated() {
            if names.contains(word), index + 1 < words.count { arguments += [word, words[index + 1]] }
            if names.contains(where: { word.hasPrefix($0 + "=") }) { arguments.append(word) }
        }
        return arguments
    }
}
