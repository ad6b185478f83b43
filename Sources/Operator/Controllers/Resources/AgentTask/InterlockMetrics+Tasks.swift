import InterlockAPI
import KubeCore
import Metrics

extension InterlockMetrics {
    static let taskHelp = [
        // counter: phase
        "interlock_tasks_total": "AgentTasks that entered a phase.",
        // counter: limit
        refused: "AgentTasks that a request limit denied without a plan.",
        // counter: phase
        deleted: "Finished AgentTasks that Interlock deleted under a policy's retention setting.",
        // histogram
        approvalWait: "Time from a plan that needs approval until its admission.",
        // histogram
        recovery: "Time from the start of a rollback until it completed.",
    ]

    /// From a minute to a week, to cover the time that approvers take.
    public static let buckets = Dictionary(
        uniqueKeysWithValues: [approvalWait, recovery].map { name in
            (name, [60, 300, 900, 1_800, 3_600, 7_200, 14_400, 28_800, 86_400, 259_200, 604_800] as [Double])
        })

    private static let refused: String = "interlock_tasks_refused_total"
    private static let deleted: String = "interlock_tasks_deleted_total"
    private static let approvalWait = "interlock_approval_wait_seconds"
    private static let recovery = "interlock_recovery_seconds"

    func count(entered phase: TaskPhase) { increment("interlock_tasks_total", label: "phase", value: phase.rawValue) }
    func count(refusedBy limit: RequestLimit) { increment(Self.refused, label: "limit", value: limit.rawValue) }
    func count(deleted phase: TaskPhase) { increment(Self.deleted, label: "phase", value: phase.rawValue) }

    /// Records the approval wait and the rollback duration when a task leaves the corresponding phase.
    func recordTimes(from before: AgentTaskStatus, to after: AgentTaskStatus, at now: Timestamp) {
        if before.phase == .awaitingApproval, after.phase == .applying {
            record(Self.approvalWait, from: before.session?.lastProgressAt, now)
        }
        if before.phase == .rollingBack, after.phase == .rolledBack {
            record(Self.recovery, from: after.rollback?.startedAt, now)
        }
    }

    private func record(_ name: String, from start: Timestamp?, _ now: Timestamp) {
        guard let start, start <= now else { return }
        Metrics.Timer(label: name, preferredDisplayUnit: .seconds, factory: factory).record(duration: now - start)
    }
}
