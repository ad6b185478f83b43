import Gate
import InterlockAPI
import KubeCore
import Planning

/// What to do next to roll one change back.
enum RollbackAction: Sendable, Hashable {
    /// Write the earlier values.
    case restore
    /// Delete the object that the change created.
    case delete
    case wait(String)
    case done
    /// The change stays, with the reason.
    case keep(String)
}

/// Finds the next action in the rollback of one change. `TargetRollback` says what to write; this adds the wait until
/// the target is ready, and its timeout.
enum RollbackMachine {
    /// - Parameters:
    ///   - step: the rollback of this change.
    ///   - live: the target; nil if it does not exist.
    ///   - isMarked: whether the target's annotations name this rollback.
    static func action(
        _ admitted: AdmittedTarget, step: StepStatus, timeout: DurationString, live: GuardedSnapshot?, isMarked: Bool,
        now: Timestamp
    ) -> RollbackAction {
        let action = action(admitted, live: live, isMarked: isMarked)
        guard case .wait(let message) = action, let start = step.startedAt, start + timeout.duration <= now else {
            return action
        }
        return .keep(
            "\(admitted.title) was restored to its previous values, but was not ready within \(timeout): \(message)")
    }

    private static func action(_ admitted: AdmittedTarget, live: GuardedSnapshot?, isMarked: Bool) -> RollbackAction {
        switch TargetRollback(of: admitted, live: live.map { TargetRollback.Live($0, of: admitted) }) {
        case .restore: .restore
        case .restored:
            if live?.isSettled == true {
                .done
            } else if isMarked || live?.baseDigest == admitted.earlierDigest {
                .wait(live?.ready?.message ?? "it is not ready")
            } else {
                .restore
            }
        case .delete: .delete
        case .deleting: .wait("it is being deleted")
        case .done: .done
        case .keep(let reason): .keep("\(admitted.title) \(reason)")
        }
    }
}

extension TargetRollback.Live {
    fileprivate init(_ live: GuardedSnapshot, of admitted: AdmittedTarget) {
        self.init(
            uid: live.metadata.uid, specDigest: live.digest(for: admitted),
            isBeingDeleted: live.metadata.isBeingDeleted,
            isKept: live.metadata.annotations[InterlockKey.keep] != nil)
    }
}
