import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Synchronization

/// A GitOps tool that applies the objects of a repository repeatedly.
struct Syncer: Sendable, CustomStringConvertible {
    enum Way: Sendable {
        /// Server-side apply that takes over fields of other managers.
        case serverSide
        /// kubectl's three-way merge of the last applied, the new and the live object.
        case threeWay
    }

    let description: String
    let manager: String
    let way: Way
    /// Whether it treats fields that kubectl wrote as its own, and so removes them. Flux does this.
    var takesOver = false
    var health = SyncHealth.argo

    static let all = [
        Syncer(description: "Argo CD", manager: "argocd-controller", way: .threeWay),
        Syncer(description: "Argo CD with ServerSideApply", manager: "argocd-controller", way: .serverSide),
        flux,
    ]
    static let flux = Syncer(
        description: "Flux", manager: "kustomize-controller", way: .serverSide, takesOver: true,
        health: .flux)

    private static let lastApplied = "kubectl.kubernetes.io/last-applied-configuration"
    /// With the value Merge, Flux does not change fields of other managers.
    static let fluxPolicy = "kustomize.toolkit.fluxcd.io/ssa"

    /// Applies the manifest once.
    func sync(_ manifest: JSONValue, as kind: ResourceKind, _ key: ObjectKey, through client: APIClient) async throws {
        switch way {
        case .serverSide:
            let isMerged = manifest[path: "metadata", "annotations"]?[Self.fluxPolicy] == "Merge"
            if takesOver, !isMerged { try await takeOver(kind, key, through: client) }
            _ = try await client.apply(
                kind, namespace: key.namespace, name: key.name, object: manifest, fieldManager: manager, force: true,
                fieldValidation: .strict)
        case .threeWay:
            try await merge(manifest, as: kind, key, through: client)
        }
    }

    /// Takes over all fields that any kubectl manager owns.
    private func takeOver(_ kind: ResourceKind, _ key: ObjectKey, through client: APIClient) async throws {
        guard let current = try await Self.current(kind, key, through: client) else { return }
        var kept: [JSONValue] = []
        var own: JSONValue = [
            "manager": .string(manager), "operation": "Apply", "apiVersion": .string(kind.apiVersion),
            "fieldsType": "FieldsV1",
        ]
        var isOther = false
        for entry in current[path: "metadata", "managedFields"]?.arrayValue ?? [] {
            let name = entry["manager"]?.stringValue ?? ""
            let isForeign = name.hasPrefix("kubectl") && entry["subresource"] == nil
            guard isForeign || name == manager && entry["operation"] == "Apply" else {
                kept.append(entry)
                continue
            }
            isOther = isOther || isForeign
            own["fieldsV1"] = Self.merged(own["fieldsV1"] ?? [:], entry["fieldsV1"] ?? [:])
        }
        guard isOther else { return }
        _ = try await client.jsonPatch(
            kind, namespace: key.namespace, name: key.name,
            patch: [
                ["op": "replace", "path": "/metadata/managedFields", "value": .array(kept + [own])]
            ])
    }

    private func merge(
        _ manifest: JSONValue, as kind: ResourceKind, _ key: ObjectKey, through client: APIClient
    ) async throws {
        var wanted = manifest
        var metadata = manifest["metadata"] ?? [:]
        var annotations = metadata["annotations"] ?? [:]
        annotations[Self.lastApplied] = .string(manifest.text())
        metadata["annotations"] = annotations
        wanted["metadata"] = metadata
        guard let current = try await Self.current(kind, key, through: client) else {
            _ = try await client.create(
                kind, namespace: key.namespace, object: wanted, fieldManager: manager, fieldValidation: .strict)
            return
        }
        let text = current[path: "metadata", "annotations"]?[Self.lastApplied]?.stringValue ?? "{}"
        let applied = try JSONValue(parsing: Array(text.utf8))
        // The changed values without live fields that the manifest does not contain, and the removed values.
        let changes = JSONMergePatch.difference(from: current, to: wanted).map { Self.filtered($0, keepsNull: false) }
        let removals = JSONMergePatch.difference(from: applied, to: manifest).map { Self.filtered($0, keepsNull: true) }
        let patch = Self.merged(changes ?? [:], removals ?? [:])
        if patch.objectValue?.isEmpty == true { return }
        _ = try await client.mergePatch(
            kind, namespace: key.namespace, name: key.name, patch: patch, fieldManager: manager,
            fieldValidation: .strict)
    }

