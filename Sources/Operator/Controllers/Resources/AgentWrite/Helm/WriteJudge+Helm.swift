import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Helm writes its release record before any object, and the record contains the manifest. Judging it as the whole plan
/// stops a command before it has changed anything. See `docs/contributing/decisions/0045`.
extension WriteJudge {
    /// The verdict on a write to Helm's history. Halts and disabled agents are checked before.
    func verdict(onHistory write: AgentWrite) async throws -> WriteVerdict {
        if let problem = problem(withAgentOf: write) { return problem }
        var verdict = WriteVerdict(.allowed)
        verdict.isCounted = false
        // An audit records each write when it arrives.
        if context.cluster.policySetNow.onlyAudits(write.request) { return verdict }
        if write.write.verb == .delete, write.review.releaseStatus == "deployed" {
            return try await refusal(toDeleteRecord: write) ?? verdict
        }
        // Helm does this when a rollback fails, and goes on without it. A later --atomic would return to that revision.
        let earlier: String = write.review.earlierReleaseStatus
        if write.review.releaseStatus == "superseded", earlier == "failed" || earlier.hasPrefix("pending-") {
            return Self.refusalOfMark(because: "a revision that was never deployed must not become a rollback's target")
        }
        guard let command = write.helmCommand else { return verdict }
        // With --atomic, Helm removes a failed install without marking it as failed.
        if command == .uninstall, earlier == "pending-install" {
            context.helmCommands.note(write.release, hasFailed: true, at: context.now())
        }
        context.recentRequests.forgetStop(of: write.review.user, in: write.namespace)
        do {
            let (whole, planner) = try await plan(command, of: write)
            if let first = planner.rejected.first {
                let more: String = planner.rejected.count > 1 ? " and \(planner.rejected.count - 1) more" : ""
                verdict.advice = [
                    "Interlock judges a part of this release one object at a time: the API server rejects a dry run of \(first.title)\(more), so the command will probably fail."
                ]
            }
            if var refusal = try await refusal(of: whole, by: planner, sentWith: write) {
                refusal.advice += verdict.advice
                return refusal
            }
            noteDeletions(of: whole, sentWith: write)
        } catch let gap as HelmGap {
            verdict.advice = ["Interlock judges this release one object at a time: \(gap.message)"]
        }
        guard command == .uninstall else { return verdict }
        // Helm goes on without this mark. With it, a failed deletion would leave a release that nobody can upgrade.
        return Self.refusalOfMark(because: "a release stays deployed until its objects are deleted")
    }

    /// Such a refusal is no fault of the agent, so it does not count as a denial.
    private static func refusalOfMark(because reason: String) -> WriteVerdict {
        var verdict: WriteVerdict = WriteVerdict(.denied, because: reason)
        verdict.isCounted = false
        return verdict
    }

    private func refusal(toDeleteRecord write: AgentWrite) async throws -> WriteVerdict? {
        let left: [ObjectWrite]
        do { left = try await plan(.uninstall, of: write).whole.parts } catch is HelmGap { return nil }
        guard left.contains(where: { $0.stored?[path: "metadata", "uid"] != nil }) else { return nil }
        return WriteVerdict(
            .denied,
            because: "release \(write.release.name) still has objects, and Helm needs this record to manage them",
            advice: ["To remove the release, run helm uninstall."])
    }

