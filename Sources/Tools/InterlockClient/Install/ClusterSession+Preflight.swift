import ClusterAccess
import InterlockAPI
import JSON
import KubeClient
import KubeCore

/// What `install` finds out before its first write.
extension ClusterSession {
    /// Throws if a dry run shows that the caller's roles or the platform refuse an object.
    func checkAcceptance(of objects: [JSONValue]) async throws {
        // The API server compiles these kinds, which is slow, so the first object of each represents the others.
        let costly: Set<ResourceKind> = [.customResourceDefinition, .validatingAdmissionPolicy]
        var tried: Set<ResourceKind> = []
        for object in objects {
            let (kind, key) = (try ManifestKind.kind(of: object), ObjectKey(of: object))
            guard tried.insert(kind).inserted || !costly.contains(kind) else { continue }
            do throws(APIError) {
                _ = try await client.apply(
                    kind, namespace: key.namespace, name: key.name, object: object, fieldManager: "interlock-install",
                    force: true, dryRun: true)
            } catch {
                // The object needs a namespace or a role that the installation creates first.
                let createsNamespace = tried.contains(.namespace)
                if error.isNotFound, createsNamespace || kind.kind.hasSuffix("RoleBinding") { continue }
                guard let status = error.status, status.code < 500, !error.isUnauthorized else { throw error }
                let denial = APIErrorMessage.admissionDenial(in: status.message)
                // `install` replaces the parts of a policy that others added.
                if error.isInvalid, denial == nil, AdmissionManifests.isPart(object) { continue }
                if !kind.kind.hasPrefix("Mutating"), denial == nil { throw error }
                let remedy =
                    kind.kind.hasPrefix("Mutating")
                    ? "use --without-mutation, and specify the account of your GitOps tool with --sync-account"
                    : "ask the cluster's administrator for an exception"
                throw ClientError(
                    .conflict,
                    """
                    nothing was installed, because the cluster rejects \(kind.kind) \(key.name): \
                    \(denial?.message ?? printable(status.message)); \(remedy)
                    """)
            }
        }
    }

    /// The installed value of a setting; nil if there is none, or it is invalid.
    func names(of setting: AdmissionSetting) async throws -> [String]? {
        setting.names(in: try await find(.validatingAdmissionPolicy, namespace: nil, name: setting.policy))
    }
}
