import InterlockAPI
import JSON

/// Foresees from `managedFields` that a change of a pool or agent would take a field from a manifest.
///
/// The controller finds that with a dry run, which users who may only read cannot make. Items of lists that several managers
/// share are not compared.
public enum ManifestOwnership {
    /// The controller's message; nil if no manifest owns a field that the change gives another value.
    public static func denial(of change: TaskChange, on live: JSONValue) -> String? {
        var owners: [OwnershipConflict.Owner] = []
        for entry in live[path: "metadata", "managedFields"]?.arrayValue ?? [] {
            guard let manager = entry["manager"]?.stringValue, let spec = change.spec,
                !manager.hasPrefix(TaskFieldManager.prefix),
                !(entry["operation"] == "Update" && OwnershipConflict.isOfPerson(manager))
            else { continue }
            owners += changed(by: .object(spec), of: live["spec"], among: entry[path: "fieldsV1", "f:spec"], at: "spec")
                .map { OwnershipConflict.Owner(manager: manager, field: $0) }
        }
        return owners.isEmpty ? nil : OwnershipConflict(owners: owners).message(target: change.target.title)
    }

    private static func changed(
        by wanted: JSONValue, of present: JSONValue?, among fields: JSONValue?, at path: String
    ) -> [String] {
        guard let fields = fields?.objectValue, wanted != present else { return [] }
        guard let members = wanted.objectValue else { return fields.isEmpty ? [path] : [] }
        return members.flatMap { name, value in
            changed(by: value, of: present?[name], among: fields["f:" + name], at: "\(path).\(name)")
        }
    }
}
