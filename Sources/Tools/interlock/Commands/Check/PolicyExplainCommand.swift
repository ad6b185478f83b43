import ArgumentParser
import Gate
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockReports
import KubeCore

struct PolicyExplainCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "explain",
        abstract: "Describe what policies deny and which approvals they require.",
        discussion: """
              interlock policy explain examples/story/03-policies.yaml
              interlock policy explain gpu-guard     # from the cluster

            Exit codes: 0 if all policies are valid, otherwise 1.
            """)

    @Argument(
        help: ArgumentHelp(
            "A file, a directory, - for standard input, or the name of a policy in the cluster. Default: all policies in the cluster.",
            valueName: "path"))
    var sources: [String] = []

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let (paths, addresses) = try ObjectAddress.sorting(sources, of: .policy)
        if sources.isEmpty || !addresses.isEmpty {
            try await connection.withSession { try await explain(addresses, in: $0) }
        }
        if !paths.isEmpty { try explain(files: paths) }
    }

    private func explain(_ addresses: [ObjectAddress], in session: ClusterSession) async throws {
        for address in addresses { _ = try await session.locate(address) }
        let policies = try await session.all(GuardPolicy.self)
            .filter { addresses.isEmpty || addresses.map(\.name).contains($0.metadata.name) }
            .map { PolicySet.compile($0) }
        guard !policies.isEmpty else { throw CommandExit.error("there is no GuardPolicy in the cluster") }
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        terminal.lines(policies.compactMap(PolicySummary.init).flatMap(\.lines))
        if policies.contains(where: { !$0.problems.isEmpty }) { throw CommandExit(code: .error, message: nil) }
    }

    private func explain(files paths: [String]) throws {
        var set = ManifestSet(defaultNamespace: "default")
        let files = try InputFiles(reading: paths)
        set.add(files.texts, for: .policies)
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        for words in set.policies.compactMap(PolicySummary.init) { words.lines.forEach { terminal.line($0) } }
        let problems = set.findings.filter { $0.level == .invalid }
        let report = CheckText(terminal: terminal, texts: files.texts)
        for finding in problems + InputFiles.SkippedFile.notes(files.skipped) {
            report.lines(of: finding).forEach { terminal.line($0) }
        }
        if !problems.isEmpty { throw CommandExit(code: .error, message: nil) }
        if set.policies.isEmpty {
            throw CommandExit.error("there is no GuardPolicy in \(paths.joined(separator: ", "))")
        }
    }
}
