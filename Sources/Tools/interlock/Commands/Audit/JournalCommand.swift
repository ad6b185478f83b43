import ArgumentParser
import Evidence

struct JournalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "journal",
        abstract: "Show, verify and export the controller's audit journal.",
        discussion: """
            The controller writes one line for each plan, verdict, approval, admission, step, check and rule change \
            to the directory that its --journal option specifies. To list approvals without a journal, use interlock \
            history.

              interlock journal show ./journal --object task/triple-h100 --since 30d
              interlock journal verify ./journal --key journal.pub
              interlock journal export ./journal triple-h100 -n shop --output triple-h100.tar
              interlock journal verify triple-h100.tar --key journal.pub
            """,
        subcommands: [JournalShowCommand.self, JournalVerifyCommand.self, JournalExportCommand.self])
}

/// The folder argument of all subcommands.
struct JournalFolderArgument: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Directory that contains the journal.", valueName: "directory"), completion: .directory)
    var folder: String

    var journal: JournalFolder {
        get throws { try JournalFolder(reading: folder) }
    }

    /// Runs `body`. Errors become messages for the user.
    static func explaining<Result>(_ body: () throws -> Result) throws -> Result {
        do { return try body() } catch { throw CommandExit.explaining(error) }
    }
}
