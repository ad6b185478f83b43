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

    func owns(_ steps: [String]) -> Bool { fields(at: steps) != nil }

    func fields(at steps: [String]) -> JSONValue? { steps.reduce(manager.fields as JSONValue?) { $0?["f:" + $1] } }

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
