import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

/// The state of the checks after one change, or after all changes.
enum ChecksState: Sendable, Hashable {
    case passed
    case failed(String)
    /// - Parameter lackingSince: since when no check is outside its limits and one has no data; nil otherwise.
    case waiting(String, lackingSince: Timestamp?, next: Timestamp)

    /// Combines several groups of checks. Each keeps its own time without data, so that a failing task check does not
    /// hide a policy check that has no data.
    init(_ states: [ChecksState]) {
        var messages: [String] = []
        var lacking: [Timestamp] = []
        var times: [Timestamp] = []
        for state in states {
            switch state {
            case .passed: continue
            case .failed:
                self = state
                return
            case .waiting(let message, let since, let next):
                messages.append(message)
                lacking += since.map { [$0] } ?? []
                times.append(next)
            }
        }
        self =
            times.min().map { .waiting(messages.joined(separator: "; "), lackingSince: lacking.min(), next: $0) }
            ?? .passed
    }
}

extension TaskReconciler {
    /// Measures the values before the change, for checks that compare with them. Returns why one is unknown.
    ///
    /// - Parameter change: the change that is about to begin; nil before the first one.
    func measureBaselines(
        before change: String?, of task: AgentTask, _ status: inout AgentTaskStatus, now: Timestamp
    ) async -> (message: String?, isMeasured: Bool) {
        var isMeasured = false
        for admitted in status.admission?.checks ?? []
        where admitted.change == change && admitted.check.noWorseThan != nil {
            guard let index = status.checks.firstIndex(where: { $0.name == admitted.name }),
                status.checks[index].baseline == nil
            else { continue }
            switch await value(of: admitted, for: task, now) {
            case .known(let value):
                status.checks[index].baseline = "\(value)"
                isMeasured = true
            case .unknown(let reason):
                return ("check \(admitted.name) needs the value before the change: \(reason)", isMeasured)
            }
        }
        return (nil, isMeasured)
    }

    /// Measures the task's own checks that are due.
    ///
    /// - Parameter change: the change that is done; nil after all changes.
    func measureChecks(
        after change: String?, of task: AgentTask, _ status: inout AgentTaskStatus, now: Timestamp
    ) async -> ChecksState {
        let own = (status.admission?.checks ?? []).filter { $0.change == change && !$0.isOfPolicy }
        return await measure(own, of: task, &status, now: now)
    }

    func measure(
        _ checks: [AdmittedCheck], of task: AgentTask, _ status: inout AgentTaskStatus, now: Timestamp
    ) async -> ChecksState {
        var open: [(status: CheckStatus, next: Timestamp)] = []
        for admitted in checks {
            guard let index = status.checks.firstIndex(where: { $0.name == admitted.name }) else { continue }
            let content = admitted.check
            let progress = admitted.isOfPolicy ? status.progress : nil
            var check = CheckMachine.current(status.checks[index], content, progress: progress, at: now)
            if let due = CheckMachine.nextMeasurement(check, content), due <= now {
                check = CheckMachine.measured(
                    check, check: content, value: await value(of: admitted, for: task, now), at: now)
                check = CheckMachine.current(check, content, progress: progress, at: now)
            }
            if check.phase != status.checks[index].phase { status.session?.lastProgressAt = now }
            status.checks[index] = check
            if check.phase == .failed { return .failed("check \(check.name) failed: \(check.message ?? "")") }
            if let next = CheckMachine.nextMeasurement(check, content) { open.append((check, next)) }
        }
        guard let next = open.map(\.next).min() else { return .passed }
        let messages = open.map { "\($0.status.name): \($0.status.message ?? $0.status.phase.rawValue)" }
        let lacking = open.filter { $0.status.phase == .unknown }.compactMap(\.status.since).min()
        let isFailing = open.contains { $0.status.phase == .failing }
        return .waiting(
            "waiting for checks; " + messages.joined(separator: "; "), lackingSince: isFailing ? nil : lacking,
            next: next
        )
    }

    /// Checks the result of a task that makes no more changes.
    func verify(_ task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async -> Update {
        var update = Update(status: earlier)
        let generation = task.metadata.generation
        if let term = earlier.lease?.term, task.spec.lease != nil, term.hasEnded(at: now) {
            update.status.enter(
                .failed, message: "the lease ended before the checks had passed", generation: generation, at: now)
            return update
        }
        var states = [await measure(earlier.policyChecks, of: task, &update.status, now: now)]
        if earlier.failure == nil { states.append(await measureChecks(after: nil, of: task, &update.status, now: now)) }
        let prefix = earlier.failure.map { "\($0); " } ?? ""
        switch ChecksState(states) {
        case .passed:
            if let failure = earlier.failure {
                update.status.enter(.failed, message: failure, generation: generation, at: now)
            } else {
                succeed(task, &update, now: now)
            }
        case .failed(let reason):
            update.status.enter(.failed, message: prefix + reason, generation: generation, at: now)
        case .waiting(let message, let since, let next):
            if update.status.rollBackWithoutData(since: since, of: task, at: now) { return update }
            let isStalled = update.status.missingDataRule(since: since, at: now) != nil
            update.status.enter(
                isStalled ? .stalled : .verifying,
                message: prefix
                    + (isStalled ? "the changes remain in place until data arrives or a user intervenes; " : "")
                    + message,
                generation: generation, at: now)
            update.outcome = .after(max(next - now, .seconds(1)))
        }
        return update
    }

    private func value(of admitted: AdmittedCheck, for task: AgentTask, _ now: Timestamp) async -> MeasuredValue {
        if let object = admitted.check.object {
            return await value(of: object, for: task, isOfPolicy: admitted.isOfPolicy)
        }
        return await checks?.value(of: admitted.check, isOfTask: !admitted.isOfPolicy, at: now)
            ?? .unknown("this process does not run checks")
    }
}

extension AgentTaskStatus {
    /// What the policies say about checks that have had no data for too long; nil if it is not too long yet.
    fileprivate func missingDataRule(since: Timestamp?, at now: Timestamp) -> OnMissingData? {
        let rule = admission?.onMissingData ?? OnMissingData()
        return since.map { $0 + rule.after.duration <= now } ?? false ? rule : nil
    }

    /// Rolls the changes back if the policies ask for that, and returns whether they do.
    mutating func rollBackWithoutData(since: Timestamp?, of task: AgentTask, at now: Timestamp) -> Bool {
        guard let rule = missingDataRule(since: since, at: now), rule.action == .rollback else { return false }
        rollBack(
            because: "the checks had no data for \(rule.after)", isLeased: task.spec.leasesPools,
            generation: task.metadata.generation, at: now)
        return true
    }
}
