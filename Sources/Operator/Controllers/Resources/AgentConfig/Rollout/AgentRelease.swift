import Gate
import InterlockAPI
import KubeCore
import Planning
import Providers

/// Decides which of an agent's sessions get which revision. It writes nothing.
///
/// Every revision follows the same path: `begin`, then `proceed` through evaluations and steps. Only a revision whose
/// content has already passed takes the shortcut (`isFree`). See `docs/contributing/decisions/0005`.
struct AgentRelease {
    let agent: AgentConfig
    let admitted: AgentRevision
    /// The admitted revision, or the one before it while the admitted one is blocked.
    let newest: AgentRevision
    let blockers: ReleaseBlockers
    let facts: any ReleaseFacts
    let now: Timestamp
    var rollout: AgentRolloutStatus
    /// What the sessions have until the newest revision is complete. After that, the revision that it replaced.
    var stable: AgentRevision?

    /// Nil if the admitted revision is blocked, and no other one is known.
    init?(
        _ spec: AgentConfigSpec, of agent: AgentConfig, blockers: ReleaseBlockers, facts: any ReleaseFacts,
        at now: Timestamp
    ) {
        let admitted = AgentRevision(spec, of: agent.key)
        let stable = agent.status.earlier.map { AgentRevision($0, of: agent.key) }
        var rollout = agent.status.rollout ?? AgentRolloutStatus()
        // An older version delivered it, which had no rollouts.
        if agent.status.rollout == nil, agent.status.revision == admitted.name {
            rollout.revision = admitted.name
            rollout.content = AgentDelivery.content(of: spec)
            rollout.serve(admitted.name, from: now)
        }
        if rollout.revision == admitted.name || (blockers.halt == nil && blockers.takenName == nil) {
            newest = admitted
        } else if let last = Self.revision(rollout.revision, of: agent.key, among: [stable], facts) {
            newest = last
        } else {
            return nil
        }
        self.agent = agent
        self.admitted = admitted
        self.blockers = blockers
        self.facts = facts
        self.now = now
        self.rollout = rollout
        self.stable = stable
    }

    /// Whether the admitted revision has to wait before its release begins.
    var isBlocked: Bool { newest.name != admitted.name }

    /// The ConfigMaps for the rollout as it is now.
    var delivery: AgentDelivery {
        var delivery = AgentDelivery(agent: agent.key, uid: agent.metadata.uid, admitted: newest.spec)
        delivery.rollout = rollout
        if isBlocked { delivery.limit = admitted.spec }
        if rollout.shares.last?.stable != newest.name { delivery.stable = stable?.spec }
        return delivery
    }

    mutating func decide() async throws {
        rememberEarlierVersions()
        if rollout.revision != newest.name { begin() }
        obeyCommand()
        if rollout.phase != .completed { keepGuard() }
        if rollout.phase.isUnfinished { try await proceed() }
        if rollout.phase == .completed { rest() }
        let served = rollout.phase == .completed ? newest : stable
        rollout.riskClass = served.map { min($0.spec.riskClass, newest.spec.riskClass, admitted.spec.riskClass) }
        rollout = rollout.summarized(at: now)
    }

    func record(in status: inout AgentConfigStatus) {
        status.rollout = rollout
        status.earlier = stable?.spec
    }

    // MARK: From the first session to the last

    /// Whether the sessions have this content already, and it needs no evaluation that it did not need before.
    private var isFree: Bool {
        guard let stable, stable.content == newest.content, addedEvaluations.isEmpty else { return false }
        return blockers.reason == nil || newest.spec.riskClass <= stable.spec.riskClass
    }

    private mutating func begin() {
        let signed = AgentDelivery.content(of: newest.spec)
        let last = content(of: rollout)
        let continues = rollout.phase.isUnfinished && last == newest.content
        if continues, rollout.content == signed, keepsStep { return continueWithNewest() }
        // Record the failure now. Otherwise an edit just before the limit is reached would erase the bad measurements.
        if rollout.phase.isOpen, !continues, let metric = rollout.metrics.first(where: { $0.phase == .failing }) {
            recordFailure(
                of: last, because: "it was replaced while \(metric.name) was failing: \(metric.message ?? "")")
        }
        // The replaced rollout is no longer measured, so new sessions must not get its revision.
        if let stable { rollout.serveOnly(stable.name, at: now) }
        if last != newest.content { rollout.metrics = [] }
        if rollout.content != signed { rollout.evaluations = [] }
        // Job names contain this time, so keeping it lets a Job continue through unrelated edits.
        if rollout.phase != .evaluating || rollout.content != signed { rollout.startedAt = now }
        rollout.revision = newest.name
        rollout.content = signed
        rollout.phase = .evaluating
        rollout.step = 0
        rollout.message = nil
        if !continues, let failure, !isFree {
            rollout.phase = .rolledBack
            rollout.message = failure.reason
        }
    }

    /// Whether the rollout has a canary, and the edit changes neither its steps nor what the agent may do.
    private var keepsStep: Bool {
        guard rollout.phase.isOpen, rollout.shares.last?.canary == rollout.revision,
            let last = revision(rollout.revision)?.spec
        else { return false }
        return last.rollout == newest.spec.rollout && last.riskClass == newest.spec.riskClass
    }

