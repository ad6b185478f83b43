import ArgumentParser
import Evidence
import InterlockCheck
import InterlockReports

struct ReplayCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "replay",
        abstract: "Evaluate past changes against different policies.",
        discussion: """
            Evaluates each change in the journal twice: with the policies that applied at the time, and with the \
            policies in the files, which replace those of the same name. Both evaluations use the prices and pools of \
            that time. Monthly spend starts at zero.

              interlock replay ./journal --policy new-policy.yaml --since 30d

            The same journal produces the same result on every machine.

            \(JournalDamage.help)
            """)

    @OptionGroup var folder: JournalFolderArgument

    @Option(
        help: ArgumentHelp("File with GuardPolicies. Repeatable.", valueName: "file"),
        completion: .file())
    var policy: [String]

    @Option(help: ArgumentHelp("Only changes since this time or duration ago, such as 30d.", valueName: "time"))
    var since: SinceArgument?

    @OptionGroup var output: OutputOptions

    func run() async throws {
        var files = InputFiles(for: .manifests)
        for path in policy { try files.add(path) }
        var set = ManifestSet(defaultNamespace: "default")
        set.add(files.texts, for: .policies)
        if let finding = set.findings.first(where: { $0.level == .invalid }) {
            throw CommandExit.error("\(finding.place.description): \(finding.message)")
        }
        guard !set.policies.isEmpty else { throw CommandExit.error("the files contain no GuardPolicy") }
        var replay = Replay(set.policies)
        do { try replay.run(folder.journal, since: since?.time) } catch { throw CommandExit.explaining(error) }
        switch output.output {
        case .json, .yaml: output.write(ReplayReport.json(replay))
        case .text: ReplayReport.lines(replay).forEach { output.terminal.line($0) }
        }
        for warning in ReplayReport.warnings(replay) { output.messages.line(warning) }
        try replay.damage.exitUnlessWhole()
    }
}
