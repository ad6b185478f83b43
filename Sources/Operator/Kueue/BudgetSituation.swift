import Gate
import InterlockAPI
import JSON
import KubeCore

/// A workload with a check that names no pool, and the task that asks to start its Job. Decides what is next.
///
/// The task has the write with which Kueue resumes the Job. Its admission reserves the Job's GPUs and cost.
struct BudgetSituation: Sendable {
    var workload: QueuedWorkload
    var check: NodeCheck
    /// Nil if none was created, or it was deleted.
    var task: AgentTask?
    /// Nil unless the workload waits for the answer and may have GPUs.
    var start: JobStart?
    var now: Timestamp

    /// The gate reserves the cost of a write for an hour. The rest is left for Kueue to start the Job.
    static let longestAdmission: Duration = .seconds(3_000)
    /// How long a Job that does not fit keeps its quota. The pods that it has preempted count until they have stopped.
    static let patience: Duration = .seconds(60)

    var action: WorkloadAction {
        guard !workload.isDone(with: check) else { return task == nil ? .rest(nil) : .release }
        // The status is still about the previous attempt.
        if task?.isEdited == true { return .rest(.seconds(10)) }
        guard workload.isActive else { return stopped }
        if workload.waitsFor != nil, task?.status.phase == .denied { return .restart }
        guard workload.keepsQuota, let state = workload.checks[check.name]?.state else { return withoutQuota }
        switch state {
        case .pending: return pending
        case .ready:
            // Another check can delay the start until the admission no longer counts.
            guard !workload.isAdmitted, let task else { return .rest(nil) }
            return isUsable(task) ? .rest(.seconds(60)) : .answer(.pending, "Interlock is evaluating the Job again")
        case .retry, .rejected: return .rest(nil)
        }
    }

    /// Asks again without quota, and activates the workload only when its cost is reserved. Otherwise each attempt
    /// could preempt other workloads.
    private var stopped: WorkloadAction {
        guard workload.waitsFor != nil else { return task == nil ? .rest(nil) : .release }
        // Without its task, the workload would wait for ever.
        guard let task else { return .activate }
        if isSpent(task) { return .restart }
        if isUsable(task) { return .activate }
        guard let phase = task.status.phase, phase != .planning || task.status.held == true else { return .rest(nil) }
        guard workload.waitsFor == reason(task).shortened else { return .deactivate(reason(task)) }
        return mayFitLater(task) ? nextAttempt(of: task) : .rest(phase == .applying ? .seconds(60) : nil)
    }

    /// An admission is kept only for a workload that was activated for it. Any other would reserve money that the
    /// workload with the quota needs.
    private var withoutQuota: WorkloadAction {
        guard let task else { return .rest(nil) }
        let wasDisplaced = workload.isEvicted && !workload.wasDeactivated
        return wasDisplaced || isSpent(task) ? .release : .rest(.seconds(60))
    }

    private var pending: WorkloadAction {
        // Kueue also adds a new check to the workloads that are running.
        if workload.isAdmitted { return .answer(.ready, "the workload was already running") }
        switch start {
        case nil: return .answer(.ready, "the workload requests no GPUs")
        case .unsupported(let reason): return .answer(.rejected, reason)
        case .unknown(let reason): return .answer(.retry, reason, requeueAfter: WorkloadSituation.retry)
        case .write(let write):
            guard let task else { return .askToStart(write) }
            // An admission covers one start of this Job, with this size and these flavors.
            guard task.spec.writes == [write], task.spec.agent == check.agent, !isSpent(task) else { return .release }
            return isUsable(task) ? .answer(.ready, "AgentTask \(task.key) is admitted") : waiting(for: task)
        }
    }

    private func waiting(for task: AgentTask) -> WorkloadAction {
        let isFinal = task.status.phase == .denied && !mayFitLater(task)
        let isLate = (workload.quotaChangedAt ?? now) + Self.patience <= now
        if isFinal || isLate || task.status.phase == .awaitingApproval { return .deactivate(reason(task)) }
        if mayFitLater(task), nextAttempt(of: task) == .askAgain { return .askAgain }
        let message = task.status.message == nil ? "Interlock is evaluating the Job" : reason(task).shortened
        return workload.checks[check.name]?.message == message ? .rest(.seconds(5)) : .answer(.pending, message)
    }

    /// After 15 seconds, then twice as long each time, and at least every five minutes.
    private func nextAttempt(of task: AgentTask) -> WorkloadAction {
        let doublings = min(max(task.metadata.generation, 1) - 1, 5)
        let due = (task.status.session?.lastProgressAt ?? now) + .seconds(min(15 << doublings, 300))
        return due <= now ? .askAgain : .rest(due - now)
    }

    private func reason(_ task: AgentTask) -> String {
        guard task.status.phase == .denied else { return task.waitingReason }
        guard mayFitLater(task) else { return task.denialReason }
        return "AgentTask \(task.key): the Job starts when it fits: \(task.status.message ?? "")"
    }

    /// Whether the task is admitted, and nothing has held it since.
    private func isUsable(_ task: AgentTask) -> Bool {
        task.status.phase == .applying && task.status.held != true && task.status.admission != nil && !isSpent(task)
    }

    /// Whether its admission was used, has expired, or was for a Job that has changed.
    private func isSpent(_ task: AgentTask) -> Bool {
        if task.status.phase == .succeeded || task.status.phase == .failed { return true }
        return task.status.admission?.at.map { $0 + Self.longestAdmission <= now } ?? false
    }

    /// Whether the task is denied only because of what others use, or of what was spent in this period.
    private func mayFitLater(_ task: AgentTask) -> Bool {
        guard task.status.phase == .denied else { return false }
        let denials = task.status.verdict?.rules.filter { $0.decision == .deny } ?? []
        return task.isRefused || (!denials.isEmpty && denials.allSatisfy(\.passesWithTime))
    }
}

extension RuleVerdict {
    /// False if the change alone exceeds the limit.
    fileprivate var passesWithTime: Bool {
        switch code {
        case "BudgetExhausted", "RestOfPeriodOverBudget", "TooManyWorkloads": return true
        case "TooManyGPUs", "RateOverBudget", "WholePeriodOverBudget":
            do throws(DecodingFailure) {
                let before = try FixedDecimal(json: values["before"] ?? .null)
                let limit = try FixedDecimal(json: values["limit"] ?? .null)
                return try FixedDecimal(json: values["found"] ?? .null) - before <= limit
            } catch {
                return false
            }
        default: return false
        }
    }
}
