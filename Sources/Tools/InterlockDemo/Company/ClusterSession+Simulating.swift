import InterlockClient
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// The API server drops the status of a new object, and no kubelet would write one.
    func createWithStatus(_ object: JSONValue, _ kind: ResourceKind, in namespace: String) async throws {
        let created: JSONValue = try await client.create(kind, namespace: namespace, object: object)
        if let status = object["status"] { try await report(status, of: created, kind) }
    }

    func report(_ status: JSONValue, of object: JSONValue, _ kind: ResourceKind) async throws {
        let key: ObjectKey = try ObjectMeta(json: object["metadata"] ?? .null).key
        _ = try await client.mergePatch(
            kind, namespace: key.namespace, name: key.name, patch: ["status": status], subresource: "status")
    }
}
