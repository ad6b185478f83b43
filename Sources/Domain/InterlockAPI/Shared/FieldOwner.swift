/// A field manager that owns fields which a change writes.
package struct FieldOwner: SchemaObject {
    /// When the owner writes its own values again.
    package enum Restoration: String, SchemaEnum {
        case onSync = "OnSync"
        case onApply = "OnApply"
        case unknown = "Unknown"
    }

    package var manager: String = ""
    package var tool: String?
    package var restores: Restoration = .unknown
    package var paths: [String] = []
    package var object: String?
    package var remedy: String?

    package init() {}

    /// The name for people.
    package var title: String { tool ?? "the field manager \(manager)" }

    package static let fields: [Field<Self>] = [
        .required("manager", \.manager, "Name of the field manager."),
        .optional("tool", \.tool, "Tool that uses this name, such as Flux, Argo CD or Helm."),
        .required(
            "restores", \.restores,
            "When it restores its values: OnSync for a tool that reconciles, OnApply for one that somebody runs, or Unknown."
        ),
        .collection(
            "fields", \.paths, "Changed fields that it owns. Empty if the change deletes the object.", .atomicItems),
        .optional("object", \.object, "Object with these fields, if it is a provider's object and not the target."),
        .optional("remedy", \.remedy, "What to change so that Interlock can set the fields of a provider's object."),
    ]
}

extension ConditionType {
    /// On a task: a value that the task set is no longer in effect. The reason is `Reverted` if the earlier value is back,
    /// and otherwise `Overwritten`.
    package static let reverted: String = "Reverted"
}

extension EventReason {
    /// Warning on a task: its change was reverted, typically by a sync or a Helm upgrade.
    package static let reverted: String = "Reverted"
}
