import InterlockAPI
import JSON

extension SpendLedgerStatus {
    /// The JSON patch that turns `old` into this status, with only the entries that have changed. A merge patch would
    /// repeat each list with the entries of all agents.
    ///
    /// - Returns: nil if anything but the lists of the workload ledger has changed, or if there is no status to patch.
    func listPatch(from old: SpendLedgerStatus) -> [JSONValue]? {
        var rest: SpendLedgerStatus = self
        rest.workloads = old.workloads
        rest.leases = old.leases
        rest.grants = old.grants
        rest.increases = old.increases
        rest.operations = old.operations
        guard rest == old, old != SpendLedgerStatus() else { return nil }
        return [
            workloads.patch(from: old.workloads, at: "/status/workloads"),
            leases.patch(from: old.leases, at: "/status/leases"),
            grants.patch(from: old.grants, at: "/status/grants"),
            increases.patch(from: old.increases, at: "/status/increases"),
            operations.patch(from: old.operations, at: "/status/operations"),
        ].flatMap(\.self)
    }
}
