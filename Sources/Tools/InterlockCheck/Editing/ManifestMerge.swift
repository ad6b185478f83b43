import JSON
import KubeCEL

/// Carries a change from the cluster over to a manifest, which can lack defaults and what overlays add, and can have its
/// lists in another order.
struct ManifestMerge {
    /// The manifest has no certain place for a part of the change.
    struct Mismatch: Error {
        let reason: String
    }

    private(set) var result: JSONValue = .null
    /// The changed fields that the manifest had with another value than the cluster. An overlay may set them.
    private(set) var differing: [String] = []

    init(_ change: ContentChange, into manifest: JSONValue) throws(Mismatch) {
        result = try merge(manifest, change.before, change.after, at: []) ?? manifest
    }

    private mutating func merge(_ own: JSONValue?, _ old: JSONValue?, _ new: JSONValue?, at path: [String])
        throws(Mismatch) -> JSONValue?
    {
        guard old != new else { return own }
        guard let new, !new.isNull else { return nil }
        if let members = new.objectValue, old?.objectValue != nil || own?.objectValue != nil {
            var merged: JSONObject = own?.objectValue ?? [:]
            for key in members.keys + (old?.objectValue?.keys ?? []).filter({ members[$0] == nil }) {
                merged[key] = try merge(merged[key], old?[key], members[key], at: path + [key])
            }
            return merged.isEmpty && own?.objectValue == nil ? own : .object(merged)
        }
        if let list = new.arrayValue, old != ContentChange.unknown {
            let (written, earlier) = (own?.arrayValue ?? [], old?.arrayValue ?? [])
            if let key = ListKey.key(of: path.last ?? "", in: [written, earlier, list]), old != nil || !list.isEmpty {
                let merged: [JSONValue] = try merge(written, earlier, list, by: key, at: path)
                return merged == written ? own : .array(merged)
            }
            if old != nil { return .array(try mergeByPosition(written, earlier, list, at: path)) }
        }
        guard let own, !own.isNull else { return new }
        if Self.areEqual(own, new, at: path) { return own }
        if let old, !Self.describes(own, old, at: path) { differing.append(Self.text(of: path)) }
        return new
    }

    private mutating func merge(
        _ own: [JSONValue], _ old: [JSONValue], _ new: [JSONValue], by key: String, at path: [String]
    ) throws(Mismatch) -> [JSONValue] {
        func index(of element: JSONValue, in list: [JSONValue]) -> Int? { list.firstIndex { $0[key] == element[key] } }
        func place(_ element: JSONValue) -> [String] {
            path + ["[\(key)=\(element[key].map { $0.stringValue ?? $0.text() } ?? "")]"]
        }
        var merged: [JSONValue] = own
        for element in old where index(of: element, in: new) == nil {
            if let found = index(of: element, in: merged) {
                merged.remove(at: found)
            } else {
                differing.append(Self.text(of: place(element)))
            }
        }
        for (offset, element) in new.enumerated() {
            let earlier: JSONValue? = index(of: element, in: old).map { old[$0] }
            if let found = index(of: element, in: merged) {
                merged[found] = try merge(merged[found], earlier, element, at: place(element)) ?? element
            } else if earlier == nil {
                // A variable can refer to earlier ones, and init containers run in order.
                let previous: Int? = new[..<offset].compactMap { index(of: $0, in: merged) }.max()
                let isFirst: Bool = !old.isEmpty && offset < new.count - 1
                merged.insert(element, at: previous.map { $0 + 1 } ?? (isFirst ? 0 : merged.count))
            } else if earlier != element {
                throw Mismatch(reason: "it has no \(Self.text(of: place(element))), which an overlay may add")
            }
        }
        guard ContentChange.isReordered(old, new, by: key) else { return merged }
        var ordered: ArraySlice<JSONValue> = new.compactMap { index(of: $0, in: merged).map { merged[$0] } }[...]
        return merged.map { index(of: $0, in: new) == nil ? $0 : ordered.popFirst() ?? $0 }
    }

    /// Elements without a key have the same positions only if the manifest has the whole list of the cluster.
    private mutating func mergeByPosition(_ own: [JSONValue], _ old: [JSONValue], _ new: [JSONValue], at path: [String])
        throws(Mismatch) -> [JSONValue]
    {
        guard Self.describes(.array(own), .array(old), at: path) else {
            if Self.describes(.array(own), .array(new), at: path) { return own }
            throw Mismatch(
                reason:
                    "its \(Self.text(of: path)) differs from the cluster's, and the elements cannot be matched by name")
        }
        guard old.count == new.count else {
            return new.map { element in old.firstIndex(of: element).map { own[$0] } ?? element }
        }
        var merged: [JSONValue] = []
        for index in new.indices {
            merged.append(try merge(own[index], old[index], new[index], at: path + ["[\(index)]"]) ?? .null)
        }
        return merged
    }

    /// Whether the cluster's value is the manifest's, with defaults.
    private static func describes(_ own: JSONValue, _ stored: JSONValue, at path: [String]) -> Bool {
        if stored == ContentChange.unknown || own.isNull { return true }
        if let members = own.objectValue, stored.objectValue != nil {
            return members.allSatisfy { describes($0.value, stored[$0.key] ?? .null, at: path + [$0.key]) }
        }
        guard let list = own.arrayValue, let other = stored.arrayValue else { return areEqual(own, stored, at: path) }
        return list.count == other.count && zip(list, other).allSatisfy { describes($0, $1, at: path) }
    }

    /// The API server stores `8` as `"8"` and `0.5` as `500m`.
    private static func areEqual(_ one: JSONValue, _ other: JSONValue, at path: [String]) -> Bool {
        func quantity(_ value: JSONValue) -> Quantity? {
            do { return try Quantity(parsing: value.stringValue ?? value.text()) } catch { return nil }
        }
        return one == other
            || ["limits", "requests"].contains(path.dropLast().last) && quantity(one) != nil
                && quantity(one) == quantity(other)
    }

    private static func text(of path: [String]) -> String {
        String(path.map { $0.hasPrefix("[") ? $0 : "." + $0 }.joined().dropFirst())
    }
}
