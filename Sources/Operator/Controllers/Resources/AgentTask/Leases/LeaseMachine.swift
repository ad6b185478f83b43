import Gate
import InterlockAPI
import KubeCore
import Planning

/// One step of a leased task as a pure state machine: the pool adopts the lease, then the step waits for the nodes.
enum LeaseMachine {
    /// - Parameter live: the pool; nil if it does not exist.
    static func action(
        change: TaskChange, admitted: AdmittedTarget, step: StepStatus, live: GPUNodePool?, task: AgentTask,
        admission: TaskAdmission, now: Timestamp
    ) -> StepAction {
        let timeout = change.timeout ?? StepMachine.timeout
        return action(admitted: admitted, step: step, live: live, task: task, admission: admission, now: now)
            .limited(to: timeout, of: step, admitted.title, live?.status.conditions[ConditionType.ready], now: now)
    }

    private static func action(
        admitted: AdmittedTarget, step: StepStatus, live: GPUNodePool?, task: AgentTask, admission: TaskAdmission,
        now: Timestamp
    ) -> StepAction {
        let title = admitted.title
        guard let live, live.metadata.uid == admitted.uid, !live.metadata.isBeingDeleted else {
            return step.phase == .pending
                ? .replan("\(title) was deleted after the plan was made")
                : .fail("\(title) was deleted before it was ready")
        }
        if let length = task.spec.lease, let from = admission.at,
            LeaseTerm(from: from, lasting: length).hasEnded(at: now)
        {
            return .fail("the lease of \(length) ended before \(title) was ready")
        }
        let lease = live.status.activeLeases.first { $0.taskUID == task.metadata.uid && $0.digest == admission.digest }
        guard let lease, LeaseAdoption.isTaken(byTask: task.metadata.uid, admission, live.status) else {
            return adoption(of: task, by: live, admitted, admission, now: now)
        }
        if let scaleDown = live.status.scaleDowns.first(where: { $0.binds(lease) && $0.replicas < lease.replicas }) {
            return .fail("Interlock scaled \(title) down before it was ready: \(scaleDown.message)")
        }
        let ready = live.status.conditions[ConditionType.ready]
        // A pool with an edit that waits for approval is not Ready, although its nodes are.
        let hasNodes = (live.status.readyReplicas ?? 0) >= (live.status.admitted?.desiredReplicas ?? .max)
        // Nodes of an earlier lease may still be draining.
        let isDraining = ready?.reason == ConditionReason.draining && live.status.isRemovingNodes
        // In an autoscaled pool, the lease only raises the limit, so it is complete even while older nodes are being
        // replaced.
        let hasLimit =
            ready?.reason == ConditionReason.replacing && live.status.admitted?.isKarpenterLimit == true
            && live.status.provider?.replicas ?? 0 >= lease.replicas
        if ready?.status == .yes || hasNodes || isDraining || hasLimit { return .done }
        return .wait("waiting for \(title): \(ready?.message ?? "its nodes are not ready yet")")
    }

    private static func adoption(
        of task: AgentTask, by pool: GPUNodePool, _ admitted: AdmittedTarget, _ admission: TaskAdmission, now: Timestamp
    ) -> StepAction {
        if pool.status.baseDigest != admitted.before {
            return .replan("\(admitted.title) was changed after the plan was made")
        }
        let wasScaledDown = pool.status.scaleDowns.contains {
            $0.concerns(agent: task.spec.agent, task: task.key.description)
                && ($0.at ?? now) >= (admission.at ?? now)
        }
        return wasScaledDown ? .replan("Interlock scaled \(admitted.title) down after the plan was made") : .start
    }
}
