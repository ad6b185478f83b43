/// The exit codes other than 0. Reports for CI contain them, too.
package enum CommandStatus: Int32, Sendable {
    /// The command failed, or a test or check that it ran did not pass.
    case error = 1
    /// The change needs approval.
    case approvalNeeded = 2
    /// The change is denied.
    case denied = 3
    /// The result is printed, but parts of the journal could not be read for it.
    case journalNotWhole = 4
}
