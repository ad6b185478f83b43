import Gate
import InterlockAPI
import KubeCore
import Planning

extension AgentTaskStatus {
    static func progress(of phase: TaskPhase) -> ReadyState.Progress {
        switch phase {
        case .planning, .awaitingApproval, .applying, .verifying, .rollingBack: .reconciling
        case .denied, .failed, .rolledBack, .stalled: .stalled
        case .succeeded: .ready
        case .suspended: .paused
        }
    }

    /// Sets the phase with its message and conditions.
    mutating func enter(_ phase: TaskPhase, message: String, needs: String? = nil, generation: Int, at now: Timestamp) {
        if self.phase != phase { session?.lastProgressAt = now }
        self.phase = phase
        self.message = message
        self.needs = needs
        held = false
        observedGeneration = generation
        ReadyState(progress: Self.progress(of: phase), reason: phase.rawValue, message: message)
            .set(in: &conditions, generation: generation, at: now)
    }

    /// Ends a task whose direct writes no longer fit their targets.
    mutating func outdate(because cause: String, generation: Int, at now: Timestamp) {
        let message: String = WriteMachine.outdated(because: cause)
        enter(.failed, message: message, generation: generation, at: now)
        ReadyState(progress: .stalled, reason: ConditionReason.outdated, message: message).set(
            in: &conditions, generation: generation, at: now)
    }

    /// Enters a phase in which the task is held by a temporary condition.
    mutating func hold(
        in phase: TaskPhase, because reason: String, until end: Timestamp? = nil, needs: String? = nil, generation: Int,
        at now: Timestamp
    ) {
        enter(
            phase, message: "\(TemporaryDenial(until: end).beginning): \(reason)", needs: needs, generation: generation,
            at: now)
        held = true
    }

    /// Removes the admission. Unfinished steps start again, except those that have a Job.
    mutating func withdrawAdmission() {
        if let admission {
            interrupted = admission.targets.filter { $0.operation == .apply }.map { target in
                var short = target
                short.spec = nil
                return short
            }
        }
        admission = nil
        failure = nil
        for index in steps.indices where steps[index].phase != .done && steps[index].job == nil {
            steps[index] = StepStatus(name: steps[index].name)
        }
    }

    /// One step for each change. A step with a Job stays, so that the Job runs once.
    mutating func resetSteps(to changes: [String]) {
        steps = changes.map { name in steps.first { $0.name == name && $0.job != nil } ?? StepStatus(name: name) }
    }

    /// Stops waiting for the Jobs that have not ended. The reconciler then deletes them.
    mutating func abandonJobs() {
        for job in steps.compactMap(\.job) where job.endedAt == nil && !endingJobs.contains(job.name) {
            endingJobs.append(job.name)
        }
    }

    /// Records the admitted plan. As soon as this is written, the targets may adopt it.
    mutating func admit(
        _ assessment: Assessment, approvals: ApprovalStatus, spec: AgentTaskSpec, targets: [AdmittedTarget],
        at now: Timestamp
    ) {
        var admission = TaskAdmission()
        admission.digest = assessment.plan.digest
        admission.at = now
        admission.hourlyDelta = assessment.plan.cost?.hourlyDelta ?? .zero
        admission.targets = targets.map { $0.resuming(interrupted) }
        interrupted = []
        admission.stuckAfter = assessment.autonomy.compactMap(\.limits.stuckAfter).min { $0.duration < $1.duration }
        // Interlock does not store the previous values of direct writes, so it could not roll back after a failed
        // check.
        admission.checks = spec.isAppliedByRequester ? [] : CheckRules.admitted(spec, assessment.verification)
        admission.onMissingData = CheckRules.onMissingData(assessment.verification)
        // If the task was replanned after its first change, keep the baseline values from before that change.
        resetSteps(to: targets.map(\.change))
        let done = steps.filter { $0.phase == .done }.map(\.name)
        checks = admission.checks.map { check in
            let earlier = checks.first { $0.name == check.name }
            if let earlier, check.change.map(done.contains) == true { return earlier }
            var status = CheckStatus(name: check.name)
            status.baseline = earlier?.baseline
            return status
        }
        self.admission = admission
        self.approvals = approvals.markingUsed()
    }
}

extension AdmittedTarget {
    /// Keeps the previous values from an interrupted run that already made this change. The new plan then shows no
    /// diff, so a rollback would otherwise have nothing to restore.
    fileprivate func resuming(_ interrupted: [AdmittedTarget]) -> AdmittedTarget {
        guard operation == .apply, earlierDigest == after,
            let first = interrupted.first(where: { $0.target == target && $0.after == after }),
            first.uid == nil || first.uid == uid, first.earlierDigest != first.after
        else { return self }
        var resumed = self
        resumed.isResumed = true
        resumed.wasCreated = first.uid == nil ? true : first.wasCreated
        resumed.earlier = first.earlier
        resumed.sealed = first.sealed
        resumed.tolerated = first.tolerated
        return resumed
    }
}
