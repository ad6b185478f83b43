import Gate
import JSON
import KubeCore
import Logging
import Providers

/// A ConfigMap with the names of the enforced policies. It tells a new process which policies were deleted while no
/// controller was running.
enum PolicyRecord {
    static let name = "interlock-policies"

    static func reference(in cluster: ClusterCache) -> ResourceReference {
        ResourceReference(kind: .configMap, key: ObjectKey(namespace: cluster.signerFilesNow.namespace, name: name))
    }

    static func names(in record: JSONValue?) -> [String] {
        (record?[path: "data", "enforced"]?.stringValue ?? "").split(separator: "\n").map(String.init)
    }

    static func data(with names: [String]) -> JSONObject { ["enforced": .string(names.joined(separator: "\n"))] }
}

extension ResourceReference {
    /// The manifest of a ConfigMap in which the controller keeps a record.
    func record(with data: JSONObject) -> JSONValue {
        [
            "apiVersion": "v1", "kind": "ConfigMap",
            // The admission policies let the controller write only its own, labelled ConfigMaps in its namespace.
            "metadata": [
                "name": .string(key.name), "namespace": .string(key.namespace),
                "labels": ["app.kubernetes.io/name": "interlock", "app.kubernetes.io/part-of": "interlock"],
            ],
            "data": .object(data),
        ]
    }
}

extension ControllerContext {
    /// Writes a ConfigMap in which the controller keeps a record.
    func store(_ data: JSONObject, as reference: ResourceReference, by owner: some ObjectOwner) async throws {
        do {
            _ = try await client(of: owner).apply(
                reference, reference.record(with: data), as: OwnedObjects.manager, mode: ApplyMode(isForced: true))
        } catch let answer as Status where answer.hasCode(.notFound) {
            logger.warning(
                "the controller's namespace does not exist, so this record is lost on restart",
                metadata: ["namespace": "\(reference.key.namespace)", "record": "\(reference.key.name)"])
        }
    }

    /// Reads the record once in each process.
    func restoreDeletedPolicies() async throws {
        guard cluster.deletedPolicies.needsRecord else { return }
        let record = try await client.get(PolicyRecord.reference(in: cluster))
        cluster.deletedPolicies.restore(PolicyRecord.names(in: record), beside: cluster.policySetNow)
    }
}
