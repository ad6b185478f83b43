import Gate
import InterlockAPI
import JSON
import KubeCore

/// A write that an approved Helm command may include without having it as a step.
struct HelmFollowUp {
    let part: ObjectWrite
    /// With the name that a task has for it.
    let target: ChangeTarget
    let change: TargetChange
    let policies: PolicySet
    /// Of the commands that the requester has reported as failed.
    let failedObjectives: [String]
    let deletesHook: Bool
    /// Whether it creates a hook that one command runs twice.
    let mayRunAgain: Bool
    let deletesVolume: Bool

    /// - Parameter task: of the same requester.
    func isIncluded(in task: AgentTask, at now: Timestamp) -> Bool {
        guard task.hasApprovalInForce else { return false }
        let hasFailed: Bool = failedObjectives.contains(task.spec.objective)
        // A rollback that deletes an autoscaler also resets the replicas of its workload, or deletes that with them.
        let scaler: RequestedWrite? = hasFailed ? task.scaler(undoneBy: change) : nil
        let undoesScaler: Bool =
            part.verb == .update
            && scaler.map { !deletesVolume || $0.name.hasPrefix(HelmRollback.volumePrefix) } == true
        let own: RequestedWrite? =
            task.write(to: target, asHook: deletesHook || change.isHelmHook) ?? task.hook(deletedBy: part)
        guard let requested = own ?? (undoesScaler ? scaler : nil), let admitted = task.admitted(requested),
            let step = task.status.steps.first(where: { $0.name == requested.name }),
            let start = step.startedAt ?? task.status.admission?.at, now - start < WriteMachine.timeout.duration
        else { return false }
        if hasFailed, let plan = task.status.plan,
            policies.harmsLaterNeighbor(change, since: task.status.admission?.at, besides: plan)
        {
            return false
        }
        if undoesScaler, change.isOnlyScale { return true }
        let (isRestored, shown): (Bool, PlannedChange?) = restoration(in: task)
        let shownSize: JSONValue? = shown?.differences.first { $0.path == "/spec/replicas" }?.from
        let harmsAddedReplicas: Bool = policies.harmsAddedReplicas(
            change, beyond: [admitted.startingReplicas, requested.replicas, shownSize])
        let showsLoss: Bool =
            isRestored && !harmsAddedReplicas && shown?.effects.contains { $0.type == .dataLost } == true
        let showsHookLoss: Bool =
            requested.createsHook
            && task.status.plan?.showsDeletion(ofHook: part, in: step, hasFailed: hasFailed) == true
        if deletesVolume, !undoesScaler, !showsLoss, !showsHookLoss {
            return hasFailed && requested.name.hasPrefix(HelmRollback.volumePrefix) && step.attempts > 0
                && part.reverses(requested, admitted: admitted, ignoringScale: part.verb == .delete && scaler != nil)
        }
        if requested.createsHook, deletesHook { return true }
        let planned: String? = task.status.plan?.changes.first(where: part.isPlanned)?.name
        if mayRunAgain, task.status.steps.contains(where: { $0.name == planned && $0.attempts > 0 }) { return true }
        guard hasFailed else { return false }
        let ignoresScale: Bool =
            scaler != nil || (part.verb != .delete && (change.mostReplicas != nil || !harmsAddedReplicas))
        return task.spec.writes.contains { $0.name == planned && ($0.createsHook || $0.isOnlyInRollback) }
            || part.reverses(requested, admitted: admitted, ignoringScale: ignoresScale)
            || (showsLoss && requested.isOnlyInRollback && change.isOnlyScale)
            || (isRestored && part.follows(requested, admitted: admitted, ignoringScale: ignoresScale))
    }

    /// What the plan shows for the rollback of the target, and whether the write has that result.
    private func restoration(in task: AgentTask) -> (isRestored: Bool, shown: PlannedChange?) {
        let name: String? = task.spec.writes.first { $0.isOnlyInRollback && $0.target.isSameObject(as: target) }?.name
        return (
            task.status.admission?.targets.contains { $0.change == name && part.hasResult(of: $0) } == true,
            task.status.plan?.changes.first { $0.name == name }
        )
    }
}

extension AgentTask {
    fileprivate var hasApprovalInForce: Bool {
        status.verdict?.decision == .requireApproval && !spec.suspend && !metadata.isBeingDeleted
            && ([.applying, .succeeded].contains(status.phase) || status.hasFailedHalfway)
            && status.observedGeneration == metadata.generation
    }

    /// An ordinary object that becomes a hook has two writes.
    fileprivate func write(to target: ChangeTarget, asHook: Bool) -> RequestedWrite? {
        let all: [RequestedWrite] = spec.writes.filter { $0.target.isSameObject(as: target) }
        return all.first { asHook && $0.createsHook } ?? all.first
    }

    fileprivate func scaler(undoneBy scale: TargetChange) -> RequestedWrite? {
        let name: String? = status.plan?.scaler(addingPodsRemovedBy: scale)
        return status.steps.contains { $0.name == name && $0.attempts > 0 }
            ? spec.writes.first { $0.name == name } : nil
    }

    fileprivate func hook(deletedBy deletion: ObjectWrite) -> RequestedWrite? {
        spec.writes.first { write in
            admitted(write).map { deletion.deletesRenamedHook(of: write, admitted: $0) } == true
        }
    }

    func admitted(_ write: RequestedWrite) -> AdmittedTarget? {
        status.admission?.targets.first { $0.change == write.name }
    }
}
