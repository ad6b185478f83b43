import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

struct BackupCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "backup",
        abstract: "Save Interlock's objects with their admissions, leases, spend and task results.",
        discussion: """
            Writes one JSON file for `interlock restore`, and changes nothing in the cluster. With --namespace, the file has \
            only the objects of that namespace, and so no policies, prices or spend.

              interlock backup interlock.json
            """)

    @Argument(help: ArgumentHelp("The file to write. An existing one is replaced.", valueName: "file"))
    var file: String

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withSession { session in
            let backup = try await session.backup(of: connection.namespace)
            // A scheduled backup of a new cluster must not replace the file that is needed to restore it.
            guard !backup.isEmpty else {
                throw CommandExit.error(
                    "Interlock has no objects here, so nothing was saved; check the context and the namespace")
            }
            try UserFile.write(backup.json.bytes(), to: file)
            terminal.line("Saved \(backup.summary).")
        }
    }
}
