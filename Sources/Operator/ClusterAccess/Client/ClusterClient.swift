import JSON
import KubeCore
import Providers

/// The controllers' access to the API server, except for watches.
///
/// Tests implement it to count calls, make them fail, or stop the controller after one. Errors that the server returns
/// are thrown as `Status`. Calls with any other error can be repeated.
public protocol ClusterClient: Sendable {
    /// Reads the object from the API server, and not from a cache. Returns nil only if this object does not exist. If
    /// the server does not serve the kind, this throws a `Status` with code 404.
    func get(_ reference: ResourceReference) async throws -> JSONValue?

    /// Reads the metadata of all objects of a cluster-scoped kind from the API server, and not from a cache. Each
    /// result is an object with nothing but its metadata.
    func metadata(of kind: ResourceKind) async throws -> [JSONValue]

    /// Reads the objects of one namespace, of which only the metadata is needed.
    func metadata(of kind: ResourceKind, in namespace: String) async throws -> [JSONValue]

    /// Creates an object, such as a review. Returns the server's version of it.
    func create(_ kind: ResourceKind, in namespace: String, _ object: JSONValue) async throws -> JSONValue

    /// Applies a manifest on the server. Returns the resulting object, also for a dry run.
    func apply(_ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode) async throws
        -> JSONValue

    /// What the API server would store if the object were replaced, with its defaults. Nothing is written.
    func dryRun(replacing reference: ResourceReference, with object: JSONValue) async throws -> JSONValue

    /// Patches the object or its status. Returns the resulting object.
    func merge(_ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart) async throws -> JSONValue

    /// Patches the status of an object. Returns the object, or only its metadata, which is enough for most callers.
    func mergeStatus(_ reference: ResourceReference, _ patch: JSONValue) async throws -> JSONValue

    /// The same with the operations of a JSON patch (RFC 6902).
    func patchStatus(_ reference: ResourceReference, operations: [JSONValue]) async throws -> JSONValue

    /// Deletes the object with this UID; if `resourceVersion` is given, only if the object has not changed since.
    /// Succeeds if the object does not exist.
    func delete(_ reference: ResourceReference, uid: String, resourceVersion: String?) async throws

    /// The same with a shorter grace period than the object has.
    func delete(_ reference: ResourceReference, uid: String, gracePeriodSeconds: Int) async throws

    /// Reads the objects of a kind in a namespace from the API server, and not from a cache.
    ///
    /// - Parameter labels: a label selector; nil for all objects.
    func list(_ kind: ResourceKind, in namespace: String, labelled labels: String?) async throws -> [JSONValue]

    /// Reads the pods of a node, in all namespaces.
    func pods(onNode node: String) async throws -> [JSONValue]

    /// The kind with this name in an API version; nil if the server does not serve it.
    func resourceKind(_ kind: String, apiVersion: String) async throws -> ResourceKind?

    /// The events of `events.k8s.io` that regard the object with this UID.
    func events(regarding uid: String, in namespace: String) async throws -> [JSONValue]

    /// The last lines that a container has printed.
    func lastLines(ofPod pod: ObjectKey, container: String) async throws -> String
}

extension ClusterClient {
    /// For clients that do not read lists: nothing that needs one is possible.
    public func list(_ kind: ResourceKind, in namespace: String, labelled labels: String?) async throws -> [JSONValue] {
        throw Status(
            code: 405, reason: "MethodNotAllowed", message: "this client does not read lists of \(kind.plural)")
    }

    public func metadata(of kind: ResourceKind, in namespace: String) async throws -> [JSONValue] {
        try await list(kind, in: namespace, labelled: nil)
    }

    /// For clients that send no options: the object keeps its own grace period.
    public func delete(_ reference: ResourceReference, uid: String, gracePeriodSeconds: Int) async throws {
        try await delete(reference, uid: uid, resourceVersion: nil)
    }

    /// For clients that replace nothing: no default is known.
    public func dryRun(replacing reference: ResourceReference, with object: JSONValue) async throws -> JSONValue {
        object
    }

    public func pods(onNode node: String) async throws -> [JSONValue] {
        try await list(.pod, in: "", labelled: nil).filter { $0[path: "spec", "nodeName"]?.stringValue == node }
    }

    public func mergeStatus(_ reference: ResourceReference, _ patch: JSONValue) async throws -> JSONValue {
        try await merge(reference, patch, into: .status)
    }

    /// For clients that have only merge patches: the controller then sends one of those.
    public func patchStatus(_ reference: ResourceReference, operations: [JSONValue]) async throws -> JSONValue {
        throw Status(code: 415, reason: "UnsupportedMediaType", message: "this client does not send JSON patches")
    }

    /// For clients that know no kinds but their own: checks of other objects have no result.
    public func resourceKind(_ kind: String, apiVersion: String) async throws -> ResourceKind? { nil }

    /// For clients that read no events: no cause is known.
    public func events(regarding uid: String, in namespace: String) async throws -> [JSONValue] { [] }

    /// For clients that read no logs: no output is known.
    public func lastLines(ofPod pod: ObjectKey, container: String) async throws -> String { "" }

    /// Reads the object. Returns nil also if the server does not serve its kind.
    public func find(_ reference: ResourceReference) async throws -> JSONValue? {
        do {
            return try await get(reference)
        } catch let answer as Status where answer.hasCode(.notFound) {
            return nil
        }
    }
}

/// Options of a server-side apply.
public struct ApplyMode: Sendable, Hashable {
    /// Takes over fields that other managers own.
    public var isForced: Bool
    /// Computes the result and writes nothing.
    public var isDryRun: Bool

    public init(isForced: Bool = false, isDryRun: Bool = false) {
        self.isForced = isForced
        self.isDryRun = isDryRun
    }
}

/// The part of an object that a merge patch changes.
public enum PatchedPart: Sendable, Hashable {
    case object
    case status
}
