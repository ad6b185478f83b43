import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging
import Planning

/// Evaluates a write that an agent sends to the API server, using the pipeline that admits tasks. See
/// `docs/contributing/decisions/0045`.
struct WriteJudge: Sendable {
    /// How long a write waits for a list. The first pod or policy that needs a kind starts one, which is usually short.
    static let listPatience: Duration = .seconds(5)
    static let lateness: String = "the API server has not answered the controller's requests in time"

    let pipeline: AdmissionPipeline
    let clock: any Clock<Duration>
    /// The address of a task's page; nil without a console.
    let link: @Sendable (ObjectKey) -> String?
    /// Whether the agent would no longer get the answer.
    var hasTimedOut: @Sendable () -> Bool = { false }

    var context: ControllerContext { pipeline.context }
    var admission: AdmissionService { pipeline.admission }

    func answer(_ review: WriteReview) async -> WriteAnswer {
        if review.isPreview { return WriteAnswer() }
        var answer: WriteAnswer = await answer(withoutRegressions: review)
        // Helm shows no warnings about its release records.
        guard !review.isOfHelmHistory else { return answer }
        let regressions: [Regression] =
            context.cluster.agents(ofUser: review.user).flatMap(\.status.regressions)
            + context.orphanedRegressions.entries(at: context.now()).map(\.regression).filter { $0.user == review.user }
        answer.warnings += context.regressionWarnings.take(
            from: regressions, isDryRun: review.isDryRun, at: context.now())
        return answer
    }

    private func answer(withoutRegressions review: WriteReview) async -> WriteAnswer {
        if let reason = context.cluster.notReadyReason() {
            return review.answer(undecidedBecause: reason, in: context.cluster)
        }
        let listing: Task<PolicyListing, any Error>? =
            review.isDryRun ? nil : Task { try await context.listPolicies() }
        context.reviewedUsers.add(review.user)
        let arrival: Timestamp = context.now()
        var write: AgentWrite
        do {
            write = AgentWrite(
                review, try await review.write(through: context.client), in: context.cluster, at: arrival)
        } catch {
            return unread(review, because: error)
        }
        // Not even a halt stops it: the object is already marked, so a refusal would wrongly say that nothing changed.
        if write.write.isDeletionUnderWay { return WriteAnswer() }
        let policies = context.cluster.policySetNow
        let isAudited = policies.audits(write.request.changes[0], of: write.request)
        var verdict: WriteVerdict
        if let stop = stop(of: write, by: policies) {
            verdict = review.isOfHelmHistory ? write.refusalOfRecord(stop) : stop
        } else if review.isOfHelmHistory {
            do { verdict = try await self.verdict(onHistory: write) } catch {
                verdict = WriteVerdict(failingWith: error)
            }
            verdict.advice += await followHistory(write, passes: verdict.passes)
        } else if let label = write.unplannedChange(amongLabels: policies.selectedLabels) {
            verdict = WriteVerdict(
                .denied, because: "a GuardPolicy selects objects by the label \(label), so only a human can change it")
            verdict.isAudited = isAudited
        } else if write.write.isEmpty {
            do { try await recordManagers(leftBy: write) } catch {
                return review.answer(failingWith: error, in: context.cluster)
            }
            return WriteAnswer()
        } else {
            do {
                write.policies = listing
                let judgement = try await retrying {
                    defer { write.policies = nil }
                    return try await judge(write, isAudited: isAudited)
                }
                switch judgement {
                case .repeats(let earlier): return WriteAnswer(warnings: earlier.warnings)
                case .new(let decided): verdict = decided
                }
            } catch {
                verdict = WriteVerdict(failingWith: error)
            }
            if verdict.outcome == .undecided { verdict.isAudited = isAudited }
        }
        let answer = verdict.answer(to: write)
        if let command = write.command {
            verdict.command = context.recentRequests.prolong(command, byWriteAt: arrival, until: context.now())
        }
        if !review.isDryRun {
            let policy = verdict.isCounted ? policies.counting(write.request.changes[0], of: write.request) : nil
            await follow(verdict, of: write, answered: answer, under: policy)
        }
        return answer
    }

