import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers
import Text

/// Predicts the writes that follow a release record.
///
/// The prediction only decides whether Helm may begin. Each write is still judged when it arrives, so a wrong prediction
/// lets nothing pass that a person has not seen.
struct HelmPlanner: Sendable {
    /// Helm keeps ten revisions by default.
    private static let longestSearch: Int = 20

    let client: ReadingClient
    let policies: PolicySet
    let namespace: String

    /// Without those that change nothing.
    func writes(of command: HelmRelease.Command, _ release: HelmRelease) async throws -> [ObjectWrite] {
        let before: [JSONValue] =
            switch command {
            case .install: []
            case .uninstall: release.objects
            case .upgrade: try await previous(to: release, prefersDeployed: true)?.objects ?? []
            case .rollback: try await previous(to: release, prefersDeployed: false)?.objects ?? []
            }
        let after: [JSONValue] = command == .uninstall ? [] : release.objects
        func counterpart(of manifest: JSONValue, in all: [JSONValue]) -> JSONValue? {
            all.first { ChangeTarget(ofManifest: $0).isSameObject(as: ChangeTarget(ofManifest: manifest)) }
        }
        var writes: [ObjectWrite?] = []
        for manifest in after {
            writes.append(try await write(of: manifest, after: counterpart(of: manifest, in: before)))
        }
        for manifest in before where counterpart(of: manifest, in: after) == nil {
            writes.append(try await deletion(of: manifest))
        }
        // Helm deletes an existing hook and creates it again, and a task has only one write for each object.
        for hook in release.hookObjects(of: command) {
            guard case .found(_, nil) = try await place(of: hook) else { continue }
            writes.append(try await write(of: hook, after: nil))
        }
        return writes.compactMap(\.self).filter { !$0.isEmpty && !$0.isDeletionUnderWay }
    }

    /// The revision with which Helm compares the new one.
    private func previous(to release: HelmRelease, prefersDeployed: Bool) async throws -> HelmRelease? {
        var latest: JSONValue?
        for revision in (max(1, release.revision - Self.longestSearch)..<release.revision).reversed() {
            let key = ObjectKey(
                namespace: namespace, name: HelmRelease.secretName(of: release.name, revision: revision))
            guard let secret = try await client.get(ResourceReference(kind: .secret, key: key)) else { continue }
            if !prefersDeployed || secret[path: "metadata", "labels", "status"] == "deployed" {
                return try HelmRelease(secret: secret)
            }
            latest = latest ?? secret
        }
        return try latest.map(HelmRelease.init)
    }

    private enum Place {
        case found(ResourceReference, live: JSONValue?)
        /// The controller may not read the kind, which is usual if no policy opens it.
        case closed
        /// In another namespace, or of a kind that the release itself defines. Its write is judged alone.
        case outside
    }

    private func place(of manifest: JSONValue) async throws -> Place {
        let target = ChangeTarget(ofManifest: manifest)
        guard ObjectName.isPossible(target.name),
            let kind = try await client.resourceKind(target.kind.name, apiVersion: target.apiVersion ?? "v1"),
            !kind.isNamespaced || ["", namespace].contains(manifest[path: "metadata", "namespace"]?.stringValue ?? "")
        else { return .outside }
        guard ProtectedKinds.reason(target.kind) == nil || policies.opens(protected: target.kind) else {
            return .closed
        }
        let reference = ResourceReference(
            kind: kind, key: ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: target.name))
        do { return .found(reference, live: try await client.get(reference)) } catch let status as Status
            where status.hasCode(.forbidden)
        {
            return .closed
        }
    }

    private func write(of manifest: JSONValue, after earlier: JSONValue?) async throws -> ObjectWrite? {
        let manifest: JSONValue = manifest.merging(patch: ["status": .null])
        let kind: TargetKind = ChangeTarget(ofManifest: manifest).kind
        switch try await place(of: manifest) {
        case .outside: return nil
        // The gate denies it if it changes.
        case .closed: return ObjectWrite(from: earlier.map(Self.stored), to: Self.stored(manifest))
        case .found(_, let live) where ProtectedKinds.isOpenable(kind):
            // The controller may never write these kinds, not even in a dry run.
            let wanted: JSONValue = Self.stored(manifest)
            let result: JSONValue = try await ManifestPrediction.result(
                of: wanted, after: live == nil ? nil : earlier.map(Self.stored),
                apply: { (live ?? [:]).merging(patch: $0) }, replace: { $0 })
            return ObjectWrite(from: live, to: result)
        case .found(let reference, let live):
            // As Helm's own manager, so that the API server removes the fields that Helm 4 no longer applies.
            let result: JSONValue = try await ManifestPrediction.result(
                of: manifest, after: live == nil ? nil : earlier
            ) {
                try await client.dryRun(reference, $0, as: "helm", isForced: true)
            } replace: {
                try await client.dryRun(replacing: reference, with: $0)
            }
            return ObjectWrite(from: live, to: result)
        }
    }

    private func deletion(of manifest: JSONValue) async throws -> ObjectWrite? {
        let live: JSONValue?
        switch try await place(of: manifest) {
        case .outside: return nil
        case .closed: live = Self.stored(manifest)
        case .found(_, let found): live = found
        }
        let isKept: Bool = [live, manifest].contains {
            $0?[path: "metadata", "annotations", "helm.sh/resource-policy"] == "keep"
        }
        return isKept ? nil : live.map { ObjectWrite(deleting: $0) }
    }

    /// A Secret, service account, Role or RoleBinding with what the API server adds to it, and without what it drops.
    static func stored(_ manifest: JSONValue) -> JSONValue {
        var object: JSONValue = JSONValue.object([:]).merging(patch: manifest)
        for field in ["secrets", "imagePullSecrets", "rules", "subjects"] where object[field] == [] {
            object[field] = nil
        }
        if object["kind"] == "Secret" {
            var data: JSONObject = object["data"]?.objectValue ?? [:]
            for (key, text) in object["stringData"]?.objectValue ?? [:] {
                data[key] = .string(Base64.encode((text.stringValue ?? "").utf8))
            }
            object["data"] = .object(data)
            object["stringData"] = nil
            object["type"] = object["type"] ?? "Opaque"
        }
        guard object["kind"] == "RoleBinding" else { return object }
        let group: JSONValue = "rbac.authorization.k8s.io"
        object["roleRef"]?["apiGroup"] = group
        object["subjects"] = object["subjects"]?.arrayValue.map { subjects in
            .array(subjects.map { $0.merging(patch: ["apiGroup": $0["kind"] == "ServiceAccount" ? .null : group]) })
        }
        return object
    }
}