    /// Nil if all writes would pass: by the policies, as the steps of an admitted task, or as its way back.
    ///
    /// - Parameter part: nil if `whole` has all writes of the command.
    func refusal(of whole: AgentWrite, as part: HelmPart? = nil, by planner: HelmPlanner, sentWith record: AgentWrite)
        async throws -> WriteVerdict?
    {
        let writes: [ObjectWrite] = whole.parts
        guard !writes.isEmpty else { return nil }
        var earlier: AgentTask? = try await openTask(forAllOf: whole)
        var staleness: String?
        var patience: Duration = Self.listPatience
        if let admitted = earlier, admitted.status.phase == .applying {
            try await waitForLists(within: &patience)
            guard let loss = try await outdate(admitted, beforeCommand: whole) else {
                // Helm ignores the refusal of an uninstall's record.
                guard planner.command != .uninstall else { return nil }
                return try objection(to: admitted, beforeCommand: whole).map {
                    WriteVerdict(.denied, because: $0).titled(as: preview(whole))
                }
            }
            (earlier, staleness) = (nil, "The approval of AgentTask \(admitted.metadata.name) is outdated: \(loss).")
        }
        let policies: PolicySet = context.cluster.policySetNow
        if whole.request.changes.contains(where: { policies.audits($0, of: whole.request) }) { return nil }
        var verdict: WriteVerdict = preview(whole)
        if verdict.outcome == .undecided {
            try await waitForLists(within: &patience)
            verdict = preview(whole)
        }
        if verdict.passes { return nil }
        if writes.count > RequestedWrite.maximumInTask {
            guard let refusal = try await refusal(inPartsOf: whole, verdict, by: planner, sentWith: record) else {
                return nil
            }
            verdict = refusal
        } else if verdict.outcome == .approvalNeeded, try await passesWithEarlierApproval(whole, sentWith: record) {
            return nil
        } else if verdict.outcome == .approvalNeeded, !record.review.isDryRun {
            var extended: AgentWrite = whole
            do {
                extended = try await withRollback(whole, as: part, by: planner, sentWith: record)
            } catch let gap as HelmGap {
                verdict.advice.append("The request omits what only its rollback does, because \(gap.message).")
            }
            if let staleness {
                verdict.advice.append(staleness)
            } else if earlier == nil, part == nil, let unused = unusedApproval(ofCommand: whole) {
                verdict.advice.append(
                    "AgentTask \(unused.metadata.name) is approved, but this attempt differs from it. Either an object has changed since, or the chart renders a random value or the time. In that case, no approval applies until you pass a fixed value."
                )
            }
            if planner.command == .install, record.release.name.contains(#/-\d{10}$/#) {
                verdict.advice.append(
                    "When you repeat the command, replace --generate-name with the name \(record.release.name).")
            }
            let command: String? = record.helmRecovery(restoring: planner.restoredRevision)
            verdict = try await askForApproval(of: extended, verdict, existing: earlier, command: command)
        }
        guard part == nil else { return verdict }
        if verdict.outcome == .denied, whole.request.changesPodsAndAutoscaler {
            verdict.advice.append(
                "Helm writes a workload and its autoscaler separately, so limits count the larger pods with the higher maximum. Lower one of them in an earlier upgrade."
            )
        }
        if planner.command == .uninstall {
            // Helm ignores the refusal of this record and prints none, but it does print warnings.
            verdict.repeatsAsWarnings = true
            context.recentRequests.stop(
                deletionsOf: writes.filter { $0.verb == .delete }.map(\.target), by: record.review.user,
                in: record.namespace,
                because: verdict.task.map { "it is part of AgentTask \($0), which is pending approval" }
                    ?? verdict.reason,
                at: context.now())
        }
        return verdict
    }

    /// The request with the writes that only its rollback makes, which the approval can cover only if it shows them.
    ///
    /// They may never happen, so they neither cause a request, nor get it denied. Throws a `HelmGap` if they would, or
    /// if they cannot be planned.
    private func withRollback(
        _ whole: AgentWrite, as part: HelmPart?, by planner: HelmPlanner, sentWith record: AgentWrite
    ) async throws -> AgentWrite {
        let rollback: [ObjectWrite] = try await planning(record) {
            try await planner.rollback(after: whole.parts) { part?.coversRollback(of: $0) ?? true }
        }
        let disallowed: HelmGap = HelmGap("a policy or a limit does not allow that")
        guard !rollback.isEmpty else { return whole }
        guard whole.parts.count + rollback.count <= RequestedWrite.maximumInTask else { throw disallowed }
        let extended: AgentWrite = try await request(
            for: whole.parts, rollback: rollback, titled: whole.task.spec.objective, sentWith: record)
        let verdict: WriteVerdict = preview(extended)
        if verdict.outcome == .approvalNeeded { return extended }
        throw verdict.outcome == .undecided ? HelmGap(verdict.reason) : disallowed
    }

    /// Whether the approval of an earlier command includes some of the writes, and the others need no new one.
    ///
    /// Otherwise, the request lists all writes. The earlier approval can expire, or be forgotten in a restart, before a person answers.
    private func passesWithEarlierApproval(_ whole: AgentWrite, sentWith record: AgentWrite) async throws -> Bool {
        let others: [ObjectWrite] = whole.parts.filter {
            approvedCommand(including: $0, of: whole, changes: whole.request.changes) == nil
        }
        guard !others.isEmpty, others.count < whole.parts.count else { return others.isEmpty }
        let rest: AgentWrite = try await request(for: others, titled: whole.task.spec.objective, sentWith: record)
        return try await openTask(forAllOf: rest)?.status.phase == .applying || preview(rest).passes
    }

