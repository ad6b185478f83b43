import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Back up Interlock's objects, including admissions, leases, spend and task results.",
        discussion: """
            Writes one JSON file for `interlock restore` and changes nothing in the cluster. With --namespace, the \
            file contains only the objects in that namespace, which excludes policies, prices and spend.

              interlock backup interlock.json
              interlock backup - | gzip > interlock.json.gz
            """)

    @Argument(
        help: ArgumentHelp(
            "The file or pipe to write, or - for standard output. An existing file is replaced, and keeps its mode.",
            valueName: "file"))
    var file: String

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let terminal = Terminal.beside(file, environment: ConnectionOptions.environment)
        try await connection.withSession { session in
            let backup = try await session.backup(of: connection.namespace)
            // A scheduled backup of a new cluster must not replace the file that is needed to restore it.
            guard !backup.isEmpty else {
                throw CommandExit.error(
                    "no Interlock objects were found, so nothing was saved; check the context and the namespace")
            }
            try UserFile.write(backup.json.bytes(), to: file)
            terminal.line("Saved \(backup.summary).")
        }
    }
}
