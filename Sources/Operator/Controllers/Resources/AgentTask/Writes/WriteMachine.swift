import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// The lifecycle of a write that a task's requester makes itself: Pending until the webhook allows it, then Waiting
/// until the API server has stored it, or Pending again if it has not. See `docs/contributing/decisions/0045`.
enum WriteMachine {
    /// How long after the admission the requester can make its writes. Their cost is reserved for that long.
    static let timeout: DurationString = .hours(1)

    /// The steps, where no write of a rollback is awaited any longer if the other writes are over.
    static func skippingRollback(_ steps: [StepStatus]) -> [StepStatus] {
        guard steps.contains(where: { $0.phase == .done }),
            steps.allSatisfy({
                $0.phase != .waiting && ($0.phase != .pending || $0.name.hasPrefix(HelmRollback.writePrefix))
            }
            )
        else { return steps }
        return steps.map { $0.phase == .pending ? moved($0, to: .skipped) : $0 }
    }

    /// The message of a task whose target has changed, with the one thing to do.
    static func outdated(because cause: String) -> String {
        "outdated: \(cause); if the change is still needed, request it again"
    }

    /// A step that is Pending, after its admission has ceased to cover the write.
    static func outdated(_ step: StepStatus, because cause: String) -> StepStatus { moved(step, to: .skipped, cause) }

    /// The step after the webhook has let an attempt through.
    ///
    /// - Parameter attempt: nil for a write that leaves no trace, such as `exec`. It is used up at once.
    static func attempted(_ step: StepStatus, _ attempt: WriteAttempt?, at now: Timestamp) -> StepStatus {
        var step = step
        step.phase = attempt == nil ? .done : .waiting
        step.attempt = attempt
        step.attempts += 1
        step.startedAt = now
        step.message = nil
        return step
    }

    /// A step that is Waiting, after its attempt.
    static func settled(_ step: StepStatus, of target: ChangeTarget, as outcome: AttemptOutcome) -> StepStatus {
        switch outcome {
        case .open: step
        case .stored: moved(step, to: .done)
        case .lost:
            moved(step, to: .pending, "the API server did not store the last attempt, so the approval is still valid")
        case .unknown:
            moved(
                step, to: .failed,
                "Interlock allowed the write, but \(target.title) does not show it; it may have been reverted, so the approval is used up"
            )
        }
    }

    /// The step after a reading of its target, for an attempt that no webhook is watching.
    static func next(
        _ step: StepStatus, of write: RequestedWrite, live: JSONValue?, progress: ObjectWrite.Progress,
        admittedAt: Timestamp, now: Timestamp
    ) -> StepStatus {
        let title = write.target.title
        if step.phase == .waiting {
            let isLate = step.startedAt.map { $0 + WorkloadList.writeTime <= now } ?? true
            // Earlier releases stored no attempt, and so no generated name.
            let isUntraceable = step.attempt == nil && write.target.name.hasSuffix(ObjectWrite.generatedSuffix)
            let isCreated = write.verb == .create && live != nil
            let sighting = WriteAttempt.Sighting(
                live, progress: isUntraceable || isCreated ? .written : progress, isLate: isLate)
            let outcome: AttemptOutcome = (step.attempt ?? WriteAttempt()).outcome(of: write.verb, after: sighting)
            // The webhook stores the step before it begins to watch the attempt, and may still find out more.
            return outcome == .unknown && !isLate ? step : settled(step, of: write.target, as: outcome)
        }
        switch progress {
        case .written: return moved(step, to: .done)
        case .changed: return outdated(step, because: "\(title) was changed in another way before the write was made")
        case .unchanged:
            let isLate = admittedAt + timeout.duration <= now
            return isLate
                ? moved(step, to: .skipped, "the requester did not write \(title) within \(timeout) of the admission")
                : step
        }
    }

    private static func moved(_ step: StepStatus, to phase: StepPhase, _ message: String? = nil) -> StepStatus {
        var step = step
        step.phase = phase
        step.message = message
        step.attempt = nil
        return step
    }
}
