import JSON

/// The labels and the fields of the spec that some managers own, as in `metadata.managedFields[].fieldsV1`.
struct OwnedFields {
    /// Nil for no fields. An empty object is one field.
    private(set) var tree: JSONValue?

    /// - Parameter entries: of `metadata.managedFields`.
    init(_ entries: [JSONValue]) {
        for entry in entries where entry["subresource"] != "status" {
            var content: JSONValue = [:]
            content["f:spec"] = entry[path: "fieldsV1", "f:spec"]
            content["f:metadata"] = entry[path: "fieldsV1", "f:metadata", "f:labels"].map { ["f:labels": $0] }
            if content != [:] { tree = (tree ?? [:]).merging(patch: content) }
        }
    }

    private init(tree: JSONValue?) { self.tree = tree }

    /// Without the fields that `other` has.
    func subtracting(_ other: OwnedFields) -> OwnedFields {
        func difference(_ own: JSONValue, _ taken: JSONValue?) -> JSONValue? {
            guard let taken else { return own }
            let rest = (own.objectValue ?? [:]).compactMap { key, inner in
                difference(inner, taken[key]).map { (key, $0) }
            }
            // A dot stands for the parent itself, which both have.
            return rest.contains { $0.0 != "." } ? .object(JSONObject(rest)) : nil
        }
        return OwnedFields(tree: tree.flatMap { difference($0, other.tree) })
    }

    /// `target` with the values that `source` has in these fields.
    func copying(from source: JSONValue, to target: JSONValue) -> JSONValue {
        tree.flatMap { Self.copying($0, from: source, to: target) } ?? target
    }

    private static func copying(_ fields: JSONValue, from source: JSONValue?, to target: JSONValue?) -> JSONValue? {
        guard let source else { return target }
        guard let members = fields.objectValue, !members.isEmpty else { return source }
        if let elements = source.arrayValue {
            return .array(copying(members, from: elements, to: target?.arrayValue ?? []))
        }
        var result: JSONValue = target ?? [:]
        for (key, inner) in members where key.hasPrefix("f:") {
            let name = String(key.dropFirst(2))
            result[name] = copying(inner, from: source[name], to: result[name])
        }
        return target == nil && result == [:] ? nil : result
    }

    /// A new element keeps its place after its predecessor, because the order is part of what was admitted.
    private static func copying(_ members: JSONObject, from source: [JSONValue], to target: [JSONValue]) -> [JSONValue]
    {
        // The member `.` has no JSON.
        let selectors: [(key: JSONValue, fields: JSONValue)] = members.compactMap { name, fields in
            (try? JSONValue(parsing: String(name.dropFirst(2)))).map { ($0, fields) }
        }
        func matches(_ element: JSONValue, _ key: JSONValue) -> Bool {
            key.objectValue?.allSatisfy { element[$0] == $1 } ?? (element == key)
        }
        var (result, next): ([JSONValue], Int) = (target, 0)
        for element in source {
            let selector = selectors.first { matches(element, $0.key) }
            // All elements of a list have the same keys.
            let key: JSONValue? = selectors.first?.key.objectValue.map { names in
                .object(JSONObject(names.keys.map { ($0, element[$0] ?? .null) }))
            }
            if let index = result.firstIndex(where: { matches($0, key ?? element) }) {
                if let selector {
                    result[index] = copying(selector.fields, from: element, to: result[index]) ?? element
                }
                next = index + 1
            } else if selector != nil {
                result.insert(element, at: next)
                next += 1
            }
        }
        return result
    }
}
