import ArgumentParser
import Evidence
import KubeCore
import KubeRuntime

struct JournalCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "journal",
        abstract: "Show, verify and export the journal of a controller.",
        discussion: """
            The controller writes one line for each plan, verdict, approval, admission, step, check and rule change to the \
            folder of its option --journal.

              interlock journal show ./journal --object agenttask/triple-h100 --since 30d
              interlock journal verify ./journal --key journal.pub
              interlock journal export ./journal triple-h100 -n shop --output triple-h100.tar
              interlock journal verify triple-h100.tar --key journal.pub
            """,
        subcommands: [JournalShowCommand.self, JournalVerifyCommand.self, JournalExportCommand.self])
}

/// The folder argument of all subcommands.
struct JournalFolderArgument: ParsableArguments {
    @Argument(help: "Folder with the journal's files.", completion: .directory)
    var folder: String

    var journal: JournalFolder {
        get throws { try JournalFolder(reading: folder) }
    }

    /// Runs `body`. Errors become messages for the user.
    static func explaining<Result>(_ body: () throws -> Result) throws -> Result {
        do { return try body() } catch { throw CommandExit.explaining(error) }
    }
}

/// A time, or how long ago it was.
struct SinceArgument: ExpressibleByArgument, Sendable {
    let time: Timestamp

    init?(argument: String) {
        let now = Timestamp.systemNow()
        if let time = Timestamp(parsing: argument) {
            self.time = time
        } else if argument.hasSuffix("d"), let days = Int64(argument.dropLast()), (0...36_500).contains(days) {
            time = now + .seconds(-days * 86_400)
        } else if let duration = DurationString(parsing: argument) {
            time = now + (.zero - duration.duration)
        } else {
            return nil
        }
    }
}
