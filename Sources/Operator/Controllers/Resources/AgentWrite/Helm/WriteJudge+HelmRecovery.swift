import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

/// Keeps a release usable when its command is refused, or fails after its approval.
extension WriteJudge {
    /// Follows a write to Helm's history, and puts back the revisions that a refused command has pruned.
    ///
    /// - Returns: a sentence for the agent about each revision that is lost.
    func followHistory(_ write: AgentWrite, passes: Bool) async -> [String] {
        guard !write.review.isDryRun else { return [] }
        let (commands, status, now) = (context.helmCommands, write.review.releaseStatus, context.now())
        if passes, write.write.verb == .delete, ["superseded", "failed"].contains(status),
            let record = write.review.oldObject
        {
            commands.note(pruned: record, of: write.release, at: now)
        }
        // Helm also writes the last deployed revision again when an upgrade fails, which is no result.
        if passes, write.write.verb == .update, ["failed", "deployed"].contains(status),
            write.review.oldObject?[path: "metadata", "labels", "status"] != .string(status)
        {
            commands.note(write.release, hasFailed: status == "failed", at: now)
        }
        guard let command = write.helmCommand else { return [] }
        var lost: [String] = []
        for record in commands.takePruned(of: write.release, at: now)
        where !passes && [.upgrade, .rollback].contains(command) {
            let name: JSONValue = record[path: "metadata", "name"] ?? ""
            var copy: JSONValue = record
            copy["metadata"] = ["name": name, "labels": record[path: "metadata", "labels"] ?? [:]]
            do { _ = try await context.client(of: self).create(.secret, in: write.namespace, copy) } catch {
                if (error as? Status)?.hasCode(.conflict) == true { continue }
                lost.append(
                    "However, Helm has pruned \(name.stringValue ?? "") from its history, and Interlock could not restore it. An administrator should apply the output of interlock agent onboard --helm again."
                )
            }
        }
        return lost
    }

    /// The approved Helm command that includes a write without having it as a step: the deletion of one of its hooks, or the return
    /// of one of its objects after it has failed.
    ///
    /// - Parameter changes: with that of `part` among them.
    func approvedCommand(including part: ObjectWrite, of write: AgentWrite, changes: [TargetChange]) -> AgentTask? {
        let now: Timestamp = context.now()
        let objectives: [String] = context.helmCommands.failed(by: write.review.user, in: write.namespace, at: now)
            .flatMap { name in [HelmRelease.Command.install, .upgrade].map { $0.objective(for: name) } }
        let deletesHook: Bool = part.verb == .delete && part.after == nil && part.stored?.isHelmHook == true
        guard deletesHook || !objectives.isEmpty,
            let change = changes.first(where: {
                $0.through == nil && $0.kind == part.target.kind && $0.target == part.target.name
            }),
            !context.cluster.policySetNow.deletesVolume(change)
        else { return nil }
        return context.cluster.tasks.store.objects(in: write.namespace).lazy.compactMap(\.value).first { task in
            let (command, images) = HelmRelease.Command.parts(ofObjective: task.spec.objective)
            guard write.isRequester(of: task), task.status.verdict?.decision == .requireApproval, !task.spec.suspend,
                !task.metadata.isBeingDeleted,
                [.applying, .succeeded].contains(task.status.phase),
                task.status.observedGeneration == task.metadata.generation,
                let requested = task.spec.writes.first(where: { $0.target.isSameObject(as: part.target) })
                    ?? task.spec.writes.first(where: {
                        objectives.contains(command) && $0.target.isNumbered(like: part.target)
                            && $0.createsHook
                    }),
                let admitted = task.status.admission?.targets.first(where: { $0.change == requested.name }),
                let start = task.status.steps.first(where: { $0.name == requested.name })?.startedAt
                    ?? task.status.admission?.at,
                now - start < WriteMachine.timeout.duration
            else { return false }
            guard
                (requested.createsHook && deletesHook)
                    || (objectives.contains(command)
                        && (part.repeats(hook: requested, of: task.status.plan, withImages: images)
                            || part.reverses(requested, admitted: admitted)))
            else { return false }
            return requested.target.name == part.target.name
                || context.helmCommands.claim(
                    earlierName: part.target.name, ofHook: requested.name, in: task.metadata.uid)
        }
    }
}

extension ObjectWrite {
    /// A hook can run for the upgrade and for its rollback, which takes it from the earlier revision.
    fileprivate func repeats(hook: RequestedWrite, of plan: PlanStatus?, withImages earlier: [String]) -> Bool {
        guard hook.createsHook, let changes = plan?.changes else { return false }
        let (own, others) = (hook.imageChanges(from: earlier), changes.flatMap(\.differences))
        return [[], others, own, own + others].contains {
            changes.contains(where: upgraded(to: hook.target, by: $0).isPlanned)
        }
    }
}

extension ChangeTarget {
    /// Charts often put the number of the revision into the name of a hook.
    func isNumbered(like other: ChangeTarget) -> Bool {
        kind == other.kind && name.replacing(#/\d+/#, with: "#") == other.name.replacing(#/\d+/#, with: "#")
    }
}
