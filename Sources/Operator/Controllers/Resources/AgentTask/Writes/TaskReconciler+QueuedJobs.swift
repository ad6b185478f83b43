import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// The write that starts a queued Job. Kueue makes it, so it does not pass the webhook. See
/// `docs/contributing/decisions/0025`.
extension AgentTaskSpec {
    /// Every requester can make a task look like this. That admits nothing, and a new task could repeat a denied request as well.
    var queuedJobStart: RequestedWrite? {
        guard context.contains(where: { $0.uri?.hasPrefix(TaskOrigin.kueueScheme) == true }), writes.count == 1,
            let write = writes.first, write.target.kind == .job, write.verb == .update
        else { return nil }
        return write.patch.contains { $0["path"] == "/spec/suspend" && $0["value"] == false } ? write : nil
    }
}

extension TaskReconciler {
    /// Why the Job of an admitted task must not start now, as the webhook would decide it; nil if it can.
    func objection(toStart write: RequestedWrite, of task: AgentTask, _ status: AgentTaskStatus, now: Timestamp)
        async throws -> WriteObjection?
    {
        let planned = try await targets(of: task).planning { try $0.plan(write) }
        guard case .planned(let change, _, _)? = planned.first else {
            return .held("\(write.target.title) has changed, or cannot be read")
        }
        let request = admission.request(of: task, for: [change])
        if let objection = admission.objection(
            to: request, for: status.changing, agent: admission.agent(of: task), at: now)
        {
            return objection
        }
        guard let plan = status.plan else { return nil }
        let input: GateInput = try admission.lock.assumed.snapshot(for: request.uid, at: now).evaluate(request)
        return Gate.priceRise(of: input, since: plan, approvedIn: status.approvals).map { .refused($0) }
    }
}