    func unusedApproval(ofCommand whole: AgentWrite) -> AgentTask? {
        openTasks(of: whole).first {
            $0.spec.objective == whole.task.spec.objective && $0.status.phase == .applying && !$0.status.hasBegunWrites
        }
    }

    /// The open task that has all these writes, and has allowed none of them yet.
    private func openTask(forAllOf whole: AgentWrite) async throws -> AgentTask? {
        func isPlan(_ task: AgentTask) -> Bool {
            whole.isRequester(of: task) && task.status.phase?.isEnd != true
                && whole.parts.allSatisfy { write in
                    let planned: PlannedChange? = write.planned(among: task.status.plan?.changes ?? [])
                    return planned?.name.hasPrefix(HelmRollback.writePrefix) == false
                        && task.status.steps.contains { $0.name == planned?.name && $0.phase == .pending }
                        && !task.isOutdated(by: write, in: planned?.name)
                }
        }
        let cached: [AgentTask] = openTasks(of: whole).filter(isPlan)
        for task in cached.sorted(by: { $0.status.admission != nil && $1.status.admission == nil }) {
            // The agent may learn of the admission before the cache does.
            let live: JSONValue? = try await context.client.get(ResourceReference(kind: AgentTask.kind, key: task.key))
            if let task = try live.map(AgentTask.init(json:)), isPlan(task) { return task }
        }
        return nil
    }
}

extension AgentTask {
    /// Whether the target of an admitted step has changed in a field that the plan does not show. The task will fail when its
    /// controller sees that, so no command may begin under it.
    fileprivate func isOutdated(by write: ObjectWrite, in step: String?) -> Bool {
        guard let requested = spec.writes.first(where: { $0.name == step }), let admitted = admitted(requested)
        else { return false }
        return ObjectWrite.progress(of: requested, admitted: admitted, live: write.stored) == .changed
    }
}

extension AgentWrite {
    /// For a write to Helm's history: the command that it begins.
    var helmCommand: HelmRelease.Command? {
        HelmRelease.Command(rawValue: review.releaseStatus).flatMap {
            write.verb == ($0 == .uninstall ? .update : .create) ? $0 : nil
        }
    }

    /// The command that does what Helm attempts after a failure; nil for any other record.
    ///
    /// Repeating a failed upgrade could change the objects again, which outdates the approval. A failed install cannot be repeated.
    fileprivate func helmRecovery(restoring revision: Int?) -> String? {
        if helmCommand == .uninstall, review.earlierReleaseStatus == "pending-install" {
            return "helm uninstall \(release.name) -n \(namespace)"
        }
        return revision.map { "helm rollback \(release.name) \($0) -n \(namespace)" }
    }

    /// What stops every write of the agent, in the form that Helm prints for this record.
    func refusalOfRecord(_ stop: WriteVerdict) -> WriteVerdict {
        guard helmCommand == .uninstall else { return stop }
        var verdict: WriteVerdict = stop
        verdict.repeatsAsWarnings = true
        if let command = helmRecovery(restoring: nil) {
            verdict.advice.append(
                "Helm cannot upgrade this failed install. When you may write again, remove it with: \(command)")
        }
        return verdict
    }

    var release: HelmCommands.Release {
        let name: String = review.key.name.dropFirst(HelmRelease.secretPrefix.count).split(separator: ".").dropLast()
            .joined(separator: ".")
        return HelmCommands.Release(user: review.user, namespace: namespace, name: String(name.prefix(53)))
    }
}

extension WriteReview {
    var releaseStatus: String { (object ?? oldObject)?[path: "metadata", "labels", "status"]?.stringValue ?? "" }
    var earlierReleaseStatus: String { oldObject?[path: "metadata", "labels", "status"]?.stringValue ?? "" }

    var recordsHelmResult: Bool {
        guard isOfHelmHistory, object != nil else { return false }
        return earlierReleaseStatus.hasPrefix("pending-")
            ? ["failed", "deployed"].contains(releaseStatus)
            : earlierReleaseStatus == "deployed" && releaseStatus == "superseded"
    }

    /// The type of a Secret cannot change, so either version of it will do.
    var isOfHelmHistory: Bool {
        resource.group.isEmpty && resource.plural == "secrets" && subresource.isEmpty
            && (object ?? oldObject)?["type"] == "helm.sh/release.v1" && key.name.hasPrefix(HelmRelease.secretPrefix)
    }
}
