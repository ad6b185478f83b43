import ArgumentParser
import InterlockClient
import InterlockReports
import Text

struct RestoreCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Restore admissions, leases, spend and task results from a backup.",
        discussion: """
            Creates missing objects, and restores the status of objects that Velero or a GitOps tool has recreated. \
            A pool or agent from Git keeps the fields of its manifest, and gets the fields that tasks had set. The \
            command does not restore approvals, and is safe to repeat. If it has to skip an object, it restores the \
            others and exits with 1. You need permission to impersonate the controller. With --namespace, it restores \
            only the objects in that namespace.

              interlock restore interlock.json --dry-run    # shows what it would write
              interlock restore interlock.json              # shows the same, and asks for confirmation
            """)

    @Argument(
        help: ArgumentHelp(
            "A file from interlock backup, - for standard input, or the directory of an unpacked Velero backup.",
            valueName: "path"))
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
            let failures: [String] = plan.isEmpty || dryRun ? [] : try await restore(plan, in: session)
            terminal.lines(failures)
            let missing: Int = plan.skipped + failures.count
            guard missing == 0 else {
                let objects: String = NumberText.count(missing, "object")
                throw CommandExit.error(
                    dryRun
                        ? "\(objects) would be skipped; fix the causes above"
                        : "the restore is incomplete: it skipped \(objects), and all others are restored; fix the causes above, and run it again"
                )
            }
            guard !plan.isEmpty else { return terminal.line("Nothing to restore.") }
            if !dryRun { terminal.line("Restored. \(Invocation.command("status")) shows what needs attention.") }
        }
    }

    private func restore(_ plan: RestorePlan, in session: ClusterSession) async throws -> [String] {
        let question = "These admissions take effect without new approvals. Do you trust this backup?"
        guard yes || Confirmation.standard().types("restore", after: question) else {
            throw CommandExit.error("nothing was restored; use --yes to skip the confirmation")
        }
        var progress = ProgressLine(.standardError(environment: ConnectionOptions.environment))
        defer { progress.end() }
        return try await session.restore(plan) { progress.show($0) }
    }
}
