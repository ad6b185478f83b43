import InterlockAPI
import KubeCore
import Synchronization

/// What the reconciles of tasks remember, to save requests. Losing it costs requests, and changes no decision.
final class TaskMemory: Sendable {
    /// Enough for 10,000 tasks that change a pool. Further tasks that wait have dry runs in each reconcile.
    private static let mostBytesOfPlans: Int = 64_000_000

    private struct WaitingPlans {
        var byTask: [ObjectKey: WaitingPlan] = [:]
        var bytes: Int = 0
    }

    private struct Confirmation {
        let versions: PolicyVersions
        /// Every version of a task up to this one was written before the question.
        let newestTask: UInt64
        let at: Timestamp
    }

    // Mutexes: tasks are reconciled at the same time.
    private let steps = Mutex<[ObjectKey: UnrecordedStep]>([:])
    private let plans = Mutex(WaitingPlans())
    private let confirmation = Mutex<Confirmation?>(nil)

    subscript(unrecordedStep key: ObjectKey) -> UnrecordedStep? {
        get { steps.withLock { $0[key] } }
        set { steps.withLock { $0[key] = newValue } }
    }

    subscript(waitingPlan key: ObjectKey) -> WaitingPlan? {
        get { plans.withLock { $0.byTask[key] } }
        set {
            plans.withLock { plans in
                plans.bytes -= plans.byTask.removeValue(forKey: key)?.bytes ?? 0
                guard let newValue, plans.bytes + newValue.bytes <= Self.mostBytesOfPlans else { return }
                plans.byTask[key] = newValue
                plans.bytes += newValue.bytes
            }
        }
    }

    func forget(_ key: ObjectKey) {
        self[unrecordedStep: key] = nil
        self[waitingPlan: key] = nil
    }

    /// Has the API server confirm the ValidatingAdmissionPolicies behind a task's requester and approvals; throws if they changed.
    ///
    /// An answer proves everything that was written before the question. So tasks that arrive together share one.
    func confirm(_ versions: PolicyVersions?, for task: AgentTask, with approvals: ApprovalVerifier) async throws {
        guard let versions else { return }
        let now = approvals.context.now()
        if let last = confirmation.withLock({ $0 }), last.at.isMomentAgo(at: now), last.versions == versions,
            let written = UInt64(task.metadata.resourceVersion), written <= last.newestTask
        {
            return
        }
        let asked = Confirmation(versions: versions, newestTask: approvals.context.cluster.lastTaskVersion, at: now)
        try await approvals.confirm(versions)
        confirmation.withLock { $0 = asked }
    }
}
