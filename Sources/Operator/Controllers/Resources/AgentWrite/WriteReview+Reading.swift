import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

extension WriteReview {
    /// The write to the whole object. For a subresource such as `scale`, it reads that object.
    func write(through client: ReadingClient) async throws -> ObjectWrite {
        if operation == "CONNECT" {
            var options: JSONValue = object ?? [:]
            options["port"] = port?.json
            return ObjectWrite(
                connectingTo: try await parent(through: client), subresource: subresource, options: options)
        }
        if subresource == "eviction" {
            return ObjectWrite(deleting: try await parent(through: client), options: object?["deleteOptions"])
        }
        if subresource == "scale" { return try scaling(try await parent(through: client)) }
        if operation == "DELETE", let oldObject { return ObjectWrite(deleting: oldObject, options: options) }
        guard let object else { throw Status(code: 400, reason: "BadRequest", message: "the review has no object") }
        return ObjectWrite(from: oldObject, to: object)
    }

    /// The write as its target will show it; nil if it leaves no trace that Interlock may read.
    func sent(_ write: ObjectWrite) -> SentWrite? {
        let isTraceless = write.verb == .connect || write.verb == .create && !subresource.isEmpty
        guard !isTraceless, write.target.kind == .node || ProtectedKinds.reason(write.target.kind) == nil else {
            return nil
        }
        return SentWrite(
            write, name: key.name, version: oldObject?[path: "metadata", "resourceVersion"]?.stringValue,
            result: ["scale", "eviction"].contains(subresource) ? nil : object)
    }

    private func scaling(_ parent: JSONValue) throws -> ObjectWrite {
        // A Scale leaves out zero.
        let (old, new) = (oldObject?[path: "spec", "replicas"] ?? 0, object?[path: "spec", "replicas"] ?? 0)
        // A custom kind can keep its replicas in any field. For a built-in one, another write has come in between.
        guard parent[path: "spec", "replicas"] == old || ["apps", ""].contains(resource.group) else {
            let message =
                "Interlock cannot determine which field the scale subresource sets in \(resource.plural) \(key.name); patch the object itself"
            throw Status(code: 400, reason: "BadRequest", message: message)
        }
        return ObjectWrite(
            from: parent.merging(patch: ["spec": ["replicas": old]]),
            to: parent.merging(patch: ["spec": ["replicas": new]]))
    }

    private func parent(through client: ReadingClient) async throws -> JSONValue {
        guard let parent = try await client.get(ResourceReference(kind: resource, key: key)) else {
            throw Status(code: 404, reason: "NotFound", message: "\(resource.plural) \"\(key.name)\" not found")
        }
        return parent
    }
}