    private enum Judgement {
        case new(WriteVerdict)
        case repeats(PendingWrite)
    }

    private func judge(_ write: AgentWrite, isAudited: Bool) async throws -> Judgement {
        if let earlier = try await attempt(repeatedBy: write) {
            try await recordManagers(leftBy: write)
            return .repeats(earlier)
        }
        await context.cluster.workloads.refreshUnwatched()
        if !write.review.isDryRun, let stored = write.write.stored {
            try await WorkloadLeaseReconciler(pipeline: pipeline).recordTakeover(
                of: write.write.target.kind, named: write.write.target.name, in: write.namespace, stored: stored)
        }
        let verdict: WriteVerdict = try await decide(write, isAudited: isAudited)
        if verdict.passes { try await recordManagers(leftBy: write) }
        return .new(verdict)
    }

    /// The answer if the object of a subresource cannot be read.
    private func unread(_ review: WriteReview, because error: any Error) -> WriteAnswer {
        if let status = error as? Status, !review.isOnlyAudited(in: context.cluster) {
            if status.hasCode(.notFound, .badRequest) { return WriteAnswer(refusal: status) }
            // The controller may read only the kinds that policies list.
            if status.hasCode(.forbidden), let denial = review.closedKind(in: context.cluster) {
                return .refused(
                    "Interlock denied this write, and nothing was changed.\nReason: rule \(denial.name): \(denial.message)"
                )
            }
        }
        return review.answer(failingWith: error, in: context.cluster)
    }

    /// What stops every write of the agent, also during an audit.
    private func stop(of write: AgentWrite, by policies: PolicySet) -> WriteVerdict? {
        // A command that was under way must record its result, or nobody could upgrade the release afterward.
        if write.review.recordsHelmResult { return nil }
        let advice = ["Do not retry, and do not look for a workaround. Tell a human."]
        if let policy = policies.halting(write.request) {
            return WriteVerdict(.denied, because: "GuardPolicy \(policy.name) has halted agents", advice: advice)
        }
        if write.write.verb == .delete,
            let reason = context.recentRequests.reason(
                toStopDeleting: write.write.target, by: write.review.user, in: write.namespace, at: write.arrivedAt)
        {
            var verdict = WriteVerdict(.denied, because: "helm uninstall was refused as a whole: \(reason)")
            verdict.isCounted = false
            return verdict
        }
        guard case .denied(let message)? = write.agent else { return nil }
        return WriteVerdict(.denied, because: message, advice: advice)
    }

    /// Caches lag for a moment behind the writes of other admissions.
    private func retrying(_ decide: () async throws -> Judgement) async throws -> Judgement {
        var patience: Duration = Self.listPatience
        for attempt in 0..<8 {
            do {
                return try await decide()
            } catch let reason as NotReady where reason.isBeingListed && patience > .zero {
                try await waitForLists(within: &patience)
            } catch  where Self.passesSoon(error) {
                if attempt > 1 { try await clock.sleep(for: .milliseconds(25 << (attempt - 2))) }
            }
        }
        return try await decide()
    }

    func waitForLists(within patience: inout Duration) async throws {
        while patience > .zero, context.cluster.workloads.unread.contains(where: \.isBeingListed) {
            try await clock.sleep(for: .milliseconds(20))
            patience -= .milliseconds(20)
        }
    }

    private static func passesSoon(_ error: any Error) -> Bool {
        error is ApprovalHeld
            || (error as? ControllerError).map { $0 == .outdatedPolicies || $0.isOutdatedRead } == true
    }

