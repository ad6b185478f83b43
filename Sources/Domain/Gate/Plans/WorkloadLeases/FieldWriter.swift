import JSON
import KubeCore

/// A field manager of an object, with the time of its last write.
struct FieldWriter {
    let manager: FieldManager
    let time: Timestamp?
    /// Sync tools never use a subresource, and the webhook does not see the managers that such a write leaves.
    let syncTool: String?

    static func all(of object: JSONValue?) -> [FieldWriter] {
        (object?[path: "metadata", "managedFields"]?.arrayValue ?? []).compactMap { entry in
            FieldManager(entry: entry).map {
                FieldWriter(
                    manager: $0, time: entry["time"]?.stringValue.flatMap(Timestamp.init(parsing:)),
                    syncTool: entry["subresource"] == nil ? $0.syncTool : nil)
            }
        }
    }

    /// After a `*`, the last step is a field at any depth of a list. The owner of an atomic list owns all of its fields.
    func owns(_ steps: [String]) -> Bool {
        let known: ArraySlice<String> = steps.prefix { $0 != "*" }
        guard let fields = known.reduce(manager.fields as JSONValue?, { $0?["f:" + $1] }) else { return false }
        guard known.count < steps.count, let name = steps.last else { return true }
        func hasField(_ set: JSONValue) -> Bool {
            (set.objectValue ?? [:]).contains { $0.key == "f:" + name || hasField($0.value) }
        }
        return fields == [:] || hasField(fields)
    }

    func hasWritten(after known: Timestamp?) -> Bool {
        guard let known else { return true }
        return time.map { $0 > known } ?? false
    }
}

extension [FieldWriter] {
    /// Whoever changes a value becomes its only owner.
    func isSetByPerson(_ steps: [String], after known: Timestamp? = nil) -> Bool {
        let owners: [FieldWriter] = filter { $0.owns(steps) }
        return !owners.isEmpty && owners.allSatisfy { $0.manager.isRunByPerson && $0.hasWritten(after: known) }
    }
}
