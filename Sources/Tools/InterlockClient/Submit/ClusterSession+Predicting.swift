import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// The writes that applying the manifests would make, found with dry runs as this user. Unchanged objects have none.
    ///
    /// - Parameters:
    ///   - previous: the manifests that were applied last. What only they have is removed or deleted.
    ///   - manager: the field manager of the tool that will apply them.
    package func writes(
        for manifests: SubmittedManifests, after previous: SubmittedManifests, as manager: String,
        progress: (String) -> Void
    ) async throws -> [ObjectWrite] {
        var writes: [ObjectWrite] = []
        for manifest in manifests.objects {
            progress("checking \(manifest.objectTitle)")
            let (kind, key) = try await place(of: manifest)
            func read() async throws -> JSONValue? { try await find(kind, namespace: key.namespace, name: key.name) }
            let (live, result) = try await ManifestPrediction.consistent(startingFrom: try await read(), read: read) {
                live in
                let earlier = live.flatMap { previous.objects.first(where: manifest.isSameObject) ?? $0.lastApplied }
                return try await ManifestPrediction.result(of: manifest, after: earlier, on: live) {
                    try await client.apply(
                        kind, namespace: key.namespace, name: key.name, object: Self.asPreview($0),
                        fieldManager: manager,
                        force: true, dryRun: true)
                } replace: {
                    try await client.dryRunUpdate(
                        kind, namespace: key.namespace, name: key.name, object: Self.asPreview($0))
                }
            }
            writes.append(ObjectWrite(from: live, to: result).inEarlierOrder)
        }
        for manifest in previous.objects where !manifests.objects.contains(where: manifest.isSameObject) {
            let (kind, key) = try await place(of: manifest)
            guard let live = try await find(kind, namespace: key.namespace, name: key.name),
                live[path: "metadata", "annotations", "helm.sh/resource-policy"] != "keep"
            else { continue }
            writes.append(ObjectWrite(deleting: live))
        }
        return writes.filter { !$0.isEmpty }
    }

    /// Makes the writes with server-side apply, in their order.
    package func apply(
        _ writes: [ObjectWrite], from manifests: SubmittedManifests, as manager: String, report: (String) -> Void
    ) async throws {
        for write in writes {
            let identity: JSONValue = [
                "apiVersion": .string(write.target.apiVersion ?? "v1"), "kind": .string(write.target.kind.name),
                "metadata": ["name": .string(write.target.name)],
            ]
            let (kind, key) = try await place(of: identity)
            if let manifest = manifests.objects.first(where: identity.isSameObject) {
                _ = try await client.apply(
                    kind, namespace: key.namespace, name: key.name, object: manifest, fieldManager: manager, force: true
                )
            } else {
                _ = try await client.delete(kind, namespace: key.namespace, name: key.name)
            }
            report(
                "\(identity.objectTitle) \(write.verb == .delete ? "deleted" : write.verb == .create ? "created" : "updated")"
            )
        }
    }

    private static func asPreview(_ object: JSONValue) -> JSONValue {
        object.merging(patch: ["metadata": ["annotations": .object([TaskOrigin.previewAnnotation: "true"])]])
    }

    private func place(of manifest: JSONValue) async throws -> (kind: ResourceKind, key: ObjectKey) {
        let (version, key) = (manifest["apiVersion"]?.stringValue ?? "", ObjectKey(of: manifest))
        guard !version.hasPrefix(InterlockGroup.name + "/") else {
            throw ClientError(
                .invalid, "\(manifest.objectTitle) is one of Interlock's own objects; request it with an AgentTask")
        }
        guard
            let kind = try await APIClusterClient(client).resourceKind(
                manifest["kind"]?.stringValue ?? "", apiVersion: version)
        else {
            throw ClientError(
                .invalid, "\(manifest.objectTitle): the API server does not serve this kind in \(printable(version))")
        }
        guard !kind.isNamespaced || ["", namespace].contains(key.namespace) else {
            throw ClientError(
                .invalid,
                "\(manifest.objectTitle) is in namespace \(printable(key.namespace)), and a task covers only one namespace; submit it with -n \(printable(key.namespace))"
            )
        }
        return (kind, ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: key.name))
    }
}
