import JSON

extension ContentChange {
    /// The change as kustomize and `kubectl patch` take it.
    ///
    /// - Parameter isStrategic: whether they know the keys of the kind's lists. Otherwise, a list replaces the old one.
    func patch(isStrategic: Bool) -> JSONValue { Self.patch(from: before, to: after, field: "", isStrategic) }

    private static func patch(from old: JSONValue?, to new: JSONValue, field: String, _ isStrategic: Bool) -> JSONValue
    {
        if let old = old?.objectValue, let new = new.objectValue {
            let changed = new.filter { old[$0.key] != $0.value }.map {
                ($0.key, patch(from: old[$0.key], to: $0.value, field: $0.key, isStrategic))
            }
            return .object(JSONObject(changed + old.keys.filter { new[$0] == nil }.map { ($0, JSONValue.null) }))
        }
        guard isStrategic, ListKey.isMerged(field), let old = old?.arrayValue, let list = new.arrayValue else {
            return new
        }
        guard let key = ListKey.mergeKey(of: field, in: [old, list]), !isReordered(old, list, by: key) else {
            return .array(list + [["$patch": "replace"]])
        }
        let changed: [JSONValue] = list.compactMap { element in
            let earlier: JSONValue? = old.first { $0[key] == element[key] }
            guard earlier != element else { return nil }
            let fields: JSONObject = patch(from: earlier, to: element, field: "", isStrategic).objectValue ?? [:]
            var named: JSONObject = [key: element[key] ?? .null]
            // kustomize identifies a port by its number and its protocol.
            if field == "ports" { named["protocol"] = element["protocol"] }
            for (name, value) in fields { named[name] = value }
            return .object(named)
        }
        let removed: [JSONValue] = old.filter { earlier in !list.contains { $0[key] == earlier[key] } }.map {
            [key: $0[key] ?? .null, "$patch": "delete"]
        }
        return .array(changed + removed)
    }

    /// Whether the elements that both lists have are in another order.
    static func isReordered(_ old: [JSONValue], _ new: [JSONValue], by key: String) -> Bool {
        let (before, after) = (old.map { $0[key] }, new.map { $0[key] })
        return before.filter(after.contains) != after.filter(before.contains)
    }
}