    private static func current(
        _ kind: ResourceKind, _ key: ObjectKey, through client: APIClient
    ) async throws -> JSONValue? {
        do throws(APIError) {
            return try await client.get(kind, namespace: key.namespace, name: key.name)
        } catch {
            guard error.isNotFound else { throw error }
            return nil
        }
    }

    /// Only the removals of a patch, or only the other changes.
    private static func filtered(_ patch: JSONValue, keepsNull: Bool) -> JSONValue {
        guard let object = patch.objectValue else { return patch }
        var result = JSONObject()
        for (key, value) in object {
            if value.objectValue != nil {
                let inner = filtered(value, keepsNull: keepsNull)
                if inner.objectValue?.isEmpty == false { result[key] = inner }
            } else if value.isNull == keepsNull {
                result[key] = value
            }
        }
        return .object(result)
    }

    private static func merged(_ left: JSONValue, _ right: JSONValue) -> JSONValue {
        guard var object = left.objectValue, let other = right.objectValue else { return right }
        for (key, value) in other { object[key] = object[key].map { merged($0, value) } ?? value }
        return .object(object)
    }
}

/// A Git directory with one manifest, and a tool that syncs it. Each commit is applied before the next one.
final class SyncedFolder: Sendable {
    private struct State {
        var manifest: JSONValue
        var syncs = 0
        var failures: [String] = []
    }

    let syncer: Syncer
    // A mutex: the test commits while the tool reads.
    private let state: Mutex<State>

    init(_ syncer: Syncer, _ manifest: JSONValue) {
        self.syncer = syncer
        state = Mutex(State(manifest: manifest))
    }

    func commit(_ change: (inout JSONValue) -> Void) { state.withLock { change(&$0.manifest) } }
    var syncs: Int { state.withLock { $0.syncs } }
    var failures: [String] { state.withLock { $0.failures } }

    /// Syncs repeatedly while `body` runs. A commit must wait while the tool waits for health.
    func whileSyncing<Result: Sendable>(
        _ kind: ResourceKind, _ key: ObjectKey, through client: APIClient, _ body: () async throws -> Result
    ) async throws -> Result {
        let syncing = Task {
            while !Task.isCancelled {
                let manifest = state.withLock { $0.manifest }
                do {
                    try await syncer.sync(manifest, as: kind, key, through: client)
                    while !(try await isSettled(kind, key, client)) { try await Task.sleep(for: .milliseconds(100)) }
                    state.withLock { $0.syncs += 1 }
                } catch {
                    // Another client wrote or deleted the object at the same time. The next sync follows soon.
                    let isRace = "\(error)".contains("409") || (error as? APIError)?.isNotFound == true
                    if !isRace, !Task.isCancelled {
                        state.withLock { $0.failures.append("\(error)") }
                    }
                }
                do { try await Task.sleep(for: .milliseconds(100)) } catch { return }
            }
        }
        defer { syncing.cancel() }
        return try await body()
    }

    private func isSettled(_ kind: ResourceKind, _ key: ObjectKey, _ client: APIClient) async throws -> Bool {
        let object = try await client.get(kind, namespace: key.namespace, name: key.name)
        return try await syncer.health.isSettled(object)
    }

    /// Waits for at least `count` more syncs.
    func waitForSyncs(_ count: Int = 3) async throws {
        let goal = syncs + count
        try await eventually("\(count) syncs by \(syncer)") { self.syncs >= goal }
    }
}
