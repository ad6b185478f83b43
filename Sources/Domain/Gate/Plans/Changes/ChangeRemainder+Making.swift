import InterlockAPI
import JSON

extension ChangeRemainder {
    /// For all changes of a plan together. In bytes.
    private static let maximumBytes = 256 * 1024

    /// The values that the API server, its webhooks and Interlock add to a task's content, beyond the listed fields;
    /// nil if there are none. An approver may be unable to read the target or run a dry run, so the status has to
    /// contain them.
    ///
    /// - Parameters:
    ///   - listed: the first of the change's fields, as the status has them.
    ///   - changes: how many changes share the room.
    init?(of change: DecodedChange, listed: [FieldDifference], requested: JSONValue, among changes: Int) {
        let kind = change.change.kind
        let cut = change.differences.indices.filter { $0 >= listed.count || listed[$0].toDigest != nil }
        let inTask = JSONObject(
            (cut.isEmpty ? [] : FieldSummary.leaves(of: requested, kind: kind)).map { ($0.path, $0.to ?? .null) })
        let unknown = cut.map { change.differences[$0] }.filter { $0.to == nil || $0.to != inTask[$0.path] }
        let orders = Self.orders(from: change.change.before, to: change.change.after, at: "/" + kind.contentField)
        if unknown.isEmpty, orders.isEmpty { return nil }
        self.init()
        var room = Self.maximumBytes / max(1, changes)
        for field in unknown + orders {
            let whole = FieldDifference(path: field.path, from: nil, to: field.to)
            let size = whole.json.bytes().count
            // Webhooks put secrets into ConfigMaps, and more people can read a task than its ConfigMap.
            guard size <= room, kind != .configMap || field.to == nil else {
                missing += 1
                continue
            }
            room -= size
            differences.append(whole)
        }
    }

    /// A plan lists new elements by name, but order matters for init containers and variable expansion. This returns
    /// the order of each list whose new elements are not simply appended in name order.
    private static func orders(from before: JSONValue?, to after: JSONValue?, at path: String) -> [FieldDifference] {
        func step(_ token: String) -> String { path + JSONPointer([token]).description }
        guard let elements = after?.arrayValue else {
            return (after?.objectValue ?? [:]).flatMap { orders(from: before?[$0.key], to: $0.value, at: step($0.key)) }
        }
        // A value that changes its type is listed as a whole.
        guard let earlier = (before ?? []).arrayValue else { return [] }
        guard let list = NamedLists(before: earlier, after: elements) else {
            return elements.indices.flatMap { orders(from: before?[$0], to: elements[$0], at: step("\($0)")) }
        }
        let inner = list.after.flatMap {
            orders(from: list.before[$0.key], to: $0.value, at: step("[\(list.key)=\($0.key)]"))
        }
        let names = list.after.keys
        let added = names.drop { list.before[$0] != nil }
        let isPlain =
            added.allSatisfy { list.before[$0] == nil }
            && zip(added, added.dropFirst()).allSatisfy { $0.utf16.lexicographicallyPrecedes($1.utf16) }
        let order = FieldDifference(path: step("[order]"), from: nil, to: .array(names.map(JSONValue.string)))
        return isPlain ? inner : inner + [order]
    }
}

/// Two versions of a list whose elements have distinct names, by the rule of `JSONDifference`.
package struct NamedLists: Sendable {
    /// The member that has the name.
    package let key: String
    /// The elements by their names, in their order.
    package let before: JSONObject
    package let after: JSONObject

    package init?(before: [JSONValue], after: [JSONValue]) {
        for key in ["name", "key"] {
            guard let old = Self.named(before, by: key), let new = Self.named(after, by: key) else { continue }
            (self.key, self.before, self.after) = (key, old, new)
            return
        }
        return nil
    }

    /// Nil if an element has no name, or two have the same.
    package static func named(_ elements: [JSONValue], by key: String) -> JSONObject? {
        let named = JSONObject(elements.compactMap { element in element[key]?.stringValue.map { ($0, element) } })
        return named.count == elements.count ? named : nil
    }
}
