import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// Applies one of Interlock's manifests, and waits until a CustomResourceDefinition is served.
    func install(_ object: JSONValue) async throws -> String {
        let kind = try ManifestKind.kind(of: object)
        let name = object[path: "metadata", "name"]?.stringValue ?? ""
        let place = kind.isNamespaced ? object[path: "metadata", "namespace"]?.stringValue ?? namespace : ""
        let applied: (object: JSONValue, kept: [String])
        do {
            applied = try await apply(manifest: object, kind, namespace: place, name: name)
        } catch let error as APIError where error.isInvalid && AdmissionManifests.isPart(object) {
            // What others added may not fit the new version.
            try await restore(object, kind, name)
            applied = try await apply(manifest: object, kind, namespace: place, name: name)
        }
        // After the apply, so that it changes, and then owns, only what others added.
        if AdmissionManifests.isPart(object), applied.object["spec"] != object["spec"] {
            try await restore(object, kind, name)
        }
        if kind == .customResourceDefinition {
            let found = try await wait(for: kind, namespace: nil, name: name) { object in
                object?.isTrue(condition: "Established") == true
            }
            guard found.isSatisfied else {
                throw ClientError(
                    .conflict, "CustomResourceDefinition \(name) was applied, but the API server does not serve it yet")
            }
        }
        let kept = applied.kept.joined(separator: ", ")
        let others = kept.isEmpty ? "" : "; kept \(kept), which other field managers set"
        return "\(kind.plural)/\(name) applied\(others)"
    }

    /// Replaces the spec of an existing admission policy. An apply would keep conditions that another user added, and the
    /// controller would not accept the policy.
    private func restore(_ policy: JSONValue, _ kind: ResourceKind, _ name: String) async throws {
        let patch: JSONValue = [["op": "replace", "path": "/spec", "value": policy["spec"] ?? .null]]
        do throws(APIError) {
            _ = try await client.jsonPatch(kind, name: name, patch: patch, fieldManager: "interlock-install")
        } catch {
            // The apply that follows creates it.
            guard error.isNotFound else { throw error }
        }
    }

    /// Deletes those of the objects that exist.
    func remove(_ objects: [JSONValue], _ report: (String) -> Void) async throws {
        for object in objects {
            let kind = try ManifestKind.kind(of: object)
            let key = ObjectKey(of: object)
            do throws(APIError) {
                _ = try await client.delete(kind, namespace: key.namespace, name: key.name)
            } catch {
                // It is already deleted, perhaps with its namespace.
                guard error.isNotFound else { throw error }
                continue
            }
            report("\(kind.plural)/\(key.name) deleted")
            // This also deletes all objects of the kind, which takes time.
            guard kind == .customResourceDefinition else { continue }
            let found = try await wait(for: kind, namespace: nil, name: key.name, limit: .seconds(60)) { $0 == nil }
            guard found.isSatisfied else {
                throw ClientError(
                    .conflict,
                    """
                    CustomResourceDefinition \(key.name) cannot be deleted, because finalizers of other tools keep its objects; \
                    remove these finalizers and run uninstall again
                    """)
            }
        }
    }
}

extension ObjectKey {
    init(of object: JSONValue) {
        let metadata = object["metadata"]
        self.init(namespace: metadata?["namespace"]?.stringValue ?? "", name: metadata?["name"]?.stringValue ?? "")
    }
}
