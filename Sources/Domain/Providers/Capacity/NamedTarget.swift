import InterlockAPI
import JSON
import KubeCore

/// An object that a user made in a pool's namespace, and of which Interlock sets only the size.
struct NamedTarget: Sendable {
    let reference: ResourceReference
    let object: JSONValue

    /// For people: `MachineDeployment ml/workers`.
    var title: String { reference.title }

    var isBeingDeleted: Bool { object[path: "metadata", "deletionTimestamp"] != nil }

    func annotation(_ key: String) -> String? { object[path: "metadata", "annotations", key]?.stringValue }

    /// The UID of the pool in its annotation.
    var owner: String? { annotation(PoolKey.uid).flatMap { $0.isEmpty ? nil : $0 } }

    /// Whether the pool's status records it, or its annotation names the pool.
    func isOwned(by pool: AdmittedPool) -> Bool { pool.records(object) || owner == pool.uid }

    /// Why the pool may not write it, whatever its kind.
    func error(for pool: AdmittedPool) -> ProvisioningError? {
        if isBeingDeleted {
            return ProvisioningError(.beingDeleted, "\(title) is being deleted, so Interlock does not change it")
        }
        guard let owner, !isOwned(by: pool), owner != pool.predecessor else { return nil }
        return ProvisioningError(
            .conflict,
            "\(title) belongs to the pool with UID \(ProviderConditions.bounded(owner)); delete that pool, or name another object"
        )
    }

    /// A manifest with these fields.
    ///
    /// - Parameter owner: the UID of the pool that owns the object. With nil, it belongs to its author again.
    func manifest(of fields: [(path: [String], value: JSONValue)], owner: String?) -> JSONValue {
        var metadata: JSONObject = [
            "name": .string(reference.key.name), "namespace": .string(reference.key.namespace),
        ]
        // With the UID, the API server never creates an object from this incomplete manifest.
        metadata["uid"] = object[path: "metadata", "uid"]
        let identity: JSONValue = [
            "apiVersion": .string(reference.kind.apiVersion), "kind": .string(reference.kind.kind),
            "metadata": .object(metadata),
        ]
        return fields.reduce(identity) { $0.setting($1.value, at: $1.path[...]) }
            .setting(owner.map(JSONValue.string), at: ["metadata", "annotations", PoolKey.uid])
    }

    /// Machines of which only the number is known.
    ///
    /// - Parameter ready: how many of them are ready.
    static func machines(_ indices: Range<Int>, ready: Int, of target: JSONValue) -> [PoolMachine] {
        let name = target[path: "metadata", "name"]?.stringValue ?? ""
        let uid = target[path: "metadata", "uid"]?.stringValue ?? name
        let created = ProviderConditions.created(target)
        return indices.map {
            PoolMachine(
                name: "\(name)/\($0)", uid: "\(uid)/\($0)", created: created, isReady: $0 - indices.lowerBound < ready,
                isDraining: false)
        }
    }
}

extension ResourceReference {
    var title: String { "\(kind.kind) \(key)" }
}
