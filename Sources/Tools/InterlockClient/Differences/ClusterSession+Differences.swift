import Differences
import InterlockAPI

extension ClusterSession {
    /// The differences of the object's plan, in the order of its changes. What cannot be read is a `gap`, not an error.
    package func differences(of object: GuardedObject) async -> [ChangeDifference] {
        (object.plan?.changes ?? []).map { ChangeDifference(change: $0.name, lines: [], gap: "it was not read") }
    }
}
