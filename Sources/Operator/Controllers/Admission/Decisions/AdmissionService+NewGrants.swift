import Gate
import InterlockAPI
import KubeCore
import Planning

extension AdmissionService {
    /// A grant also bounds the remaining steps of a task that was admitted before it, unless a person has approved them.
    ///
    /// - Returns: why the task must be planned again; nil if the step can go on.
    func newGrant(leftBy step: ChangeRequest, of task: AgentTask, at now: Timestamp) throws(NotReady) -> String? {
        let periods: [GrantPeriod] = context.cluster.workloadLedger.current?.status.grants ?? []
        guard let verdict = task.status.verdict, verdict.decision != .requireApproval,
            periods.contains(where: { $0.namespace == task.key.namespace && $0.until > now })
        else { return nil }
        var request: ChangeRequest = step
        request.agent = agent(of: task).known
        let input: GateInput = try lock.assumed.snapshot(for: request.uid, at: now).evaluate(request)
        guard let grant = input.leftGrant, Gate.newRequirement(of: input, since: verdict) != nil else { return nil }
        return "GPUs outside of grant \(grant.task) now require approval"
    }
}
