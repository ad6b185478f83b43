/// The part of an object's work that a process does. The parts do not overlap.
struct ReconcileRole: OptionSet, Sendable, Hashable {
    let rawValue: UInt8

    /// Planning, verdicts, and every write that admits something. Shard 0 does this for all namespaces. So one process
    /// writes everything that raises the committed cost, one change after the other.
    static let admitting = ReconcileRole(rawValue: 1)
    /// Everything else: applying admitted changes, and reporting. The leader of the namespace's shard does this. See
    /// `docs/contributing/decisions/0013`.
    static let carryingOut = ReconcileRole(rawValue: 2)

    static let all: ReconcileRole = [.admitting, .carryingOut]
}
