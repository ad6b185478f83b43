import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

/// One admitted change of a task while it is applied.
struct TaskStep: Sendable {
    let task: AgentTask
    /// With the timeout that the policies allow.
    let change: TaskChange
    let admitted: AdmittedTarget
    let admission: TaskAdmission
    let now: Timestamp
    private(set) var status: StepStatus
    /// The new status of the task.
    private(set) var update: TaskReconciler.Update

    /// Nil if the admitted change is missing from the task's spec.
    init?(
        _ admitted: AdmittedTarget, of task: AgentTask, admission: TaskAdmission, update: TaskReconciler.Update,
        now: Timestamp
    ) {
        guard var change = task.spec.allChanges.first(where: { $0.name == admitted.change }) else { return nil }
        let timeout = change.timeout ?? StepMachine.timeout
        // A Job has a limit of its own.
        if change.operation != .run, let most = admission.stuckAfter, most.duration < timeout.duration {
            change.timeout = most
        }
        self.task = task
        self.change = change
        self.admitted = admitted
        self.admission = admission
        self.now = now
        self.update = update
        status = update.status.steps.first { $0.name == admitted.change } ?? StepStatus(name: admitted.change)
        if status.phase != .done, status.startedAt == nil { status.startedAt = now }
    }

    var isDone: Bool { status.phase == .done }

    /// The new status of the task, with this step.
    var updateWithStep: TaskReconciler.Update {
        var next = update
        guard let index = next.status.steps.firstIndex(where: { $0.name == status.name }) else { return next }
        if next.status.steps[index].phase != status.phase { next.status.session?.lastProgressAt = now }
        next.status.steps[index] = status
        return next
    }

    /// Records an action. Returns whether the reconciler has to start the change now.
    mutating func record(_ action: StepAction) -> Bool {
        switch action {
        case .start: return true
        case .written: wait("written; waiting for \(admitted.title)")
        case .wait(let message): wait(message)
        case .done:
            status.phase = .done
            status.message = nil
        case .replan(let message): replan(message)
        case .fail(let message): fail(message)
        }
        return false
    }

    /// Records the state of the checks that follow this change.
    mutating func record(_ state: ChecksState, _ next: AgentTaskStatus) {
        update.status = next
        switch state {
        case .passed: break
        case .failed(let reason): fail(reason)
        case .waiting(let message, let since, let next):
            if update.status.rollBackWithoutData(since: since, of: task, at: now) {
                // Later changes do not begin.
                status.phase = .waiting
                return
            }
            wait(message)
            update.outcome = .after(max(next - now, .seconds(1)))
        }
    }

    /// Records what became of this step's write.
    mutating func record(_ result: WriteResult, written message: String) throws {
        switch result {
        case .written:
            countAttempt()
            wait(message)
        case .refused(let reason):
            countAttempt()
            fail(reason)
        case .held(let reason): hold(reason)
        case .differs(let reason): replan(reason, suffix: "; the task is planned again")
        // Retry instead of replanning, which would discard the approvals.
        case .outdated: throw ControllerError.outdatedRead(admitted.title)
        }
    }

    /// Writes the status and continues the step immediately.
    mutating func continueSoon() { update.outcome = .requeue }

    /// Defers the status write until the pool or agent that was just written has responded.
    mutating func awaitAnswer() { update.writtenTarget = admitted }

    /// Stores the encrypted previous values in the status, and continues the step afterward.
    mutating func record(sealed data: String) {
        guard let index = admission.targets.firstIndex(where: { $0.change == admitted.change }) else { return }
        update.status.admission?.targets[index].sealed?.data = data
        continueSoon()
    }

    mutating func record(_ job: JobResult) { status.job = job }

    mutating func countAttempt() { status.attempts += 1 }

    mutating func wait(_ message: String) {
        status.phase = .waiting
        status.message = message
        enter(.applying, message)
        let end = (status.startedAt ?? now) + (change.timeout ?? StepMachine.timeout).duration
        // Other kinds are not watched, so they must be polled.
        let isWatched = change.target.kind.isOwn
        update.outcome = .after(!isWatched ? .seconds(5) : end > now ? end - now : .seconds(60))
    }

    /// Writes nothing while the policies would deny the change. The step's timeout continues.
    mutating func hold(_ message: String) {
        status.phase = .pending
        status.message = message
        update.status.hold(in: .applying, because: message, generation: task.metadata.generation, at: now)
        update.outcome = .after(.seconds(15))
    }

    /// Withdraws the admission and plans the task again.
    mutating func replan(_ message: String, suffix: String = "") {
        // A replanned task may have to wait, and its agent could delete it in the meantime. Changes already made would
        // then never be checked or rolled back, so such a task fails instead.
        let isWatched = task.spec.onFailure == .rollback || admission.checks.contains(where: \.isOfPolicy)
        if isWatched, update.status.steps.contains(where: { $0.phase == .done }) {
            fail(message)
            return
        }
        // A new plan would miss the deleted object, or delete its successor.
        let deletions: [String] = admission.targets.filter { $0.operation == .delete }.map(\.change)
        if update.status.steps.contains(where: { $0.phase == .done && deletions.contains($0.name) }) {
            fail("\(message); the task has already deleted an object, so request its remaining changes in a new task")
            return
        }
        update.status.withdrawAdmission()
        enter(.planning, message + suffix)
        update.outcome = .after(.seconds(1))
        status = StepStatus(name: status.name)
    }

    mutating func fail(_ message: String) {
        status.phase = .failed
        status.message = message
        enter(.failed, message)
    }

    private mutating func enter(_ phase: TaskPhase, _ message: String) {
        update.status.enter(phase, message: message, generation: task.metadata.generation, at: now)
    }
}
