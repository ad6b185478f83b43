import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// What to do next about one admitted change.
enum StepAction: Sendable, Hashable {
    /// The target is as planned: write it, or let the pool adopt the lease.
    case start
    /// The target was written already, perhaps before a restart.
    case written
    case wait(String)
    case done
    /// The target differs from what was planned.
    case replan(String)
    case fail(String)

    var isFailure: Bool { if case .fail = self { true } else { false } }

    /// This action, or a failure if the step takes longer than `timeout`.
    ///
    /// - Parameter ready: the target's Ready condition; nil if the target does not exist.
    func limited(
        to timeout: DurationString, of step: StepStatus, _ title: String, _ ready: Condition?, now: Timestamp
    ) -> StepAction {
        switch self {
        case .done, .fail, .replan: return self
        case .start, .written, .wait:
            guard let start = step.startedAt, start + timeout.duration <= now else { return self }
            let state = ready?.message ?? "it does not exist"
            return .fail("\(title) was not ready within \(timeout): \(state)")
        }
    }
}

/// One step of a task as a pure state machine: write the target once, then wait until it is ready.
enum StepMachine {
    static let timeout = DurationString.minutes(10)

    /// - Parameters:
    ///   - live: the target; nil if it does not exist.
    ///   - isMarked: whether the target's annotations name this plan of this task. Without them, its reconciler does
    ///     not adopt the spec.
    static func action(
        change: TaskChange, admitted: AdmittedTarget, step: StepStatus, live: GuardedSnapshot?, isMarked: Bool,
        now: Timestamp
    ) -> StepAction {
        // The change was applied, and only its drain is left. Whoever keeps the nodes has not made it fail.
        if step.phase == .waiting, live?.metadata.uid == admitted.uid,
            live?.hasOvertaken(change, since: step.startedAt) == true
        {
            return .done
        }
        let action =
            switch admitted.operation {
            case .apply: applyAction(admitted: admitted, step: step, live: live, isMarked: isMarked)
            case .delete: deleteAction(admitted: admitted, step: step, live: live)
            case .run: StepAction.fail("\(admitted.title) is no Job")
            }
        // Do not apply the timeout to a rollout, which has its own pauses and time limits.
        if live?.isRollingOut == true { return action }
        if live?.movesNodes == true, change.timeout == nil { return action }
        return action.limited(to: change.timeout ?? timeout, of: step, admitted.title, live?.ready, now: now)
    }

    private static func applyAction(
        admitted: AdmittedTarget, step: StepStatus, live: GuardedSnapshot?, isMarked: Bool
    ) -> StepAction {
        let title = admitted.title
        let isWritten = step.phase == .waiting
        guard let live else {
            if isWritten { return .fail("\(title) was deleted before it was ready") }
            return admitted.uid == nil ? .start : .replan("\(title) was deleted after the plan was made")
        }
        if let uid = admitted.uid, uid != live.metadata.uid {
            return isWritten
                ? .fail("\(title) was deleted and created again before it was ready")
                : .replan("\(title) was deleted and created again after the plan was made")
        }
        if live.digest(for: admitted) == admitted.after {
            if live.isSettled { return .done }
            if live.metadata.isBeingDeleted { return .fail("\(title) is being deleted") }
            if live.isRolledBack { return .fail("\(title): \(live.ready?.message ?? "")") }
            if isWritten { return .wait(waitMessage(title, live)) }
            // If another user wrote the same spec, the target still needs the annotations of this task.
            let isAdmitted = live.baseDigest == admitted.after && !live.isScaledDown
            return isMarked || isAdmitted ? .written : .start
        }
        if isWritten { return .fail("another write changed \(title) before it was ready") }
        if admitted.uid == nil { return .replan("another user created \(title) after the plan was made") }
        if live.admittedDigest != admitted.before { return .replan("\(title) was changed after the plan was made") }
        return .start
    }

    private static func deleteAction(admitted: AdmittedTarget, step: StepStatus, live: GuardedSnapshot?) -> StepAction {
        let title = admitted.title
        guard let live else { return .done }
        guard live.metadata.uid == admitted.uid else {
            // A StatefulSet gives the replacement the name of the deleted pod.
            if admitted.kind.rawValue == "Pod", step.phase == .waiting || live.state.owner == .statefulSet {
                return .done
            }
            return .replan("\(title) was deleted and created again after the plan was made")
        }
        if live.metadata.isBeingDeleted { return .wait("\(title) is being deleted") }
        if live.admittedDigest != admitted.before { return .replan("\(title) was changed after the plan was made") }
        return .start
    }

    private static func waitMessage(_ title: String, _ live: GuardedSnapshot) -> String {
        guard live.observedGeneration == live.metadata.generation, let ready = live.ready, !ready.message.isEmpty else {
            return "waiting for \(title) to be ready"
        }
        return "waiting for \(title): \(ready.message)"
    }

    /// The action of a step that is done or has failed, unless the end of a lease or a grant has stopped its workload.
    static func action(
        _ result: StepAction, on live: GuardedSnapshot, titled title: String, under lease: WorkloadLease?,
        since start: Timestamp, now: Timestamp
    ) -> StepAction {
        // A suspended workload counts as ready.
        guard result.isFailure || live.wasEnded(since: start) else { return result }
        if let cause = lease?.cause, lease?.stoppedAt.map({ $0 >= start.withoutFraction }) == true {
            return .fail("Interlock ended \(title) before it was ready: \(cause)")
        }
        // The ledger shows an end a moment after the workload does.
        let isDue: Bool = lease?.stoppedAt == nil && lease?.endedAt == nil && lease?.until.map { $0 <= now } == true
        let isEnding: Bool = !result.isFailure || (isDue && live.hasWriteOfInterlock(to: "replicas", since: start))
        return isEnding ? .wait("Interlock is ending \(title)") : result
    }
}

extension GuardedSnapshot {
    /// Whether the end of a lease or a grant has suspended it since that time.
    func wasEnded(since start: Timestamp) -> Bool {
        (spec["runPolicy"] ?? spec)["suspend"] == true && hasWriteOfInterlock(to: "suspend", since: start)
    }

    /// `FieldWriter` cannot tell, because it leaves out Interlock's own entries.
    ///
    /// - Parameter field: of the spec, or of its run policy.
    func hasWriteOfInterlock(to field: String, since start: Timestamp) -> Bool {
        (managedFields?.arrayValue ?? []).contains { entry in
            let fields: JSONValue? = entry[path: "fieldsV1", "f:spec"]
            let time: Timestamp? = entry["time"]?.stringValue.flatMap(Timestamp.init(parsing:))
            return entry["manager"] == .string(OwnedObjects.manager)
                && (fields?["f:runPolicy"] ?? fields)?["f:\(field)"] != nil
                && time.map { $0 >= start.withoutFraction } == true
        }
    }
}

extension AdmittedTarget {
    var title: String { "\(kind.name) \(name)" }
}

extension StepStatus {
    /// Whether something may have been written for the change.
    var hasBegun: Bool { phase != .pending || attempts > 0 }
}
