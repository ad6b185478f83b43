import ClusterAccess
import InterlockAPI
import JSON
import KubeCore
import Providers

extension ClusterClient {
    /// Changes single entries in the lists of a status, where a merge patch would repeat each list.
    ///
    /// - Returns: the metadata of the object. Nil if nothing was written, because the client has no JSON patches or the
    ///   operations do not fit. Then send a merge patch, which tells a conflict from invalid content.
    func patchStatus(_ reference: ResourceReference, atVersion version: String, operations: [JSONValue]) async throws
        -> JSONValue?
    {
        let condition: JSONValue = ["op": "replace", "path": "/metadata/resourceVersion", "value": .string(version)]
        do {
            return try await patchStatus(reference, operations: [condition] + operations)
        } catch let answer as Status where [415, 422].contains(answer.code) {
            return nil
        }
    }
}

extension Array where Element: SchemaObject {
    /// The operations of a JSON patch that turn the stored list `old` into this one.
    func patch(from old: Self, at path: String) -> [JSONValue] {
        if self == old { return [] }
        // An empty list is not stored.
        if isEmpty { return [["op": "remove", "path": .string(path)]] }
        if old.isEmpty { return [["op": "add", "path": .string(path), "value": .array(map(\.json))]] }
        // The changes of a difference come in an order in which they can be applied one by one.
        return difference(from: old).map { change in
            switch change {
            case .remove(let offset, _, _): ["op": "remove", "path": .string("\(path)/\(offset)")]
            case .insert(let offset, let entry, _):
                ["op": "add", "path": .string("\(path)/\(offset)"), "value": entry.json]
            }
        }
    }
}
