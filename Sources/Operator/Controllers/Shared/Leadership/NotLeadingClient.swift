import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Providers

/// The client of a controller that is not a leader: every call fails.
struct NotLeadingClient: ClusterClient {
    let lease: ObjectKey

    private var notLeading: LeadershipError { .notLeading(lease) }

    func get(_ reference: ResourceReference) async throws -> JSONValue? { throw notLeading }

    func metadata(of kind: ResourceKind) async throws -> [JSONValue] { throw notLeading }

    func resourceKind(_ kind: String, apiVersion: String) async throws -> ResourceKind? { throw notLeading }

    func create(_ kind: ResourceKind, in namespace: String, _ object: JSONValue) async throws -> JSONValue {
        throw notLeading
    }

    func apply(
        _ reference: ResourceReference, _ manifest: JSONValue, as manager: String, mode: ApplyMode
    ) async throws -> JSONValue { throw notLeading }

    func merge(_ reference: ResourceReference, _ patch: JSONValue, into part: PatchedPart) async throws -> JSONValue {
        throw notLeading
    }

    func delete(_ reference: ResourceReference, uid: String, resourceVersion: String?) async throws { throw notLeading }
}
