import JSON
import KubeCore
import Providers

/// The part of `ClusterClient` that changes no object: reads, dry runs, access reviews, and statuses.
struct ReadingClient: Sendable {
    private let client: any ClusterClient

    init(_ client: any ClusterClient) { self.client = client }

    func get(_ reference: ResourceReference) async throws -> JSONValue? { try await client.get(reference) }
    func find(_ reference: ResourceReference) async throws -> JSONValue? { try await client.find(reference) }
    func metadata(of kind: ResourceKind) async throws -> [JSONValue] { try await client.metadata(of: kind) }

    func metadata(of kind: ResourceKind, in namespace: String) async throws -> [JSONValue] {
        try await client.metadata(of: kind, in: namespace)
    }

    func list(_ kind: ResourceKind, in namespace: String, labelled labels: String?) async throws -> [JSONValue] {
        try await client.list(kind, in: namespace, labelled: labels)
    }

    func pods(onNode node: String) async throws -> [JSONValue] { try await client.pods(onNode: node) }
    func servers(in namespace: String) async -> [JSONValue]? { await client.servers(in: namespace) }

    func resourceKind(_ kind: String, apiVersion: String) async throws -> ResourceKind? {
        try await client.resourceKind(kind, apiVersion: apiVersion)
    }

    func events(regarding uid: String, in namespace: String) async throws -> [JSONValue] {
        try await client.events(regarding: uid, in: namespace)
    }

    func lastLines(ofPod pod: ObjectKey, container: String) async throws -> String {
        try await client.lastLines(ofPod: pod, container: container)
    }

    /// What a server-side apply would store.
    func dryRun(_ reference: ResourceReference, _ manifest: JSONValue, as manager: String, isForced: Bool) async throws
        -> JSONValue
    {
        try await client.apply(reference, manifest, as: manager, mode: ApplyMode(isForced: isForced, isDryRun: true))
    }

    func dryRun(replacing reference: ResourceReference, with object: JSONValue) async throws -> JSONValue {
        try await client.dryRun(replacing: reference, with: object)
    }

    /// Asks a SubjectAccessReview.
    func review(_ question: JSONValue) async throws -> JSONValue {
        try await client.create(.subjectAccessReview, in: "", question)
    }

    /// Whether this client itself has a permission.
    func may(_ verb: String, _ kind: ResourceKind, in namespace: String) async throws -> Bool {
        let reviews = ResourceKind(
            group: "authorization.k8s.io", version: "v1", kind: "SelfSubjectAccessReview",
            plural: "selfsubjectaccessreviews",
            isNamespaced: false)
        let attributes: JSONValue = [
            "verb": .string(verb), "group": .string(kind.group), "resource": .string(kind.plural),
            "namespace": .string(namespace),
        ]
        let question: JSONValue = [
            "apiVersion": .string(reviews.apiVersion), "kind": .string(reviews.kind),
            "spec": ["resourceAttributes": attributes],
        ]
        return try await client.create(reviews, in: "", question)[path: "status", "allowed"] == true
    }

    func mergeStatus(_ reference: ResourceReference, _ patch: JSONValue) async throws -> JSONValue {
        try await client.mergeStatus(reference, patch)
    }
}
