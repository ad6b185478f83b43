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
        let isPruned: Bool = write.write.verb == .delete && ["superseded", "failed"].contains(status)
        let isReplaced: Bool = write.review.earlierReleaseStatus == "uninstalled" && status == "superseded"
        if passes, isPruned || isReplaced, let record = write.review.oldObject {
            commands.note(displaced: record, of: write.release, at: now)
        }
        // Helm also writes the last deployed revision again when an upgrade fails, which is no result.
        if passes, write.write.verb == .update, ["failed", "deployed"].contains(status),
            write.review.earlierReleaseStatus != status
        {
            commands.note(write.release, hasFailed: status == "failed", at: now)
            commands.endCommand(of: write.release)
        }
        guard let command = write.helmCommand else { return [] }
        if !passes { commands.endCommand(of: write.release) }
        var lost: [String] = []
        let displaced: [JSONValue] = commands.takeDisplaced(of: write.release, at: now)
        // Helm stops if this mark is refused, and the controller may not change a Secret to take it back.
        if !passes, command == .install,
            displaced.contains(where: { $0[path: "metadata", "labels", "status"] == "uninstalled" })
        {
            return [
                "However, Helm has marked the uninstalled revision as superseded, and will not install over it. Before you repeat the command, delete that history with: helm uninstall \(write.release.name) -n \(write.namespace) --no-hooks",
                "To keep the history, use helm upgrade instead, which runs no install hooks.",
            ]
        }
        for record in displaced where !passes && [.upgrade, .rollback].contains(command) {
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

    /// The approved Helm command that includes a write without having it as a step: the deletion or the second run of one of its
    /// hooks, or the return of one of its objects after it has failed.
    ///
    /// - Parameter changes: with that of `part` among them.
    func approvedCommand(including part: ObjectWrite, of write: AgentWrite, changes: [TargetChange]) -> AgentTask? {
        let now: Timestamp = context.now()
        let objectives: [String] = context.helmCommands.failed(by: write.review.user, in: write.namespace, at: now)
            .flatMap { name in [HelmRelease.Command.install, .upgrade].map { $0.objective(for: name) } }
        let deletesHook: Bool = part.verb == .delete && part.after == nil && part.stored?.isHelmHook == true
        // A release record begins another command, which needs its own approval.
        let mayRunAgain: Bool = !write.review.isOfHelmHistory && changes.first?.createsHookTwice == true
        var target: ChangeTarget = part.target
        if deletesHook, let name = part.stored?.generatedName { target.name = name }
        guard deletesHook || mayRunAgain || !objectives.isEmpty,
            let change = changes.first(where: {
                $0.through == nil && $0.kind == part.target.kind && $0.target == part.target.name
            })
        else { return nil }
        let policies: PolicySet = context.cluster.policySetNow
        // If a deleted autoscaler returns, the write of its workload answers for the replicas that the upgrade has added.
        let parts: [TargetChange] = part.verb == .update ? changes.filter { $0.stepName == change.name } : [change]
        let followUp = HelmFollowUp(
            part: part, target: target, change: change, policies: policies, failedObjectives: objectives,
            deletesHook: deletesHook, mayRunAgain: mayRunAgain,
            deletesVolume: parts.contains(where: policies.deletesVolume))
        return context.cluster.tasks.store.objects(in: write.namespace).lazy.compactMap(\.value).first { task in
            write.isRequester(of: task) && followUp.isIncluded(in: task, at: now)
        }
    }

    /// Judges a hook that an earlier approval includes, and records its room and its payer, which that approval has not.
    func admit(rollbackHook request: ChangeRequest, of write: AgentWrite) async throws -> (
        verdict: WriteVerdict, input: GateInput?
    ) {
        try await context.grantTurns.lock(of: write.namespace).withLock {
            let (verdict, input) = try await admit(request, of: write)
            if verdict.outcome == .approvalNeeded, let input { try await record(hook: input, of: write) }
            return (verdict, input)
        }
    }

    /// The same for the last hook of an uninstall, which is a step of its task. An agent can give that annotation to any workload.
    func use(_ task: AgentTask, forLastHook request: ChangeRequest, of write: AgentWrite) async throws -> WriteVerdict?
    {
        try await context.grantTurns.lock(of: write.namespace).withLock {
            let input: GateInput = try pipeline.ledgers.evaluate(request, at: context.now())
            let verdict: WriteVerdict? = try await use(task, for: write, changes: request.changes)
            if verdict?.passes == true, !write.review.isDryRun { try await record(hook: input, of: write) }
            return verdict
        }
    }

    private func record(hook input: GateInput, of write: AgentWrite) async throws {
        if context.cluster.workloadLedger.current == nil {
            try await pipeline.ledgers.createWorkloadLedger(ifNeededBy: input, isApproved: false)
        }
        try await pipeline.ledgers.updateWorkloads { list in
            _ = list.admit(input, isApproved: false, jobs: [AgentWrite.name: write.review.key.name])
        }
    }
}
