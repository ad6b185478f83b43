import ArgumentParser
import InterlockClient
import InterlockReports

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore admissions, leases, spend and task results from a backup.",
        discussion: """
            Creates missing objects, and restores the status of objects that Velero or a GitOps tool has recreated. \
            The command does not change existing specs or restore approvals, and is safe to repeat. You need \
            permission to impersonate the controller. With --namespace, it restores only the objects in that \
            namespace.

              interlock restore interlock.json --dry-run    # shows what it would write
              interlock restore interlock.json              # shows the same, and asks for confirmation
            """)

    @Argument(
        help: ArgumentHelp(
            "A file from interlock backup, or the directory of an unpacked Velero backup.", valueName: "path"))
    var path: String

    @Flag(help: "Show what would be restored without writing anything.")
    var dryRun = false

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        let terminal = Terminal.standardOutput(environment: ConnectionOptions.environment)
        let backup = try Backup(at: path, namespace: connection.namespace)
        try await connection.withSession { session in
            let plan = try await session.plan(restoring: backup)
            terminal.lines(plan.lines)
            guard !plan.isEmpty else { return terminal.line("Nothing to restore.") }
            guard !dryRun else { return }
            let question = "These admissions take effect without new approvals. Do you trust this backup?"
            guard yes || Confirmation.standard().types("restore", after: question) else {
                throw CommandExit.error("nothing was restored; use --yes to skip the confirmation")
            }
            let failures = try await session.restore(plan)
            terminal.lines(failures)
            guard failures.isEmpty else {
                throw CommandExit.error("all other objects were restored; fix these errors, and run the restore again")
            }
            terminal.line("Restored. \(Invocation.command("status")) shows what needs attention.")
        }
    }
}
