import ArgumentParser
import InterlockClient
import InterlockReports

struct UndeleteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undelete",
        abstract: "Revert the deletion of a pool that has not been admitted yet.",
        discussion: """
            Replaces the pool with a copy that has the same admission, leases and nodes. You need permission to \
            impersonate the controller.

              interlock undelete pool/l4-shared -n checkout-dev
            """)

    @Argument(help: ArgumentHelp("NAME, pool/NAME or pool/NAMESPACE/NAME.", valueName: "pool"))
    var pool: String

    @Option(
        help: ArgumentHelp(
            "File in which to back up the pool first, for interlock restore. Default: NAMESPACE.NAME.backup.json.",
            valueName: "file"))
    var backup: String?

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        try await connection.withObject(try ObjectAddress(argument: pool, accepting: [.pool])) { session, pool in
            _ = try await session.poolToUndelete(pool.name)
            let title = printable("GPUNodePool \(session.namespace)/\(pool.name)")
            guard yes || Confirmation.standard().agrees(to: "Keep \(title) with its nodes?") else {
                throw CommandExit.error("nothing was changed; use --yes to skip the confirmation")
            }
            let file = backup ?? "\(session.namespace).\(pool.name).backup.json"
            try await session.undelete(pool: pool.name, savingTo: file)
            terminal.line("\(title) is restored. Its backup \(printable(file)) is no longer needed.")
        }
    }
}
