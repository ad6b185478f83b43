import ArgumentParser
import InterlockClient
import InterlockReports

struct UninstallCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "uninstall",
        abstract: "Remove Interlock from a cluster. Nodes and agents keep running.",
        discussion: """
            Deletes the controller, the admission policies, and then all other objects of the installation. Nodes \
            remain with their provider, and Interlock stops limiting them. Agents keep their ConfigMaps.

              interlock uninstall                   # shows what it deletes and keeps, and asks for confirmation
              interlock uninstall --keep-objects    # keeps tasks, policies, pools, prices and ledgers
            """)

    @Flag(help: "Keep the CustomResourceDefinitions and all objects of Interlock's kinds.")
    var keepObjects = false

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withSession { session in
            let removal = try await session.removal(keepingObjects: keepObjects)
            removal.lines(terminal).forEach { terminal.line($0) }
            guard yes || Confirmation.standard().types("uninstall", after: "Remove Interlock from this cluster?") else {
                throw CommandExit.error("nothing was removed; use --yes to skip the confirmation")
            }
            try await session.uninstall(removal) { terminal.line($0) }
            let next =
                removal.helmCommand.map { "Run \($0), or Helm cannot install it again." }
                ?? "\(Invocation.command("install --apply")) installs it again."
            terminal.line("Interlock is removed. \(next)")
        }
    }
}
