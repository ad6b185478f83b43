import Evidence
import InterlockClient
import InterlockReports

extension JournalDamage {
    /// For the help of each command that reads a journal.
    static let help = "Exit code 4 means that journal lines are unreadable, missing or modified."

    /// Ends a command after it has printed what it could read.
    ///
    /// - Parameter code: for a command whose own answer is an exit code.
    func exitUnlessWhole(code: CommandStatus = .journalNotWhole) throws {
        if let warning { throw CommandExit(code: code, message: "interlock: warning: \(warning)") }
    }
}
