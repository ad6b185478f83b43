import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// The result of writing a status.
enum StatusWrite: Sendable, Hashable {
    case written
    case unchanged
    /// The object was written or deleted after it was read.
    case outdated
}

extension ControllerContext {
    /// Writes only the difference, and only if the object did not change since it was read.
    func write<Resource: CustomResource>(_ status: Resource.Status, of resource: Resource) async throws -> StatusWrite {
        guard let change = JSONMergePatch.difference(from: resource.status.json, to: status.json) else {
            throw TerminalError(ControllerError.statusCannotBeWritten)
        }
        if change.objectValue?.isEmpty == true { return .unchanged }
        let patch: JSONValue = [
            "metadata": ["resourceVersion": .string(resource.metadata.resourceVersion)], "status": change,
        ]
        let reference = ResourceReference(kind: Resource.kind, key: resource.key)
        do {
            let written = try await client.mergeStatus(reference, patch)
            writes.record(written[path: "metadata", "resourceVersion"]?.stringValue, of: reference)
            return .written
        } catch let answer as Status where answer.hasCode(.conflict, .notFound) {
            return .outdated
        }
    }

    /// Whether the cache does not show this process's last status of an object yet.
    func isAhead<Resource: CustomResource>(of cached: CachedObject<Resource>?, _ key: ObjectKey) -> Bool {
        writes.isAhead(of: cached?.resourceVersion, ResourceReference(kind: Resource.kind, key: key))
    }

    /// Writes into the status of an undecodable object which field is wrong.
    func reportUndecodable(_ kind: ResourceKind, key: ObjectKey, failure: DecodingFailure) async throws {
        let address = ResourceReference(kind: kind, key: key)
        guard let json = try await client.get(address) else { return }
        let status = json["status"]
        var conditions = (try? [Condition](json: status?["conditions"] ?? [])) ?? []
        let before = conditions
        let metadata = try ObjectMeta(json: json["metadata"] ?? [:])
        ReadyState(progress: .stalled, reason: ConditionReason.invalid, message: "\(failure)")
            .set(in: &conditions, generation: metadata.generation, at: now())
        guard conditions != before else { return }
        let patch: JSONValue = [
            "metadata": ["resourceVersion": .string(metadata.resourceVersion)],
            "status": ["observedGeneration": metadata.generation.json, "conditions": conditions.json],
        ]
        _ = try await client.mergeStatus(address, patch)
        events.record(
            ObservedEvent(
                .warning, reason: ConditionReason.invalid, action: "Decode", note: "\(failure)",
                regarding: ObjectReference(kind, metadata)))
    }

    /// Records an event about an object.
    func record<Resource: CustomResource>(
        _ resource: Resource, reason: String, action: String, note: String, isWarning: Bool = false
    ) {
        events.record(
            ObservedEvent(
                isWarning ? .warning : .normal, reason: reason, action: action, note: note,
                regarding: ObjectReference(Resource.kind, resource.metadata)))
    }

    func record<Resource: CustomResource>(_ resource: Resource, _ events: [ResourceEvent]) {
        for event in events {
            record(resource, reason: event.reason, action: "Reconcile", note: event.note, isWarning: event.isWarning)
        }
    }
}
