import Gate
import InterlockAPI
import KubeCore

/// The lifecycle of a write that a task's requester makes itself: Pending until the webhook allows it, then Waiting
/// until the API server has stored it. See `docs/decisions/0045`.
enum WriteMachine {
    /// How long after the admission the requester can make its writes. Their cost is reserved for that long.
    static let timeout: DurationString = .hours(1)

    /// - Parameter progress: what the target shows.
    static func next(
        _ step: StepStatus, of write: RequestedWrite, progress: ObjectWrite.Progress, admittedAt: Timestamp,
        now: Timestamp
    ) -> StepStatus {
        func ended(_ phase: StepPhase, _ message: String? = nil) -> StepStatus {
            var step = step
            (step.phase, step.message) = (phase, message)
            return step
        }
        let title = write.target.title
        if step.phase == .waiting {
            // These writes leave no trace on any object.
            let leavesNoTrace = write.verb == .connect || write.target.name.hasSuffix(ObjectWrite.generatedSuffix)
            if progress != .unchanged || leavesNoTrace { return ended(.done) }
            let isLate = step.startedAt.map { $0 + WorkloadList.writeTime <= now } ?? true
            return isLate
                ? ended(
                    .failed,
                    "Interlock allowed the write, but \(title) does not reflect it: it was not stored, or it was reverted"
                ) : step
        }
        switch progress {
        case .written: return ended(.done)
        case .changed: return ended(.skipped, "\(title) was changed in another way before the write was made")
        case .unchanged:
            let isLate = admittedAt + timeout.duration <= now
            return isLate
                ? ended(.skipped, "the requester did not write \(title) within \(timeout) of the admission") : step
        }
    }
}
