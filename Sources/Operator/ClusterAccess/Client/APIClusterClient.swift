import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers

/// The controllers' client for a real API server.
public struct APIClusterClient: ClusterClient {
    /// The field manager of statuses.
    package static let manager: String = FieldManager.controller

    private let client: APIClient
    /// Whether the writes are a user's. Unlike the controller's, they have to name their author.
    private var isOfUser = false

    public init(_ client: APIClient) {
        self.client = client
    }

    /// For the dry runs of a preview.
    package init(ofUser client: APIClient) {
        self.client = client
        isOfUser = true
    }

    public func get(_ reference: ResourceReference) async throws -> JSONValue? {
        do {
            return try await client.get(reference.kind, namespace: reference.key.namespace, name: reference.key.name)
        } catch let error where error.isAbsence(of: reference.key.name) {
            return nil
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func metadata(of kind: ResourceKind) async throws -> [JSONValue] { try await metadata(of: kind, in: "") }

    public func metadata(of kind: ResourceKind, in namespace: String) async throws -> [JSONValue] {
        do {
            // A list without a resource version is never older than the request.
            let options = ListOptions(limit: 500, content: .metadata, dropsManagedFields: true)
            return try await client.listAll(kind, namespace: namespace, options: options).objects
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func create(_ kind: ResourceKind, in namespace: String, _ object: JSONValue) async throws -> JSONValue {
        do {
            return try await client.create(kind, namespace: namespace, object: object)
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func apply(
        _ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode
    ) async throws -> JSONValue {
        do {
            return try await send(reference, manifest, as: manager, mode: mode)
        } catch let status as Status
            where status.hasCode(.forbidden) && isOfUser && reference.kind.group == InterlockGroup.name
        {
            // The cluster may add no annotations. They cannot be sent at first: only the API server knows whether a
            // manifest changes the spec, and they must not change without it.
            guard let stamped = try await stamped(manifest, for: reference) else { throw status }
            return try await send(reference, stamped, as: manager, mode: mode)
        }
    }

    public func dryRun(replacing reference: ResourceReference, with object: JSONValue) async throws -> JSONValue {
        do {
            return try await client.dryRunUpdate(
                reference.kind, namespace: reference.key.namespace, name: reference.key.name, object: object)
        } catch  where error.isConflict {
            // Callers take a conflict for a fault of the object, and this one passes.
            throw Status(
                code: 503, reason: "ServiceUnavailable",
                message: "\(reference.kind.kind) \(reference.key.name) was written during each of its dry runs")
        } catch {
            throw Self.statusOrError(error)
        }
    }

    /// The manifest with the annotations that name its author; nil if it needs none.
    private func stamped(_ manifest: JSONValue, for reference: ResourceReference) async throws -> JSONValue? {
        let stored = try await get(reference)
        let user = try await client.authenticatedUser()
        let changes = Stamps(user: user.name, groups: user.groups)
            .changes(to: (stored ?? [:]).merging(patch: manifest), replacing: stored)
        guard !changes.isEmpty else { return nil }
        // An apply cannot remove an annotation that it does not own, and an empty one means the same.
        return manifest.merging(patch: ["metadata": ["annotations": .object(changes.mapValues { $0.isNull ? "" : $0 })]]
        )
    }

    private func send(
        _ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode
    ) async throws -> JSONValue {
        do {
            return try await client.apply(
                reference.kind, namespace: reference.key.namespace, name: reference.key.name, object: manifest,
                fieldManager: manager, force: mode.isForced, dryRun: mode.isDryRun, fieldValidation: .strict)
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func merge(_ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart) async throws
        -> JSONValue
    {
        try await merge(reference, patch, into: part, answer: .whole)
    }

    public func mergeStatus(_ reference: ResourceReference, _ patch: JSONValue) async throws -> JSONValue {
        try await merge(reference, patch, into: .status, answer: .metadata)
    }

    public func patchStatus(_ reference: ResourceReference, operations: [JSONValue]) async throws -> JSONValue {
        do {
            return try await client.jsonPatchStatus(
                reference.kind, namespace: reference.key.namespace, name: reference.key.name, patch: .array(operations),
                fieldManager: Self.manager)
        } catch {
            throw Self.statusOrError(error)
        }
    }

    private func merge(
        _ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart, answer: ObjectContent
    ) async throws -> JSONValue {
        do {
            return try await client.mergePatch(
                reference.kind, namespace: reference.key.namespace, name: reference.key.name, patch: patch,
                subresource: part == .status ? "status" : nil, fieldManager: Self.manager, fieldValidation: .strict,
                answer: answer)
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func delete(_ reference: ResourceReference, uid: String, resourceVersion: String?) async throws {
        try await delete(reference, DeletePreconditions(uid: uid, resourceVersion: resourceVersion), within: nil)
    }

    public func delete(_ reference: ResourceReference, uid: String, gracePeriodSeconds: Int) async throws {
        try await delete(reference, DeletePreconditions(uid: uid, resourceVersion: nil), within: gracePeriodSeconds)
    }

    private func delete(_ reference: ResourceReference, _ preconditions: DeletePreconditions, within seconds: Int?)
        async throws
    {
        do {
            try await client.delete(
                reference.kind, namespace: reference.key.namespace, name: reference.key.name,
                preconditions: preconditions, propagationPolicy: .background, gracePeriodSeconds: seconds)
        } catch let error where error.isNotFound {
            return
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func list(_ kind: ResourceKind, in namespace: String, labelled labels: String?) async throws -> [JSONValue] {
        do {
            let options = ListOptions(labelSelector: labels, limit: 500)
            return try await client.listAll(kind, namespace: namespace, options: options).objects
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func pods(onNode node: String) async throws -> [JSONValue] {
        do {
            let options = ListOptions(fieldSelector: "spec.nodeName=\(node)", limit: 500, dropsManagedFields: true)
            return try await client.listAll(.pod, namespace: "", options: options).objects
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func resourceKind(_ kind: String, apiVersion: String) async throws -> ResourceKind? {
        let parts = apiVersion.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        guard (1...2).contains(parts.count) else { return nil }
        let document: JSONValue
        do {
            document = try await client.raw("GET", parts.count == 1 ? "/api/\(apiVersion)" : "/apis/\(apiVersion)")
        } catch let error where error.isNotFound {
            return nil
        } catch {
            throw Self.statusOrError(error)
        }
        // A subresource has the kind of its resource, or another one.
        let found = document["resources"]?.arrayValue?.first {
            $0["kind"]?.stringValue == kind && $0["name"]?.stringValue?.contains("/") == false
        }
        guard let plural = found?["name"]?.stringValue else { return nil }
        return ResourceKind(
            group: parts.count == 1 ? "" : parts[0], version: parts[parts.count - 1], kind: kind, plural: plural,
            isNamespaced: found?["namespaced"]?.boolValue ?? true)
    }

    public func events(regarding uid: String, in namespace: String) async throws -> [JSONValue] {
        do {
            let options = ListOptions(fieldSelector: "regarding.uid=\(uid)", limit: 500, dropsManagedFields: true)
            return try await client.listAll(.event, namespace: namespace, options: options).objects
        } catch {
            throw Self.statusOrError(error)
        }
    }

    public func lastLines(ofPod pod: ObjectKey, container: String) async throws -> String {
        do {
            return try await client.log(ofPod: pod, container: container, lastLines: 20)
        } catch {
            throw Self.statusOrError(error)
        }
    }

    /// Prefers the server's own status, so that callers handle one type of error.
    private static func statusOrError(_ error: APIError) -> any Error { error.status ?? error }
}
