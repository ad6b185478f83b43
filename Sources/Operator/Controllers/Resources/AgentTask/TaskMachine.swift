import InterlockAPI
import KubeCore

/// What to do next with a task.
enum TaskAction: Sendable, Hashable {
    /// Start a new session, because the spec is new or edited.
    case begin
    /// Wait for a change or for the end of the task's lease.
    case rest
    case suspend
    /// Plan the changes and ask the gate.
    case plan
    /// Continue with the admitted changes.
    case apply
    /// Check the result of the applied changes.
    case verify
    case rollBack
    case fail(String)

    /// The role of the process that does this.
    var duty: ReconcileRole {
        switch self {
        case .plan: .admitting
        case .begin, .rest, .suspend, .apply, .verify, .rollBack, .fail: .carryingOut
        }
    }
}

/// The task lifecycle as a pure state machine: Planning, then Denied, AwaitingApproval or Applying, then Verifying if
/// there are checks, then Succeeded or Failed. A failure can lead to RollingBack and RolledBack.
enum TaskMachine {
    static func action(spec: AgentTaskSpec, status: AgentTaskStatus, generation: Int, now: Timestamp) -> TaskAction {
        guard let phase = status.phase, status.session != nil else { return .begin }
        // A rollback is finished before an edit, a deadline or a suspension takes effect.
        if phase == .rollingBack, status.rollback != nil, status.admission != nil { return .rollBack }
        guard status.observedGeneration == generation else { return .begin }
        if phase.isEnd || status.restoredAt != nil { return .rest }
        if spec.suspend { return phase == .suspended ? .rest : .suspend }
        // Policy checks continue after the task itself has failed, even past its deadline.
        if status.failure != nil, status.admission != nil { return .verify }
        if let end = deadline(spec: spec, status: status), end <= now {
            let length = spec.deadline?.description ?? ""
            return .fail("the task did not finish within its deadline of \(length); edit its spec to start it again")
        }
        if status.isStuck {
            guard let end = status.problem?.until, end <= now else { return .rest }
            return .fail("stuck: \(status.problem?.message ?? "")")
        }
        guard status.admission != nil else { return .plan }
        return switch phase {
        case .applying: .apply
        case .verifying, .stalled: .verify
        default: .plan
        }
    }

    /// When the task fails if it has not ended. It counts from the start of the session, so an edited task has the full
    /// time again.
    static func deadline(spec: AgentTaskSpec, status: AgentTaskStatus) -> Timestamp? {
        guard status.failure == nil, status.restoredAt == nil, status.admittedGrant == nil, let length = spec.deadline,
            let start = status.session?.startedAt
        else {
            return nil
        }
        return start + length.duration
    }

    /// The first status of a new session. It keeps:
    /// - approvals, so that an edit neither extends them nor lets them count twice
    /// - the plan, to explain later why it changed
    /// - break-glass records, which still need a review
    /// - the last problem, to find out whether it comes again
    /// - the sandbox
    /// - the lease or the grant, which lasts until its end or until a new admission
    /// - the reported calls, which were paid for
    /// - for whom the task counts, so that it keeps its place among the open tasks
    /// - of a run that had not ended, the values from before it; and its Jobs, unless `changes` is another digest
    static func beginning(
        after earlier: AgentTaskStatus, uid: String, generation: Int, changes: String? = nil, now: Timestamp
    ) -> AgentTaskStatus {
        var status = earlier
        var next = AgentTaskStatus()
        if status.phase?.isEnd == false {
            status.withdrawAdmission()
            next.interrupted = status.interrupted
            if status.session?.changes == changes {
                next.steps = status.steps
                next.checks = status.checks
            } else {
                status.abandonJobs()
                next.checks = status.checks.filter { check in earlier.policyChecks.contains { $0.name == check.name } }
            }
        }
        next.endingJobs = status.endingJobs
        next.calls = status.calls
        next.counted = status.counted
        next.observedGeneration = generation
        next.phase = .planning
        next.plan = status.plan
        next.verdict = status.verdict
        next.approvals = status.approvals
        next.breakGlass = status.breakGlass
        next.problem = status.problem
        next.sandbox = status.sandbox?.endedAt == nil ? status.sandbox : nil
        next.lease = status.lease
        next.grant = status.grant
        next.conditions = status.conditions
        next.conditions.remove(ConditionType.reverted)
        var session = Session()
        session.id = "\(uid.prefix(8))-\(generation)"
        session.changes = changes
        session.startedAt = now
        session.lastProgressAt = now
        next.session = session
        return next
    }
}
