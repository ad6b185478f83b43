import InterlockAPI
import JSON

/// How a change that was applied has lost its effect.
package struct Reversal: Sendable, Hashable {
    package enum Reason: String, Sendable {
        /// The earlier value is back.
        case reverted = "Reverted"
        /// The field has a third value, or its object is gone.
        case overwritten = "Overwritten"
    }

    package let reason: Reason
    package let message: String

    /// Nil while the change is in effect. The message has no values, because more users can read a task than its target.
    ///
    /// - Parameters:
    ///   - live: the target; nil if it does not exist.
    ///   - hasEarlierValues: whether digests show the earlier values. A plan hides those that can be secret.
    package init?(of change: PlannedChange, live: JSONValue?, hasEarlierValues: Bool) {
        let title = "\(change.kind.name) \(change.target)"
        let advice = change.owners.first.map { "; \($0.title) manages it, so make the change in its source" } ?? ""
        if change.operation == .delete {
            guard let live, !WithheldUID.stored(change.uid, names: live[path: "metadata", "uid"]?.stringValue) else {
                return nil
            }
            (reason, message) = (.reverted, "the change was reverted: \(title) was recreated\(advice)")
            return
        }
        guard let live else {
            (reason, message) = (.overwritten, "the change was applied, but \(title) has since been deleted")
            return
        }
        func listed(_ path: String) -> JSONValue? {
            PlanPath(path).value(in: live).map { FieldSummary.shortened($0)?.value ?? $0 }
        }
        let owned = Set(change.owners.flatMap(\.paths))
        // The end of a lease patches its workload before the ledger records that, so only the object itself shows it in time.
        let own: [FieldManager] = (live[path: "metadata", "managedFields"]?.arrayValue ?? []).compactMap(
            FieldManager.ofController)
        let lost = change.differences.filter { field in
            owned.contains(field.path) && !own.contains { $0.owns(field.path, in: live) }
                && (hasEarlierValues || field.isToHidden != true && listed(field.path) != field.to)
        }
        if let field = lost.first(where: { hasEarlierValues || listed($0.path) == $0.from }) {
            reason = .reverted
            message =
                "the change was reverted: \(PlanPath(field.path).text) of \(title) is back at its previous value\(advice)"
        } else if let field = lost.first {
            reason = .overwritten
            message = "the change was applied, but \(PlanPath(field.path).text) of \(title) has since been overwritten"
        } else {
            return nil
        }
    }
}
