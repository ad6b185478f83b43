import Gate
import InterlockAPI
import JSON

/// Predicts from `managedFields` that a change of a pool or agent would take a field from a manifest.
///
/// The controller detects this with a dry run, which read-only users cannot make.
public enum ManifestOwnership {
    /// The controller's message; nil if no manifest owns a field that the change gives another value.
    public static func denial(of change: TaskChange, on live: JSONValue) -> String? {
        guard let spec = change.spec else { return nil }
        let managers = ObjectManagers(of: live)
        let changed = JSONDifference.between(before: live["spec"], after: live["spec"]?.applying(.object(spec)))
        let owners = changed.map { "/spec" + $0.path }.flatMap { path in
            managers.managers(of: path, in: live).filter { !$0.isManual }
                .map { OwnershipConflict.Owner(manager: $0.name, field: PlanPath(path).text) }
        }
        return owners.isEmpty ? nil : OwnershipConflict(owners: owners).message(target: change.target.title)
    }
}
