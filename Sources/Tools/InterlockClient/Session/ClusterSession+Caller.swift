import JSON
import KubeClient
import KubeCore

/// Whether RBAC allows the caller an action.
enum Permission: Sendable, Hashable {
    case allowed
    case denied
    /// The access review failed, for this reason.
    case unknown(String)
}

extension ClusterSession {
    /// Asks the API server for the user's name and groups, by a SelfSubjectReview.
    package func caller() async throws -> Caller {
        let user = try await client.authenticatedUser()
        guard !user.name.isEmpty else {
            throw ClientError(
                .unauthenticated,
                "the API server did not return your user name; check the credentials in the kubeconfig")
        }
        return Caller(user: user.name, groups: user.groups)
    }

    /// Whether the caller has the RBAC verb on objects of `kind`, by a SelfSubjectAccessReview.
    ///
    /// - Parameters:
    ///   - namespace: empty for all namespaces.
    ///   - name: nil for every object.
    func permission(
        to verb: String, _ kind: ResourceKind, namespace: String, name: String? = nil
    ) async throws -> Permission {
        var attributes: JSONObject = [
            "group": .string(kind.group), "resource": .string(kind.plural), "verb": .string(verb),
        ]
        if kind.isNamespaced, !namespace.isEmpty { attributes["namespace"] = .string(namespace) }
        if let name { attributes["name"] = .string(name) }
        let review: JSONValue = [
            "apiVersion": "authorization.k8s.io/v1", "kind": "SelfSubjectAccessReview",
            "spec": ["resourceAttributes": .object(attributes)],
        ]
        do throws(APIError) {
            let answer = try await client.create(Self.accessReview, object: review)
            return answer[path: "status", "allowed"] == true ? .allowed : .denied
        } catch {
            guard error.status != nil else { throw error }
            return .unknown("\(error)")
        }
    }

    /// False only if RBAC is known to refuse. Otherwise the request itself will tell.
    package func mayTry(_ verb: String, _ kind: ResourceKind, _ key: ObjectKey) async throws -> Bool {
        try await permission(to: verb, kind, namespace: key.namespace, name: key.name.isEmpty ? nil : key.name)
            != .denied
    }

    private static let accessReview = ResourceKind(
        group: "authorization.k8s.io", version: "v1", kind: "SelfSubjectAccessReview",
        plural: "selfsubjectaccessreviews", isNamespaced: false)
}
