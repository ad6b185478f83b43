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
        rest.increases = old.increases
        rest.operations = old.operations
        guard rest == old, old != SpendLedgerStatus() else { return nil }
        return [
            workloads.patch(from: old.workloads, at: "/status/workloads"),
            leases.patch(from: old.leases, at: "/status/leases"),
            increases.patch(from: old.increases, at: "/status/increases"),
            operations.patch(from: old.operations, at: "/status/operations"),
        ].flatMap(\.self)
    }
}

extension Array where Element: SchemaObject {
    fileprivate func patch(from old: Self, at path: String) -> [JSONValue] {
        if self == old { return [] }
        // An empty list is not stored.
        if isEmpty { return [["op": "remove", "path": .string(path)]] }
        if old.isEmpty { return [["op": "add", "path": .string(path), "value": .array(map(\.json))]] }
        // The changes of a difference come in an order in which they can be applied one by one.
        return difference(from: old).map { change in
            switch change {
            case .remove(let offset, _, _): ["op": "remove", "path": .string("\(path)/\(offset)")]
            case .insert(let offset, let entry, _):
                ["op": "add", "path": .string("\(path)/\(offset)"), "value": entry.json]
            }
        }
    }
}
