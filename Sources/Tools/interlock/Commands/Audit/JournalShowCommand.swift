import ArgumentParser
import Evidence
import InterlockClient
import InterlockReports
import KubeCore

struct JournalShowCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show",
        abstract: "Print audit events from the journal.",
        discussion: """
            With -o json, each line is one audit event, exactly as the journal stores it.

              interlock journal show ./journal --act Approved --by alice --since 30d
              interlock journal show ./journal --policy gpu-production --act Decided

            \(JournalDamage.help)
            """)

    @OptionGroup var folder: JournalFolderArgument

    @Option(
        help: ArgumentHelp(
            "Only audit events for this object: \(ObjectArguments.forms). A name without a kind refers to a task.",
            valueName: "object"),
        transform: { try ObjectAddress(argument: $0, accepting: NamedKind.allCases) })
    var object: ObjectAddress?

    @Option(name: [.customShort("n"), .long], help: ArgumentHelp("Only in this namespace.", valueName: "name"))
    var namespace: String?

    @Option(help: ArgumentHelp("Only audit events with this name, such as Approved or Admitted.", valueName: "name"))
    var act: String?

    @Option(help: ArgumentHelp("Only audit events by this user.", valueName: "user"))
    var by: String?

    @Option(help: ArgumentHelp("Only audit events that involve this policy.", valueName: "name"))
    var policy: String?

    @Option(help: ArgumentHelp("Only audit events since this time or duration ago, such as 30d.", valueName: "time"))
    var since: SinceArgument?

    @Option(help: ArgumentHelp("Only audit events before this time.", valueName: "time"))
    var until: SinceArgument?

    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = JournalFormat.text

    func run() async throws {
        var filter = JournalFilter()
        filter.kind = object?.reference.kind.kind
        filter.name = object?.name
        filter.namespace = try object?.namespace(besides: namespace) ?? namespace
        (filter.act, filter.by, filter.policy) = (act, by, policy)
        (filter.since, filter.until) = (since?.time, until?.time)
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try JournalFolderArgument.explaining {
            var acts = try folder.journal.acts(filter)
            while let act = try acts.next() {
                switch output {
                case .text: terminal.line(JournalText.line(of: act.entry, terminal))
                case .json: terminal.document(DocumentText.of(act.entry.json, indentation: 0))
                case .yaml: terminal.document("---\n" + DocumentText.yaml(of: act.entry.json))
                }
            }
            try acts.damage.exitUnlessWhole()
        }
    }
}

enum JournalFormat: String, ExpressibleByArgument, CaseIterable {
    case text
    case json
    case yaml
}

/// Acts as people read them: when, what, about which object, by whom.
enum JournalText {
    static func line(of entry: JournalEntry, _ terminal: Terminal) -> String {
        let act = entry.act.padding(to: 16)
        let person = entry.by.map { " by \(printable($0))" } ?? ""
        let message = entry.message.isEmpty ? "" : ": \(printable(entry.message))"
        return "\(entry.at)  \(terminal.styled(act, .bold))  \(printable(entry.object.description))\(person)\(message)"
    }
}

extension String {
    fileprivate func padding(to width: Int) -> String {
        self + String(repeating: " ", count: Swift.max(0, width - count))
    }
}
