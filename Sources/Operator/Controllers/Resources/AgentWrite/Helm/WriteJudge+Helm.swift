import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// Helm writes its release record before any object, and the record contains the manifest. Judging it as the whole plan
/// stops a command before it has changed anything. See `docs/decisions/0045`.
extension WriteJudge {
    /// The verdict on a write to Helm's history. Halts and disabled agents are checked before.
    func verdict(onHistory write: AgentWrite) async throws -> WriteVerdict {
        if let problem = problem(withAgentOf: write) { return problem }
        let review: WriteReview = write.review
        let status: String =
            (review.object ?? review.oldObject)?[path: "metadata", "labels", "status"]?.stringValue ?? ""
        let command: HelmRelease.Command? = HelmRelease.Command(rawValue: status)
        var verdict = WriteVerdict(.allowed)
        verdict.isCounted = false
        if write.write.verb == .delete, status == "deployed" {
            guard case .success(let (release, left)) = try await plan(.uninstall, of: write), !left.isEmpty,
                left.contains(where: { $0.stored?[path: "metadata", "uid"] != nil })
            else { return verdict }
            return WriteVerdict(
                .denied,
                because:
                    "release \(release.name.prefix(53)) still has objects, and Helm needs this record to manage them",
                advice: ["To remove the release, run helm uninstall."])
        }
        guard let command, write.write.verb == (command == .uninstall ? .update : .create) else { return verdict }
        context.recentRequests.forgetStop(of: review.user, in: write.namespace)
        switch try await plan(command, of: write) {
        case .failure(let gap): verdict.advice = ["Interlock judges this release one object at a time: \(gap.message)"]
        case .success(let (release, writes)):
            if let refusal = try await refusal(of: writes, command, of: release, sentWith: write) { return refusal }
        }
        guard command == .uninstall else { return verdict }
        // Helm goes on without this mark. With it, a failed deletion would leave a release that nobody can upgrade.
        verdict = WriteVerdict(.denied, because: "a release stays deployed until its objects are deleted")
        verdict.isCounted = false
        return verdict
    }

    private struct Gap: Error {
        let message: String
    }

    private func plan(_ command: HelmRelease.Command, of write: AgentWrite) async throws
        -> Result<(HelmRelease, [ObjectWrite]), Gap>
    {
        let release: HelmRelease
        do { release = try HelmRelease(secret: write.review.oldObject ?? write.review.object ?? [:]) } catch {
            // The parser's message could quote a value of the chart.
            return .failure(Gap(message: "its record cannot be read"))
        }
        let planner = HelmPlanner(
            client: context.client, policies: context.cluster.policySetNow, namespace: write.namespace)
        do {
            let writes: [ObjectWrite] = try await planner.writes(of: command, release)
            guard writes.count <= RequestedWrite.maximumInTask else {
                return .failure(Gap(message: "it changes more than \(RequestedWrite.maximumInTask) objects"))
            }
            return .success((release, writes))
        } catch let status as Status where status.hasCode(.forbidden) {
            return .failure(
                Gap(
                    message:
                        "the controller lacks a permission; apply the output of interlock agent onboard --helm again"))
        } catch let status as Status where (400..<429).contains(status.code) {
            return .failure(Gap(message: "the API server rejects a dry run of one of its objects"))
        } catch  where error is HelmRelease.Unreadable {
            return .failure(Gap(message: "its previous record cannot be read"))
        }
    }

    /// Nil if all writes would pass, by the policies or as the steps of an admitted task.
    private func refusal(
        of writes: [ObjectWrite], _ command: HelmRelease.Command, of release: HelmRelease, sentWith record: AgentWrite
    ) async throws -> WriteVerdict? {
        guard !writes.isEmpty else { return nil }
        var whole: AgentWrite = record.standing(
            for: writes, titled: "helm \(command.word) \(release.name.prefix(53))", in: context.cluster)
        whole.request.changes = []
        for (write, requested) in zip(writes, whole.task.spec.writes) {
            whole.request.changes += try await changes(of: write, named: requested.name, in: whole)
        }
        let earlier: AgentTask? = try await openTask(forAllOf: whole)
        if earlier?.status.phase == .applying { return nil }
        let policies: PolicySet = context.cluster.policySetNow
        // An audit records each write when it arrives.
        if whole.request.changes.contains(where: { policies.audits($0, of: whole.request) }) { return nil }
        var verdict: WriteVerdict = preview(whole)
        if verdict.passes { return nil }
        if verdict.outcome == .approvalNeeded, !record.review.isDryRun {
            verdict = try await askForApproval(of: whole, verdict, existing: earlier)
        }
        if command == .uninstall {
            // Helm ignores the refusal of this record and prints none, but it does print warnings.
            verdict.repeatsAsWarnings = true
            context.recentRequests.stop(
                deletionsOf: writes.map(\.target), by: record.review.user, in: record.namespace,
                because: verdict.task.map { "it is part of AgentTask \($0), which is pending approval" }
                    ?? verdict.reason,
                at: context.now())
        }
        return verdict
    }

    /// The open task that has all these writes, and has allowed none of them yet.
    private func openTask(forAllOf whole: AgentWrite) async throws -> AgentTask? {
        func isPlan(_ task: AgentTask) -> Bool {
            whole.isRequester(of: task) && task.status.phase?.isEnd != true
                && whole.parts.allSatisfy { write in
                    let planned: PlannedChange? = task.status.plan?.changes.first(where: write.isPlanned)
                    return task.status.steps.contains { $0.name == planned?.name && $0.phase == .pending }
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

extension WriteReview {
    /// The type of a Secret cannot change, so either version of it will do.
    var isOfHelmHistory: Bool {
        resource.group.isEmpty && resource.plural == "secrets" && subresource.isEmpty
            && (object ?? oldObject)?["type"] == "helm.sh/release.v1" && key.name.hasPrefix(HelmRelease.secretPrefix)
    }
}
