import InterlockAPI

/// What a rollback does with one change. It reverts only what the task changed and no one else has changed since. See
/// `docs/contributing/decisions/0005`.
public enum TargetRollback: Sendable, Hashable {
    /// The target needs its earlier values.
    case restore(EarlierValues)
    /// The target has its earlier values.
    case restored
    /// The change created the target, so the rollback deletes it.
    case delete
    case deleting
    /// Nothing is left of the change.
    case done
    /// The change cannot be rolled back. The value is the reason, as a phrase that follows the target's name.
    case keep(String)

    /// The target as it is now.
    public struct Live: Sendable, Hashable {
        public var uid: String
        public var specDigest: String
        public var isBeingDeleted: Bool
        /// Whether a person has set the annotation `interlock.dev/keep`.
        package var isKept: Bool

        public init(uid: String, specDigest: String, isBeingDeleted: Bool, isKept: Bool = false) {
            (self.uid, self.specDigest, self.isBeingDeleted, self.isKept) = (uid, specDigest, isBeingDeleted, isKept)
        }
    }

    /// - Parameter live: nil if the target does not exist.
    public init(of admitted: AdmittedTarget, live: Live?) {
        let isCreated = admitted.uid == nil || admitted.wasCreated == true
        if admitted.operation == .run {
            self = .done
        } else if admitted.operation == .delete {
            let isUntouched = live.map { $0.uid == admitted.uid && !$0.isBeingDeleted } ?? false
            self = isUntouched ? .done : .keep("was deleted, which cannot be rolled back; recreate it")
        } else if let live {
            if let uid = admitted.uid, live.uid != uid {
                self = .keep("was deleted and recreated")
            } else if live.isBeingDeleted {
                self = isCreated ? .deleting : .keep("is being deleted")
            } else if isCreated, live.isKept {
                self = .keep("has the annotation \(InterlockKey.keep)")
            } else if isCreated {
                self = live.specDigest == admitted.after ? .delete : .keep("has since been changed")
            } else if live.specDigest == admitted.earlierDigest {
                self = .restored
            } else if admitted.earlierDigest != nil, live.specDigest != admitted.after {
                self = .keep("has since been changed")
            } else if let earlier = admitted.earlier {
                self = .restore(earlier)
            } else if admitted.sealed != nil {
                self = .keep("has lost the annotation \(RollbackKey.annotation); restore its previous values manually")
            } else {
                self = .keep("has previous values that were too large to store; restore them manually")
            }
        } else {
            self = isCreated ? .done : .keep("has since been deleted")
        }
    }
}