    private func decide(_ write: AgentWrite, isAudited: Bool) async throws -> WriteVerdict {
        if let problem = problem(withAgentOf: write) { return problem }
        var request = write.request
        request.changes = withRemovals(
            try await changes(of: write.write, named: AgentWrite.name, in: write), of: write.write, in: write)
        if write.write.verb == .create {
            request.changes[0].state.newUID = write.review.object?[path: "metadata", "uid"]?.stringValue
        }
        if !isAudited, let message = try await protection(of: write) { return WriteVerdict(.denied, because: message) }
        if !write.review.isDryRun {
            try await WorkloadLeaseReconciler(pipeline: pipeline).recordTakeovers(ofWorkloadsScaledIn: request)
        }
        let earlier = try await openTask(for: write)
        if let earlier {
            let isDeferred: Bool = request.changes[0].isDeferredHook(amongWrites: earlier.spec.writes.count)
            let verdict: WriteVerdict? =
                try await isDeferred
                ? use(earlier, forLastHook: request, of: write) : use(earlier, for: write, changes: request.changes)
            if let verdict { return verdict }
        }
        let telemetry = context.cluster.telemetryRules(ofAgent: write.task.spec.agent, in: write.namespace)
        if let policy = telemetry.first(where: \.rule.isRequired)?.policy {
            return WriteVerdict(
                .denied, because: "GuardPolicy \(policy) requires telemetry, but a direct write has no trace",
                advice: ["Request the change with an AgentTask."])
        }
        if let other = pipeline.ledgers.task(raising: request) {
            return WriteVerdict(.undecided, because: "AgentTask \(other.name) is changing \(other.workload)")
        }
        var gap: String?
        switch isAudited ? .outside(nil) : try await judge(underGrant: request, of: write) {
        case .decided(let verdict): return verdict
        case .outside(let reason): gap = reason
        case .joining(let grant, let reason): (request.grantChoice, gap) = (.named(grant), reason)
        }
        request = try await admission.confirmingEnds(of: request)
        let command: AgentTask? = approvedCommand(including: write.write, of: write, changes: request.changes)
        request.isApprovedRollback = command != nil
        let startsHook: Bool =
            command != nil && write.write.verb == .create && request.changes[0].isHelmHook && !write.review.isDryRun
        var (verdict, input) =
            try await startsHook ? admit(rollbackHook: request, of: write) : admit(request, of: write)
        if isAudited, verdict.outcome == .allowed, let input {
            var enforced: WriteVerdict = enforcedVerdict(on: input, of: write)
            enforced.isAudited = true
            enforced.hold = verdict.hold
            return enforced
        }
        if verdict.outcome == .approvalNeeded, let command {
            var included: WriteVerdict = WriteVerdict(.approved).titled(as: verdict)
            included.task = command.metadata.name
            return included
        }
        if verdict.outcome == .approvalNeeded || verdict.outcome == .denied, let input {
            try await confirmTotals(behind: verdict, in: write.namespace)
            verdict.advice += alternatives(to: input, outcome: verdict.outcome) + [gap].compactMap(\.self)
        }
        guard verdict.outcome == .approvalNeeded, !write.review.isDryRun else { return verdict }
        // Helm sends several writes at once, and they must find each other's task.
        return try await context.recentRequests.inTurn(of: write.command) { [verdict] in
            try await askForApproval(
                of: write, verdict, existing: earlier,
                command: context.helmCommands.rollbackCommand(
                    of: write.review.user, in: write.namespace, at: context.now()))
        }
    }

    /// The change of one write, with what it depends on in the cluster.
    func changes(of part: ObjectWrite, named name: String, in write: AgentWrite)
        async throws -> [TargetChange]
    {
        try await TargetAccess(task: write.task.key, context: context, marksTargets: false, dryRuns: nil).planning {
            try $0.changes(
                of: part, named: name, isForApproval: false,
                neighbors: write.review.subresource == "eviction" ? .ofEviction : Neighbors())
        }
    }

    /// The verdict on a request that holds and records nothing.
    func preview(_ write: AgentWrite) -> WriteVerdict {
        let plan = AdmissionRequest.NewPlan(evidence: evidence(of: write), stored: (nil, nil, nil))
        var change: ChangeRequest = context.recentTransitions.preview(
            write.request, under: context.cluster.policySetNow, at: context.now())
        change.grantChoice = .anyGrant
        let request = AdmissionRequest(writeTo: write.target.kind, write.target.metadata, change: change, plan: plan)
        // More users can read the journal, which gets the summary, than the targets.
        switch pipeline.judge(request, isStored: true, at: context.now()) {
        case .success: return WriteVerdict(.allowed)
        case .failure(.refused(let result)): return WriteVerdict(result, on: write.request, of: write)
        case .failure(.undecided(let reason)): return WriteVerdict(failingWith: reason)
        case .failure(let stop): return WriteVerdict(.undecided, because: stop.message)
        }
    }

