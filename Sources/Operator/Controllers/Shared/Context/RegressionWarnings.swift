import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Synchronization

/// Tells an agent of each regression once, with its next write. A new leader repeats those of the last hour.
final class RegressionWarnings: Sendable {
    private static let time: Duration = .seconds(3_600)
    /// More would bury the answer to the write itself.
    private static let mostAtOnce: Int = 5

    // A mutex: reviews are answered at the same time.
    private let told: Mutex<[[String]: Timestamp]> = Mutex([:])

    /// - Parameter isDryRun: the output of a dry run is often discarded, so the next write gets the warning again.
    func take(from regressions: [Regression], isDryRun: Bool, at now: Timestamp) -> [String] {
        let recent: [Regression] = regressions.filter { now - $0.at < Self.time }
        guard !recent.isEmpty else { return [] }
        return told.withLock { told in
            told = told.filter { now - $0.value < Self.time }
            let new: [Regression] = recent.filter { told[$0.writes] == nil }
            for regression in new where !isDryRun { told[regression.writes] = regression.at }
            return new.prefix(Self.mostAtOnce).map {
                "Interlock: regression in namespace \($0.namespace) at \($0.at): \($0.message). If it persists, revert that change or tell a human."
            }
        }
    }
}

extension Regression {
    /// Without a UID, which is a part of the keys for the workload's hidden values.
    var workload: ObjectReference {
        ObjectReference(apiVersion: "\(kind.group)/v1", kind: kind.name, namespace: namespace, name: name)
    }
}
