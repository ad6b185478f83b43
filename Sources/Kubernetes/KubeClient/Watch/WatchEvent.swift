import JSON
import KubeCore

/// One event of a watch; its object is parsed when its `value` is read.
public enum WatchEvent: Sendable {
    case added(PackedJSON)
    case modified(PackedJSON)
    /// The object in its last state.
    case deleted(PackedJSON)
    /// An object with only `metadata.resourceVersion` (and annotations): all events up to that version were sent.
    case bookmark(PackedJSON)
    /// The server ended the watch; code 410 means that it no longer has the version.
    case error(Status)

    /// Where a watch resumes after this event; nil for an error.
    public var resourceVersion: String? {
        object?.string(at: "metadata", "resourceVersion")
    }

    /// The object of the event; nil for an error.
    public var object: PackedJSON? {
        switch self {
        case .added(let object), .modified(let object), .deleted(let object), .bookmark(let object): object
        case .error: nil
        }
    }

    /// Whether this is the bookmark that ends the initial events of a streaming list (KEP-3157).
    public var endsInitialEvents: Bool {
        guard case .bookmark(let object) = self else { return false }
        return object.string(at: "metadata", "annotations", "k8s.io/initial-events-end") == "true"
    }

    init(_ type: EventType, _ object: PackedJSON) throws(WatchDecodingError) {
        guard object.isObject else {
            throw WatchDecodingError(message: "an event's object must be an object, not \(object.value.typeName)")
        }
        switch type {
        case .added: self = .added(object)
        case .modified: self = .modified(object)
        case .deleted: self = .deleted(object)
        case .bookmark: self = .bookmark(object)
        case .error:
            do throws(DecodingFailure) {
                self = .error(try Status(json: object.value))
            } catch {
                throw WatchDecodingError(message: "an ERROR event must contain a Status: \(error)")
            }
        }
    }

    /// The event types of the watch protocol.
    enum EventType: String, CaseIterable, Sendable {
        case added = "ADDED"
        case modified = "MODIFIED"
        case deleted = "DELETED"
        case bookmark = "BOOKMARK"
        case error = "ERROR"
    }
}

extension WatchEvent: Equatable {
    /// Whether both events are equal. Costs a walk through both objects.
    public static func == (left: WatchEvent, right: WatchEvent) -> Bool {
        switch (left, right) {
        case (.added(let left), .added(let right)), (.modified(let left), .modified(let right)),
            (.deleted(let left), .deleted(let right)), (.bookmark(let left), .bookmark(let right)):
            left.value == right.value
        case (.error(let left), .error(let right)): left == right
        default: false
        }
    }
}

/// Bytes that cannot be parsed as events.
struct WatchDecodingError: Error, Sendable, Hashable {
    let message: String
}
