import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Determines whether a GitOps tool made a direct edit, and from which commit. Objects without such a tool's labels or
/// annotations cause no API request.
struct SyncOrigin: Sendable {
    let client: ReadingClient

    private static let kustomization = ResourceKind(
        group: "kustomize.toolkit.fluxcd.io", version: "v1", kind: "Kustomization", plural: "kustomizations")
    private static let ociRepository = ResourceKind(
        group: "source.toolkit.fluxcd.io", version: "v1", kind: "OCIRepository", plural: "ocirepositories")
    private static let application = ResourceKind(
        group: "argoproj.io", version: "v1alpha1", kind: "Application", plural: "applications")

    /// Adds the commit to the request. If someone bypassed the GitOps tool, names the tool as the owner of the edited
    /// fields instead.
    ///
    /// - Parameter earlier: the source stored in the status. The tool moves on to later commits while a change is
    ///   pending.
    func describe<Resource: GuardedResource>(
        _ request: inout ChangeRequest, of resource: Resource, after earlier: ChangeSource?
    ) async throws {
        let metadata = resource.metadata
        if let earlier, earlier.generation == metadata.generation {
            request.source = earlier
            return
        }
        var syncs = Self.syncs(of: metadata)
        guard !syncs.isEmpty || metadata.annotations[InterlockKey.commit] != nil,
            let live = try await client.get(ResourceReference(kind: Resource.kind, key: resource.key))
        else { return }
        let managers = ObjectManagers(of: live)
        let paths = request.changes[0].changedPaths
        let bypassed = managers.bypassedOwners(of: paths, in: live)
        request.changes[0].knownOwners += bypassed
        guard bypassed.isEmpty,
            !paths.contains(where: { managers.managers(of: $0, in: live).contains(where: \.isManual) })
        else { return }
        // The label alone proves nothing: Helm also sets the label that Argo CD 2 uses to track its objects.
        if !managers.isSynced { syncs = [] }
        var source = try await read(syncs)
        source.generation = metadata.generation
        source.revision = (metadata.annotations[InterlockKey.commit] ?? source.revision).map(Self.bounded)
        source.author = (metadata.annotations[InterlockKey.commitAuthor] ?? source.author).map(Self.bounded)
        if source.revision != nil { source.problem = nil }
        if source.revision != nil || !syncs.isEmpty { request.source = source }
    }

    /// The candidate references to the Flux Kustomization or Argo CD Application that manages an object.
    private static func syncs(of metadata: ObjectMeta) -> [ResourceReference] {
        var keys: [ObjectKey] = []
        let flux = metadata.labels["kustomize.toolkit.fluxcd.io/name"]
        if let flux, let namespace = metadata.labels["kustomize.toolkit.fluxcd.io/namespace"] {
            keys = [ObjectKey(namespace: namespace, name: flux)]
        } else if let mark = metadata.annotations["argocd.argoproj.io/tracking-id"]
            ?? metadata.labels["argocd.argoproj.io/instance"] ?? metadata.labels["app.kubernetes.io/instance"]
        {
            // The tracking ID includes a namespace only for an Application outside Argo CD's own namespace.
            let parts = mark.prefix { $0 != ":" }.split(separator: "_").map(String.init)
            let namespaces = parts.count == 2 ? [parts[0]] : ["argocd", "openshift-gitops"]
            keys = namespaces.map { ObjectKey(namespace: $0, name: parts.last ?? "") }
        }
        return keys.filter(isPossible).map {
            ResourceReference(kind: flux == nil ? application : kustomization, key: $0)
        }
    }

    private func read(_ syncs: [ResourceReference]) async throws -> ChangeSource {
        var source = ChangeSource()
        for reference in syncs {
            let isFlux = reference.kind == Self.kustomization
            source.syncedBy = "\(isFlux ? "Flux" : "Argo CD") \(reference.kind.kind) \(reference.key.name)"
            do {
                guard let sync = try await client.find(reference) else { continue }
                source.revision =
                    isFlux ? sync[path: "status", "lastAttemptedRevision"]?.stringValue : Self.revision(of: sync)
                source.author = try await author(of: sync, in: reference.key.namespace)
                return source
            } catch let answer as Status {
                // No decision depends on the commit, so an error must not delay the change.
                source.problem = "the controller cannot read \(reference.kind.qualifiedPlural): \(answer.reason)"
                return source
            }
        }
        source.problem = "it was not found in this cluster"
        return source
    }

    /// The revision of the running sync, or else of the last one.
    private static func revision(of application: JSONValue) -> String? {
        let state = application[path: "status", "operationState"]
        let places = [
            application[path: "operation", "sync"], state?["syncResult"], application[path: "status", "sync"],
        ]
        return places.map { place in
            ([place?["revision"] ?? .null] + (place?["revisions"]?.arrayValue ?? [])).compactMap(\.stringValue)
                .filter { !$0.isEmpty }.joined(separator: ", ")
        }.first { !$0.isEmpty }
    }

    /// Neither tool records the author of a Git commit, but Flux keeps the annotations of an OCI artifact.
    private func author(of sync: JSONValue, in namespace: String) async throws -> String? {
        guard let origin = sync[path: "spec", "sourceRef"], origin["kind"] == "OCIRepository" else { return nil }
        let key = ObjectKey(
            namespace: origin["namespace"]?.stringValue ?? namespace, name: origin["name"]?.stringValue ?? "")
        guard Self.isPossible(key),
            let artifact = try await client.find(ResourceReference(kind: Self.ociRepository, key: key))?[
                path: "status", "artifact"],
            artifact["revision"] == sync[path: "status", "lastAttemptedRevision"]
        else { return nil }
        return artifact[path: "metadata", "org.opencontainers.image.authors"]?.stringValue
    }

    private static func isPossible(_ key: ObjectKey) -> Bool {
        ObjectName.isPossible(key.namespace) && ObjectName.isPossible(key.name)
    }

    private static func bounded(_ text: String) -> String { String(text.unicodeScalars.prefix(200)) }
}
