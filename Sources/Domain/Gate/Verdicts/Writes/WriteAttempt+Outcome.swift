import InterlockAPI
import JSON

/// What became of a write after the webhook let it through. A quota, another webhook or a conflict can still reject it.
package enum AttemptOutcome: Sendable, Hashable {
    /// The API server may still store it.
    case open
    case stored
    /// It was not stored, and never will be. It uses up nothing.
    case lost
    /// It may have been stored and undone since. It uses up what a stored write does.
    case unknown
}

extension WriteAttempt {
    /// What a reader of the target has found.
    package struct Sighting: Sendable {
        /// Nil if the target does not exist.
        package var object: JSONValue?
        package var progress: ObjectWrite.Progress
        /// Whether the API server has given up on the attempt by now.
        package var isLate: Bool
        /// Whether the target was read every few seconds since the attempt, so that a write would have been seen.
        package var isWatched: Bool = false
        /// Whether fields differ that the write does not set, which accounts for a new version.
        package var hasOtherChanges: Bool = false

        package init(_ object: JSONValue?, progress: ObjectWrite.Progress, isLate: Bool) {
            self.object = object
            self.progress = progress
            self.isLate = isLate
        }
    }

    /// The API server stores an update only on the version that it showed to the webhook, and otherwise asks the webhook
    /// again. So its retry needs no recognizing: the earlier attempt is lost, and the retry is a new one.
    package func outcome(of verb: WriteVerb, after sighting: Sighting) -> AttemptOutcome {
        if verb == .connect || sighting.progress == .written { return .stored }
        switch verb {
        case .connect, .delete: return sighting.isLate ? .lost : .open
        case .create:
            // Without an object, nothing shows that it was not created and deleted again.
            guard sighting.object != nil || sighting.isLate else { return .open }
            return sighting.isWatched ? .lost : .unknown
        case .update:
            guard let metadata = sighting.object?["metadata"] else { return .unknown }
            if metadata["resourceVersion"]?.stringValue == resourceVersion { return sighting.isLate ? .lost : .open }
            guard let generation, let now = metadata["generation"]?.integerValue else {
                let isOvertaken = sighting.isWatched && sighting.hasOtherChanges && sighting.progress == .unchanged
                return isOvertaken ? .lost : .unknown
            }
            // Storing a write and undoing it takes two generations.
            let others: Int = sighting.isWatched ? 1 : 0
            return (generation...generation + others).contains(Int(clamping: now)) ? .lost : .unknown
        }
    }
}
