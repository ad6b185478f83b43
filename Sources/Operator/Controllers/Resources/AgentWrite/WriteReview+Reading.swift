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
        if operation == "DELETE", let oldObject {
            return ObjectWrite(deleting: try await markedPod(oldObject, through: client) ?? oldObject, options: options)
        }
        guard let object else { throw Status(code: 400, reason: "BadRequest", message: "the review has no object") }
        return ObjectWrite(from: oldObject, to: object)
    }

    /// The pod of a deletion, if it has been marked for deletion since the version in the review.
    ///
    /// The API server deletes a pod without a grace period in two steps, and asks about each. For the second, it first
    /// shows the pod from its cache, where the mark of the first step is still missing.
    private func markedPod(_ old: JSONValue, through client: ReadingClient) async throws -> JSONValue? {
        guard resource.group.isEmpty, resource.plural == "pods",
            old[path: "metadata", "deletionGracePeriodSeconds"] != 0
        else { return nil }
        let live: JSONValue?
        do { live = try await client.get(ResourceReference(kind: resource, key: key)) } catch let status as Status
            where status.hasCode(.forbidden)
        {
            // The gate denies a kind that no policy opens.
            return nil
        }
        let isSame: Bool = live?[path: "metadata", "uid"] == old[path: "metadata", "uid"]
        // If it is gone, a controller has finished the deletion, and this one will find nothing.
        guard isSame else {
            return old.merging(patch: [
                "metadata": ["deletionTimestamp": "1970-01-01T00:00:00Z", "deletionGracePeriodSeconds": 0]
            ])
        }
        return live?[path: "metadata", "deletionTimestamp"] == nil ? nil : live
    }

    /// The write as its target will show it; nil if it leaves no trace that Interlock may read.
    func sentWrite(_ write: ObjectWrite) -> SentWrite? {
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
