import Gate
import InterlockAPI
import JSON
import KubeCore

extension GrantStatus {
    package static let activeState: String = "Active"

    /// `Active`, or why it has stopped.
    package var state: String { endReason?.rawValue ?? Self.activeState }

    /// The status for programs: with what is left, and without the controller's own bookkeeping.
    package func document(at now: Timestamp) -> JSONValue {
        var document: JSONValue = json
        (document["objects"], document["rules"], document["unsettled"]) = (nil, nil, nil)
        (document["unleased"], document["countsNodes"]) = (nil, nil)
        (document["usedNodes"], document["waitedAt"]) = (nil, nil)
        document["state"] = .string(state)
        document["left"] = left(at: now)?.json
        document["summary"] = .string(summary(at: now))
        return document
    }
}
