import Gate
import InterlockAPI
import JSON
import KubeCore

extension GrantStatus {
    /// The status for programs: with what is left, and without the controller's own bookkeeping.
    package func document(at now: Timestamp) -> JSONValue {
        var document: JSONValue = json
        (document["objects"], document["rules"], document["unsettled"]) = (nil, nil, nil)
        (document["unleased"], document["countsNodes"]) = (nil, nil)
        document["left"] = left(at: now)?.json
        document["summary"] = .string(summary(at: now))
        return document
    }
}
