import JSON
import KubeCore
import Providers

/// The fields of a target that differ from the wanted manifest, and their owners.
struct ProviderFields: Sendable, Hashable {
    /// A field with another value than the manifest.
    struct Difference: Sendable, Hashable {
        var path: [String]
        var wanted: JSONValue
        /// Nil if the field is missing.
        var found: JSONValue?
        /// The owners other than Interlock.
        var owners: [Owner]
        var isOurs: Bool

        /// For display: `spec.replicas`.
        var name: String { path.joined(separator: ".") }
    }

    struct Owner: Sendable, Hashable {
        var manager: String
        /// When it last changed a field, in RFC 3339.
        var time: String?
        /// Whether it uses server-side apply.
        var isApplying = false
    }

    private struct Entry: Sendable, Hashable {
        var owner: Owner
        var isOurs: Bool
        var fields: JSONValue

        /// Whether the manager owns the field, or an object or list around it as a whole.
        func owns(_ path: [String]) -> Bool {
            var fields = fields
            for key in path {
                guard let next = fields["f:" + key] else { return false }
                if next.objectValue?.isEmpty != false { return true }
                fields = next
            }
            return true
        }
    }

    /// Fields with another value than the manifest.
    private(set) var differences: [Difference] = []
    /// Whether Interlock owns exactly the fields of the manifest.
    private(set) var ownsExactly = true

    /// Whether a write would change nothing.
    var isSettled: Bool { differences.isEmpty && ownsExactly }

    /// - Parameters:
    ///   - wanted: the manifest with all fields that Interlock owns.
    ///   - found: the current object, with `managedFields`.
    init(_ wanted: JSONValue, in found: JSONValue) {
        let entries = Self.entries(of: found)
        let leaves = Self.leaves(of: wanted)
        for (path, value) in leaves {
            let isOurs = entries.contains { $0.isOurs && $0.owns(path) }
            if !isOurs { ownsExactly = false }
            let current = Self.value(at: path, in: found)
            if let current, Self.satisfies(current, value) { continue }
            let owners = entries.filter { !$0.isOurs && $0.owns(path) }.map(\.owner)
            differences.append(Difference(path: path, wanted: value, found: current, owners: owners, isOurs: isOurs))
        }
        let owned = entries.filter(\.isOurs).flatMap { Self.ownedLeaves($0.fields) }
        if owned.contains(where: { Self.value(at: $0, in: wanted) == nil }) { ownsExactly = false }
    }

    /// A manifest of the fields that Interlock owns in an object, with those of `changes` in their place.
    static func own(in found: JSONValue, with changes: JSONValue) -> JSONValue {
        let identity = [["apiVersion"], ["kind"], ["metadata", "name"], ["metadata", "namespace"]]
        let owned = entries(of: found).filter(\.isOurs).flatMap { ownedLeaves($0.fields) }
        let kept = (identity + owned).compactMap { path in value(at: path, in: found).map { (path: path, value: $0) } }
        return (kept + leaves(of: changes)).reduce([:]) { $0.setting($1.value, at: $1.path[...]) }
    }

    // MARK: Reading

    private static func entries(of object: JSONValue) -> [Entry] {
        (object[path: "metadata", "managedFields"]?.arrayValue ?? []).compactMap { entry in
            guard let manager = entry["manager"]?.stringValue, entry["subresource"]?.stringValue != "status" else {
                return nil
            }
            let isApplying = entry["operation"]?.stringValue == "Apply"
            return Entry(
                owner: Owner(manager: manager, time: entry["time"]?.stringValue, isApplying: isApplying),
                isOurs: isApplying && manager == ProviderFieldManager.name,
                fields: entry["fieldsV1"] ?? [:])
        }
    }

    private static let identity: Set<String> = ["name", "namespace", "uid", "resourceVersion"]

    /// The fields of a manifest that are no objects, without those that identify the target.
    private static func leaves(of manifest: JSONValue) -> [(path: [String], value: JSONValue)] {
        var leaves: [(path: [String], value: JSONValue)] = []
        func walk(_ value: JSONValue, _ path: [String]) {
            guard let members = value.objectValue, !members.isEmpty else { return leaves.append((path, value)) }
            for (key, member) in members {
                if path.isEmpty, key == "apiVersion" || key == "kind" { continue }
                if path == ["metadata"], identity.contains(key) { continue }
                walk(member, path + [key])
            }
        }
        walk(manifest, [])
        return leaves
    }

    /// The fields of a `managedFields` entry. A list is one field, even if the manager owns only some items.
    private static func ownedLeaves(_ fields: JSONValue) -> [[String]] {
        var leaves: [[String]] = []
        func walk(_ value: JSONValue, _ path: [String]) {
            let members = (value.objectValue ?? [:]).filter { $0.key.hasPrefix("f:") }
            if members.isEmpty {
                if !path.isEmpty { leaves.append(path) }
                return
            }
            for (key, member) in members { walk(member, path + [String(key.dropFirst(2))]) }
        }
        walk(fields, [])
        return leaves
    }

    private static func value(at path: [String], in object: JSONValue) -> JSONValue? {
        var value: JSONValue? = object
        for key in path { value = value?[key] }
        return value
    }

    /// Whether `found` contains `wanted`. The API server may add fields to the items of a list.
    private static func satisfies(_ found: JSONValue, _ wanted: JSONValue) -> Bool {
        if let members = wanted.objectValue {
            return found.objectValue != nil
                && members.allSatisfy { key, value in
                    found[key].map { satisfies($0, value) } ?? false
                }
        }
        if let items = wanted.arrayValue {
            guard let others = found.arrayValue, others.count == items.count else { return false }
            return zip(others, items).allSatisfy { satisfies($0, $1) }
        }
        return found == wanted
    }
}
