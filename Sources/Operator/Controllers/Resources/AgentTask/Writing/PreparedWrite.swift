import Gate
import JSON
import KubeCore
import Providers

/// One request to the API server, with what the gate has to know about it.
struct PreparedWrite: Sendable {
    enum Verb: Sendable {
        case apply(JSONValue, isForced: Bool)
        case merge(JSONValue)
        case create(JSONValue)
        case delete(uid: String, resourceVersion: String?)
    }

    let verb: Verb
    let reference: ResourceReference
    let changes: [TargetChange]
    let purpose: WritePurpose
    /// Interprets the stored object, which is nil after a deletion.
    var result: @Sendable (JSONValue?) -> WriteResult = { _ in .written }
    /// Interprets an error, and throws those that may be temporary.
    var failure: @Sendable (Status) throws -> WriteResult = { status in
        if status.hasCode(.conflict) { return .outdated }
        guard status.hasCode(.badRequest, .forbidden, .notFound, .invalid) else { throw status }
        return .refused("\(status)")
    }
}