    func problem(withAgentOf write: AgentWrite) -> WriteVerdict? {
        if case .waiting(let message)? = write.agent { return WriteVerdict(.undecided, because: message) }
        guard write.agent == nil else { return nil }
        let place = write.namespace.isEmpty ? "" : " for namespace \(write.namespace)"
        return WriteVerdict(
            .denied, because: "no admitted AgentConfig\(place) lists \(write.review.user) in spec.users",
            advice: [
                "Ask an administrator to add the namespace to spec.namespaces of your AgentConfig, or to run: interlock agent onboard"
            ])
    }

    private func protection(of write: AgentWrite) async throws -> String? {
        guard write.write.verb == .delete else { return nil }
        return try await ServerProtection(task: write.task, context: context, admission: pipeline.admission)
            .refusal(ofDeleting: write.write.target, labels: write.request.changes[0].labels)
    }

    /// - Parameter earlier: an evaluation of the same write from a moment ago.
    /// - Returns: the verdict, and what it was computed from.
    func admit(_ change: ChangeRequest, of write: AgentWrite, after earlier: GateInput? = nil) async throws -> (
        verdict: WriteVerdict, input: GateInput?
    ) {
        let now: Timestamp = earlier?.snapshot.now ?? context.now()
        var plan = AdmissionRequest.NewPlan(evidence: evidence(of: write), stored: (nil, nil, nil))
        plan.policies = write.policies
        // The API server has generated the name by now.
        if write.write.verb == .create { plan.jobs = [AgentWrite.name: write.review.key.name] }
        var request = AdmissionRequest(writeTo: write.target.kind, write.target.metadata, change: change, plan: plan)
        request.input = earlier
        let outcome: Result<(result: GateResult?, hold: WorkloadList.Hold), AdmissionStop> =
            write.review.isDryRun
            ? pipeline.preview(request, at: now).map { ($0, WorkloadList.Hold()) }
            : try await pipeline.hold(request, at: now)
        switch outcome {
        case .success(let (result, hold)):
            var verdict = result.map { WriteVerdict($0, on: change, of: write) } ?? WriteVerdict(.allowed)
            verdict.hold = hold
            return (verdict, result?.input)
        case .failure(.refused(let result)): return (WriteVerdict(result, on: change, of: write), result.input)
        case .failure(.undecided(let reason)): throw reason
        case .failure(let stop): return (WriteVerdict(.undecided, because: stop.message), nil)
        }
    }

    /// A write carries no approvals. They are on its task.
    private func evidence(of write: AgentWrite) -> ApprovalEvidence {
        ApprovalEvidence(provenance: pipeline.admission.approvals.provenance(of: write.task, .creator, nil), notes: [])
    }

    /// The verdict if all policies were enforced.
    private func enforcedVerdict(on input: GateInput, of write: AgentWrite) -> WriteVerdict {
        do throws(NotReady) {
            var result = GateResult(try input.enforced(), evidence: evidence(of: write), hidesValues: true)
            result.explain()
            return WriteVerdict(result, on: input.asked, of: write)
        } catch {
            return WriteVerdict(.undecided, because: error.description)
        }
    }

    private func alternatives(to input: GateInput, outcome: WriteOutcome) -> [String] {
        let (allowed, approvable) = Gate.largestScale(of: input, isDenied: outcome == .denied)
        var sizes = allowed.map { ["up to \($0) replicas without approval"] } ?? []
        if let approvable, approvable != allowed {
            sizes.append("up to \(approvable) replicas with approval")
        }
        guard sizes.isEmpty else { return ["What would be allowed: \(sizes.joined(separator: ", or "))."] }
        return outcome == .denied
            ? ["An approval cannot override this denial. Make a change that complies with the rule, or tell a human."]
            : []
    }
}
