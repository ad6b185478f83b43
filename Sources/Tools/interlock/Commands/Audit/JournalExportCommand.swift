import ArgumentParser
import Evidence
import InterlockClient
import InterlockReports
import KubeCore

struct JournalExportCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Export the audit events of one object to a file that others can verify.",
        discussion: """
            The tar file contains the audit events of the object, of its plans and of the policies involved, together \
            with the installation's signatures. interlock journal verify checks every file in the archive, and its \
            README.txt explains how to verify the events with ssh-keygen and sha256sum. Other events remain private: \
            only their digests are included.

              interlock journal export ./journal triple-h100 -n shop --output triple-h100.tar

            \(JournalDamage.help)
            """)

    @OptionGroup var folder: JournalFolderArgument

    @Argument(
        help: ArgumentHelp("\(ObjectArguments.forms). A name without a kind refers to a task.", valueName: "object"),
        transform: ObjectAddress.guarded)
    var address: ObjectAddress

    @Option(name: [.customShort("n"), .long], help: ArgumentHelp("The namespace of the object.", valueName: "name"))
    var namespace: String?

    @Option(
        help: ArgumentHelp("The file or pipe to write, or - for standard output.", valueName: "file"),
        completion: .file())
    var output: String

    func run() async throws {
        let terminal = Terminal.beside(output, environment: ConnectionOptions.environment)
        let (object, namespace) = (address.reference, try address.namespace(besides: namespace))
        let archive = try JournalFolderArgument.explaining {
            try EvidenceArchive(about: object.kind.kind, namespace: namespace, object.name, in: folder.journal)
        }
        guard !archive.acts.isEmpty else {
            try archive.damage.exitUnlessWhole()
            throw CommandExit.error("the journal has no audit events for \(printable(object.description))")
        }
        try UserFile.write(archive.tar, to: output)
        terminal.line("Wrote \(archive.acts.count) audit events to \(printable(output)).")
        if archive.unsigned > 0 {
            terminal.line(
                "\(archive.unsigned) of them are not signed yet: export again after the next checkpoint or, after a crash, when a controller has started with this directory."
            )
        }
        try archive.damage.exitUnlessWhole()
    }
}
