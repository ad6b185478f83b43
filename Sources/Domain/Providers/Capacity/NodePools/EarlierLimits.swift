import InterlockAPI
import JSON

/// The limits of a NodePool that Interlock owns, each with the value that its author had given it.
struct EarlierLimits: Sendable, Hashable {
    /// An empty value stands for a limit that did not exist.
    private(set) var values: [String: String] = [:]

    /// Reads the annotation `PoolKey.limitsBefore`.
    init(of target: JSONValue) {
        let text = target[path: "metadata", "annotations", PoolKey.limitsBefore]?.stringValue ?? ""
        for entry in text.utf8.split(separator: UInt8(ascii: ",")) {
            let parts = entry.split(separator: UInt8(ascii: "="), omittingEmptySubsequences: false)
                .map { String(decoding: $0, as: UTF8.self) }
            if parts.count == 2, !parts[0].isEmpty { values[parts[0]] = parts[1] }
        }
    }

    /// Records the present value of a limit, unless it has an earlier one.
    mutating func take(_ resource: String, of target: JSONValue) {
        guard values[resource] == nil else { return }
        values[resource] = target[path: "spec", "limits", resource].map { $0.stringValue ?? $0.text() } ?? ""
    }

    /// Forgets the limits that Interlock added and that no longer exist, so that the author can set them again.
    mutating func releaseRemoved(from target: JSONValue) {
        values = values.filter { !$0.value.isEmpty || target[path: "spec", "limits", $0.key] != nil }
    }

    /// For the annotation.
    var text: String { values.sorted { $0.key < $1.key }.map { "\($0)=\($1)" }.joined(separator: ",") }

    /// The limits that existed.
    var restored: JSONObject {
        JSONObject(values.sorted { $0.key < $1.key }.filter { !$1.isEmpty }.map { ($0, JSONValue.string($1)) })
    }

    /// All limits of the NodePool as its author wrote them.
    func authored(in target: JSONValue) -> JSONObject {
        var limits = target[path: "spec", "limits"]?.objectValue ?? [:]
        for (resource, value) in values { limits[resource] = value.isEmpty ? nil : .string(value) }
        return limits
    }
}
