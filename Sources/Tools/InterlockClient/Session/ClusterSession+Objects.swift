import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    package func inNamespace(_ namespace: String) -> ClusterSession {
        ClusterSession(client: client, namespace: namespace)
    }

    package func find(_ kind: ResourceKind, namespace: String?, name: String) async throws -> JSONValue? {
        do throws(APIError) {
            return try await client.get(kind, namespace: namespace ?? "", name: name)
        } catch {
            guard error.isNotFound else { throw error }
            return nil
        }
    }

    /// Server-side apply with the field manager of a user's kubectl.
    @discardableResult
    package func apply(_ object: JSONValue) async throws -> JSONValue {
        let kind = try ManifestKind.kind(of: object)
        let name = object[path: "metadata", "name"]?.stringValue ?? ""
        let place = kind.isNamespaced ? object[path: "metadata", "namespace"]?.stringValue ?? namespace : ""
        return try await client.apply(
            kind, namespace: place, name: name, object: object, fieldManager: "kubectl", fieldValidation: .strict)
    }

    /// Creates the object, by default with the field manager of a user's kubectl. A task gets its requester.
    @discardableResult
    package func create(_ object: JSONValue, fieldManager: String = "kubectl-create") async throws -> JSONValue {
        let kind = try ManifestKind.kind(of: object)
        let object = kind == AgentTask.kind ? try await caller().stamps.stamped(new: object) : object
        return try await client.create(
            kind, namespace: kind.isNamespaced && object[path: "metadata", "namespace"] == nil ? namespace : "",
            object: object, fieldManager: fieldManager, fieldValidation: .strict)
    }

    /// Every object of a kind, in all namespaces.
    package func all<Resource: CustomResource>(_ type: Resource.Type) async throws -> [Resource] {
        try await reduce(Resource.kind, in: [""], into: []) { all, item in all.append(try Self.decode(item)) }
    }

    static func decode<Resource: CustomResource>(_ item: PackedJSON) throws -> Resource {
        do throws(DecodingFailure) {
            return try Resource(json: item.value)
        } catch {
            let name = item.string(at: "metadata", "name") ?? ""
            throw ClientError(.failed, printable("\(Resource.kind.kind) \(name) cannot be read: \(error)"))
        }
    }
}
