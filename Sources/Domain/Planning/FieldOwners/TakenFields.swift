import Gate
import JSON

/// Computes field ownership in the format of `metadata.managedFields`.
///
/// A task takes fields from their owners. Fields that belong to a manifest are returned immediately, and all others by
/// a rollback. See `docs/contributing/decisions/0005`.
package enum TakenFields {
    /// The entries of `before`, with only those fields that `manager` has in `after`.
    package static func of(fieldsOf manager: String, before: JSONValue?, after: JSONValue?) -> [JSONObject] {
        guard let taken = entries(after).first(where: { $0["manager"]?.stringValue == manager })?["fieldsV1"] else {
            return []
        }
        return entries(before).compactMap { entry in
            guard let fields = entry["fieldsV1"].flatMap({ common($0, taken) }) else { return nil }
            var part = entry
            part["fieldsV1"] = fields
            return part
        }
    }

    /// The entries after `managers` returned their fields to `owners`; nil if they have none.
    package static func returned(_ owners: [JSONObject], by managers: Set<String>, in managed: JSONValue?) -> JSONValue?
    {
        let all = entries(managed)
        let kept = all.filter { !managers.contains($0["manager"]?.stringValue ?? "") }
        return kept.count < all.count ? adding(owners, to: kept) : nil
    }

    /// The entries in which manifests again own the fields that `writer` took from them.
    ///
    /// Otherwise `helm upgrade` and `kubectl apply --server-side` would fail with a conflict, and the next plan would not
    /// know that a sync restores these fields.
    ///
    /// - Parameter leased: the patches with which leases end. A sync tool that owned their fields would have taken them over.
    package static func sharedWithManifests(
        _ managed: JSONValue?, before: JSONValue?, writer: String, leased: [JSONObject] = []
    ) -> JSONValue? {
        let all = entries(managed)
        guard let taken = all.first(where: { $0["manager"]?.stringValue == writer })?["fieldsV1"] else {
            return managed
        }
        let owners = entries(before).compactMap { entry -> JSONObject? in
            guard let manager = FieldManager(entry: .object(entry)), manager.hasManifest, let fields = entry["fieldsV1"]
            else { return nil }
            var part = entry
            if let others = difference(fields, taken) { part["fieldsV1"] = difference(fields, others) }
            for patch in leased where manager.syncTool != nil && !patch.isEmpty {
                part["fieldsV1"] = part["fieldsV1"].flatMap {
                    difference($0, ["f:spec": Self.fields(of: .object(patch))])
                }
            }
            return part["fieldsV1"] == nil ? nil : part
        }
        return adding(owners, to: all)
    }

    private static func fields(of value: JSONValue) -> JSONValue {
        .object(JSONObject((value.objectValue ?? [:]).map { ("f:" + $0.key, fields(of: $0.value)) }))
    }

    private static func adding(_ owners: [JSONObject], to entries: [JSONObject]) -> JSONValue {
        var kept = entries
        for owner in owners {
            let fields = owner["fieldsV1"] ?? [:]
            if let index = kept.firstIndex(where: { isSame($0, owner) }) {
                kept[index]["fieldsV1"] = union(kept[index]["fieldsV1"] ?? [:], fields)
            } else {
                kept.append(owner)
            }
        }
        return .array(kept.map(JSONValue.object))
    }

    /// The entries with one manager for all ended tasks, and without the tasks' share in fields that another manager owns.
    /// A field is shared only if the task has repeated its value. Nil if nothing changes.
    ///
    /// - Parameters:
    ///   - writer: the manager of the task that has just written. It keeps its entry, which a rollback needs.
    ///   - isActive: whether a manager belongs to another task that has not ended. Its entry stays as it is.
    package static func cleaned(_ managed: JSONValue?, writer: String?, isActive: (String) -> Bool) -> JSONValue? {
        func manager(_ entry: JSONObject) -> String { entry["manager"]?.stringValue ?? "" }
        let all = entries(managed)
        var kept = all.filter { !manager($0).hasPrefix(TaskFieldManager.prefix) }
        let tasks = all.filter { manager($0).hasPrefix(TaskFieldManager.prefix) }
        let ended = tasks.filter { manager($0) != writer && !isActive(manager($0)) }
        var merged: [JSONObject] = []
        for var entry in ended.compactMap({ without(kept, $0) }) {
            entry["manager"] = .string(TaskFieldManager.merged)
            // Unlike an apply, an update never removes the fields that a later write leaves out.
            entry["operation"] = "Update"
            if let index = merged.firstIndex(where: { isSame($0, entry) }) {
                entry["fieldsV1"] = union(merged.remove(at: index)["fieldsV1"] ?? [:], entry["fieldsV1"] ?? [:])
            }
            merged.append(entry)
        }
        kept += merged
        kept += tasks.filter { manager($0) == writer }.compactMap { without(kept, $0) }
        kept += tasks.filter { manager($0) != writer && isActive(manager($0)) }
        guard kept.count != all.count || !kept.allSatisfy(all.contains) else { return nil }
        // The API server ignores an empty list, and clears the entries for an empty entry.
        return .array(kept.isEmpty ? [[:]] : kept.map(JSONValue.object))
    }

    /// An entry without the fields of the others; nil if it has no field left.
    private static func without(_ others: [JSONObject], _ entry: JSONObject) -> JSONObject? {
        var rest = entry
        for other in others where other["apiVersion"] == entry["apiVersion"] {
            guard let fields = rest["fieldsV1"], let taken = other["fieldsV1"], taken != [:] else { continue }
            rest["fieldsV1"] = difference(fields, taken)
        }
        return rest["fieldsV1"] == nil ? nil : rest
    }

    private static func difference(_ one: JSONValue, _ other: JSONValue) -> JSONValue? {
        let left = members(one)
        let right = members(other)
        let rest = left.compactMap { key, value -> (String, JSONValue)? in
            guard let taken = right[key] else { return (key, value) }
            return key == "." ? nil : difference(value, taken).map { (key, $0) }
        }
        if rest.isEmpty { return nil }
        return rest.count == 1 && rest[0].0 == "." ? [:] : .object(JSONObject(rest))
    }

    /// An empty object and a dot both stand for the value itself.
    private static func members(_ fields: JSONValue) -> JSONObject {
        fields.objectValue.flatMap { $0.isEmpty ? nil : $0 } ?? [".": [:]]
    }

    private static func entries(_ managed: JSONValue?) -> [JSONObject] {
        (managed?.arrayValue ?? []).compactMap(\.objectValue)
    }

    private static func isSame(_ one: JSONObject, _ other: JSONObject) -> Bool {
        ["manager", "operation", "apiVersion", "subresource"].allSatisfy { one[$0] == other[$0] }
    }

    /// An empty object stands for a whole value.
    private static func common(_ one: JSONValue, _ other: JSONValue) -> JSONValue? {
        guard case .object(let left) = one, case .object(let right) = other else { return nil }
        if left.isEmpty { return other }
        if right.isEmpty { return one }
        let members = left.compactMap { key, value in
            right[key].flatMap { common(value, $0) }.map { (key, $0) }
        }
        // The dot stands for the container itself, without its members.
        return members.contains { $0.0 != "." } ? .object(JSONObject(members)) : nil
    }

    private static func union(_ one: JSONValue, _ other: JSONValue) -> JSONValue {
        guard case .object(var fields) = one, case .object(let added) = other else { return other }
        for (key, value) in added { fields[key] = fields[key].map { union($0, value) } ?? value }
        return .object(fields)
    }
}
