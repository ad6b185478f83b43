import InterlockAPI
import KubeCore
import Synchronization

/// State that task reconciles keep to save API requests. Losing it causes extra requests, but changes no decision. See
/// `docs/contributing/decisions/0043`.
final class TaskMemory: Sendable {
    /// Enough for 10,000 tasks that change a pool. Further pending tasks repeat their dry runs in each reconcile.
    private static let mostBytesOfPlans: Int = 64_000_000

    private struct WaitingPlans {
        var byTask: [ObjectKey: WaitingPlan] = [:]
        var bytes: Int = 0
    }

    private struct Confirmation {
        let versions: PolicyVersions
        /// Every task version up to this one was written before the confirmation request was sent.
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

    /// Confirms with the API server the ValidatingAdmissionPolicies behind a task's requester and approvals, and throws
    /// if they have changed.
    ///
    /// A confirmation covers everything that was written before it was requested, so tasks that arrive together share
    /// one.
    func confirm(_ versions: PolicyVersions?, for task: AgentTask, with approvals: ApprovalVerifier) async throws {
        guard let versions else { return }
        let now = approvals.context.now()
        if let last = confirmation.withLock({ $0 }), last.at.isFresh(at: now), last.versions == versions,
            let written = UInt64(task.metadata.resourceVersion), written <= last.newestTask
        {
            return
        }
        let asked = Confirmation(versions: versions, newestTask: approvals.context.cluster.lastTaskVersion, at: now)
        try await approvals.confirm(versions)
        confirmation.withLock { $0 = asked }
    }
}