    /// The same share of the sessions gets the edited revision.
    private mutating func continueWithNewest() {
        guard var share = rollout.shares.last else { return }
        share.canary = newest.name
        share.from = max(share.from ?? now, now + RolloutMachine.publication)
        rollout.revision = newest.name
        rollout.append(share)
    }

    private mutating func proceed() async throws {
        if isFree { return completeFreely() }
        var results: [EvaluationStatus] = []
        for name in neededEvaluations {
            if let result = try await facts.result(of: name, for: rollout, blocker: blockers.reason) {
                results.append(result)
            }
        }
        rollout.evaluations = results
        if let failed = results.first(where: { $0.phase == .failed }) {
            return fail(because: "evaluation \(failed.name): \(failed.message ?? "")")
        }
        let open = results.filter { $0.phase != .passed }.map { "\($0.name): \($0.message ?? "")" }
        let wait = open.isEmpty ? blockers.unknownPolicies : open.joined(separator: "; ")
        if rollout.phase == .evaluating {
            rollout.message = wait
            guard wait == nil else { return }
            rollout.phase = .progressing
            rollout.startedAt = now
            rollout.stepAt = now
        }
        await takeSteps(blocker: blockers.reason ?? wait ?? guardOverflow)
    }

    private mutating func takeSteps(blocker: String?) async {
        let plan = strictestRollout
        if let plan, !plan.steps.isEmpty {
            if let breaker = agent.status.breakers.first(where: { $0.isOpen(since: rollout.startedAt) }) {
                return fail(because: "the agent's tasks failed, and policy \(breaker.policy) stopped them")
            }
            if let analysis = plan.analysis {
                await measure(analysis)
                if let reason = metricFailure(under: analysis) { return fail(because: reason) }
            }
            rollout = RolloutMachine.advanced(rollout, by: plan, blocker: blocker ?? blockers.disabled, at: now)
            if plan != newest.spec.rollout, let message = rollout.message {
                rollout.message = message + "; the steps and metrics from before the latest edits also apply"
            }
        } else if let blocker {
            rollout.message = blocker
        } else {
            rollout.complete(from: now)
        }
        guard rollout.phase == .completed else { return }
        // The risk class counts for all sessions, and those that have begun have revisions without its evaluations.
        if plan == nil || !addedEvaluations.isEmpty { rollout.serveAll(at: now) }
        let passed = rollout.evaluations.map(\.name)
        if let failure, stable?.content != newest.content || failure.evaluations.allSatisfy(passed.contains) {
            rollout.failed.removeAll { $0 == failure }
        }
    }

    private mutating func completeFreely() {
        // A user who reverts a change in Git wants no session to keep it.
        takeBack(canaries)
        rollout.evaluations.removeAll { $0.phase != .passed }
        // The last step of the stable revision may not have begun yet.
        rollout.complete(from: max(now, rollout.shares.last?.from ?? now))
        if newest.spec.rollout == nil, blockers.reason == nil { rollout.serveAll(at: now) }
    }

    /// No release runs, so the guard of the newest revision is the one that the next release has to pass.
    private mutating func rest() {
        rememberPrevious()
        if isBlocked { stable = newest }
        rollout.guards = []
        // Labels take effect without admission. Labels that arrive with a new configuration are seen before it is
        // admitted, and must not remove the evaluations that it requires.
        let isEdited = AgentRevision(agent.spec, of: agent.key).content != newest.content
        let kept = isEdited || blockers.unknownPolicies != nil ? rollout.required : []
        rollout.required = Set(kept + facts.evaluations(of: newest.spec)).sorted()
    }

    private mutating func rememberPrevious() {
        guard let stable, stable.content != newest.content else { return }
        rollout.previous = PreviousRevision(name: stable.name, digest: SpecDigest.of(stable.spec))
    }

    /// An older version kept neither failures nor the previous revision.
    private mutating func rememberEarlierVersions() {
        if rollout.phase == .rolledBack, rollout.failed.isEmpty {
            recordFailure(of: content(of: rollout), because: rollout.message ?? "it was rolled back")
        }
        if rollout.phase == .completed, rollout.revision == newest.name { rememberPrevious() }
    }

    // MARK: Revisions by name

    func revision(_ name: String) -> AgentRevision? {
        Self.revision(name, of: agent.key, among: [newest, stable], facts)
    }

    private func content(of rollout: AgentRolloutStatus) -> String {
        revision(rollout.revision)?.content ?? rollout.content
    }

    private static func revision(
        _ name: String, of agent: ObjectKey, among known: [AgentRevision?], _ facts: any ReleaseFacts
    ) -> AgentRevision? {
        let found =
            known.compactMap(\.self).first { $0.name == name }
            ?? facts.spec(ofRevision: name).map { AgentRevision($0, of: agent) }
        return found?.name == name ? found : nil
    }
}

extension OpenBreaker {
    /// Whether tasks that failed after this time opened it.
    fileprivate func isOpen(since start: Timestamp?) -> Bool {
        guard isOpen, let openedAt, let start else { return false }
        return openedAt >= start
    }
}
