import Gate
import JSON
import KubeCore
import Providers

/// Writes the objects that Interlock creates for an admitted object.
struct OwnedObjects: Sendable {
    static let manager: String = FieldManager.controller

    enum Effect: Sendable, Hashable {
        case none
        case created
        /// The object had drifted.
        case corrected
        /// Another object has the name.
        case foreign
    }

    let client: any ClusterClient

    /// Creates the object, or corrects its drift. Reads it at the API server first.
    func ensure(_ wanted: ProvidedObject) async throws -> (effect: Effect, object: JSONValue?) {
        let existing = try await client.get(wanted.reference)
        guard let existing else {
            let created = try await client.apply(
                wanted.reference, wanted.manifest, as: Self.manager, mode: ApplyMode(isForced: true))
            return (.created, created)
        }
        guard wanted.isOwned(existing) else { return (.foreign, existing) }
        guard wanted.hasDrifted(in: existing) else { return (.none, existing) }
        do {
            return (.corrected, try await correct(wanted, existing))
        } catch let status as Status where status.hasCode(.conflict) {
            throw ControllerError.outdatedRead("\(wanted.reference.kind.kind) \(wanted.reference.key)")
        }
    }

    /// Each write is conditional on the version that was read, so that a delayed write cannot undo a later one.
    private func correct(_ wanted: ProvidedObject, _ found: JSONValue) async throws -> JSONValue? {
        var existing = found
        if let removal = wanted.removalOfForeignData(in: existing), existing["immutable"]?.boolValue != true {
            existing = try await client.merge(
                wanted.reference, Self.conditional(removal, on: existing), into: .object)
        }
        do {
            return try await client.apply(
                wanted.reference, Self.conditional(wanted.manifest, on: existing), as: Self.manager,
                mode: ApplyMode(isForced: true))
        } catch let status as Status where status.hasCode(.invalid) && wanted.manifest["immutable"]?.boolValue == true {
            // An immutable object cannot be corrected, only replaced.
            guard let uid = existing[path: "metadata", "uid"]?.stringValue else { throw status }
            try await client.delete(
                wanted.reference, uid: uid,
                resourceVersion: existing[path: "metadata", "resourceVersion"]?.stringValue)
            return try await client.apply(
                wanted.reference, wanted.manifest, as: Self.manager, mode: ApplyMode(isForced: true))
        }
    }

    /// The document with the version of `existing`, so that it does not change another one.
    static func conditional(_ document: JSONValue, on existing: JSONValue) -> JSONValue {
        var object = document.objectValue ?? JSONObject()
        var metadata = object["metadata"]?.objectValue ?? JSONObject()
        for field in ["uid", "resourceVersion"] { metadata[field] = existing[path: "metadata", field] }
        object["metadata"] = .object(metadata)
        return .object(object)
    }
}
