import ArgumentParser
import Evidence
import InterlockClient
import InterlockReports
import KubeCore

struct JournalExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Write all audit events of one object to a file that others can check.",
        discussion: """
            The tar file has the audit events of the object, of its plans, and of the policies that decided, with the signatures of the \
            installation. interlock journal verify checks every file in it, and its README.txt says how to check the events with \
            ssh-keygen and sha256sum. Other events stay private: only \
            their digests are included.

              interlock journal export ./journal triple-h100 -n shop --output triple-h100.tar

            \(JournalDamage.help)
            """)

    @OptionGroup var folder: JournalFolderArgument

    @Argument(
        help: ArgumentHelp("\(ObjectArguments.forms). A name alone is a task's.", valueName: "object"),
        transform: ObjectAddress.guarded)
    var address: ObjectAddress

    @Option(name: [.customShort("n"), .long], help: ArgumentHelp("The namespace of the object.", valueName: "name"))
    var namespace: String?

    @Option(help: ArgumentHelp("The file to write.", valueName: "file"), completion: .file())
    var output: String

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        let (object, namespace) = (address.reference, try address.namespace(besides: namespace))
        let archive = try JournalFolderArgument.explaining {
            try EvidenceArchive(about: object.kind.kind, namespace: namespace, object.name, in: folder.journal)
        }
        guard !archive.acts.isEmpty else {
            try archive.damage.exitUnlessWhole()
            throw CommandExit.error("the journal has no audit events of \(printable(object.description))")
        }
        try UserFile.write(archive.tar, to: output)
        terminal.line("\(archive.acts.count) audit events are in \(printable(output)).")
        if archive.unsigned > 0 {
            terminal.line(
                "\(archive.unsigned) of them are not signed yet: export again after the next checkpoint or, after a crash, when a controller has started on this folder."
            )
        }
        try archive.damage.exitUnlessWhole()
    }
}
