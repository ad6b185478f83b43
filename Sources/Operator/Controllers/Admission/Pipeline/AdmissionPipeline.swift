import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// The only code that admits a change. Every subject takes the same steps in the same order.
struct AdmissionPipeline: Sendable {
    let admission: AdmissionService
    let ledgers: Ledgers

    var context: ControllerContext { admission.context }
    var autonomy: AgentAutonomy { AgentAutonomy(context: context, lock: admission.lock) }

    /// The status that stores an admission, and what the admission adds to limits and budgets.
    typealias Record<Stored> = (status: Stored, entry: AssumedAdmissions.Entry?)

    /// Admits a request, or returns why it cannot. Throws `ControllerError` if the decision was based on stale data.
    ///
    /// - Parameters:
    ///   - record: is called under the lock with the deciding result, which is nil for a step of an admitted task.
    ///   - save: writes the status, with the version of the object that the request was made from.
    func admit<Stored: Sendable>(
        _ request: AdmissionRequest, at now: Timestamp, record: (GateResult?) throws -> Record<Stored>,
        save: (Stored) async throws -> StatusWrite
    ) async throws -> AdmissionOutcome<Stored> {
        switch try await pass(request, at: now, record: record, save: save) {
        case .success(let (passed, write)): return .admitted(passed.status, write)
        case .failure(let stop): return .stopped(stop)
        }
    }

    /// Admits a direct write. It has no status, so only the ledger holds what it adds, until `Ledgers.release` finds that
    /// the API server did not store it.
    func hold(_ request: AdmissionRequest, at now: Timestamp) async throws -> Result<
        (result: GateResult?, hold: WorkloadList.Hold), AdmissionStop
    > {
        try await pass(request, at: now, record: { _ in ((), nil) }, save: { .written }).map {
            ($0.0.result, $0.0.hold)
        }
    }

    private struct Passed<Stored: Sendable>: Sendable {
        let status: Stored
        let result: GateResult?
        var hold: WorkloadList.Hold = WorkloadList.Hold()
        /// The write of the workload ledger that must succeed before the request passes.
        var receipt: WorkloadLedger.Receipt?
    }

    private func pass<Stored: Sendable>(
        _ request: AdmissionRequest, at now: Timestamp, record: (GateResult?) throws -> Record<Stored>,
        save: (Stored) async throws -> StatusWrite
    ) async throws -> Result<(Passed<Stored>, StatusWrite), AdmissionStop> {
        guard context.role.contains(.admitting) else {
            throw TerminalError(ControllerError.notAdmitting("\(request.holder.kind.kind) \(request.holder.key)"))
        }
        await context.cluster.workloads.refreshUnwatched()
        var (request, hasPassed) = (request, false)
        let (recent, policies): (RecentTransitions, PolicySet) = (
            context.recentTransitions, context.cluster.policySetNow
        )
        request.change =
            request.awaitsWrites
            ? recent.preview(request.change, under: policies, at: now)
            : recent.reserve(request.change, under: policies, at: now)
        defer { recent.settle(request.change, hasPassed: hasPassed && !request.awaitsWrites) }
        // 1. Most requests need approval or are denied, and need neither the lock nor the API server.
        let first: Judgment
        switch judge(request, isStored: true, at: now) {
        case .success(let result): first = result
        case .failure(let stop):
            recordJudgement(stop.result, of: request, at: now)
            return .failure(stopped(stop, request, at: now))
        }
        // 2. Record what the policies require in the journal.
        recordJudgement(first.result, of: request, at: now)
        if let result = first.result, let message = await missingRecord(for: request, result.assessment) {
            return .failure(.held(message, until: nil, result))
        }
        // 3. Confirm the caches with the API server wherever stale data could let the request through.
        guard try await admission.knowsAllPolicies(request.newPlan?.policies) else {
            throw ControllerError.outdatedPolicies
        }
        try await request.newPlan?.confirmEvidence()
        // 4. Another change may have been admitted since step 1, so only the decision under the lock counts.
        let (decided, write) = try await admission.lock.admitting {
            try await decideAndReserve(request, after: first, at: now, record)
        } waitingFor: { decided in
            try await decided.get().receipt?.wait()
        } then: { decided in
            try await save(decided.get().status)
        }
        switch decided {
        case .failure(let stop): return .failure(stopped(stop, request, at: now))
        case .success(let passed):
            hasPassed = write == .written
            if hasPassed { recordVerdict(passed.result, of: request, at: now) }
            return .success((passed, write ?? .outdated))
        }
    }

    /// What `admit` would decide, without the lock and without any write.
    ///
    /// - Returns: the gate's result, and what would hold the request although the gate admits it.
    func preview(_ request: AdmissionRequest, at now: Timestamp) -> Result<GateResult?, AdmissionStop> {
        var request: AdmissionRequest = request
        request.change = context.recentTransitions.preview(request.change, under: context.cluster.policySetNow, at: now)
        return judge(request, isStored: false, at: now).map(\.result).flatMap { result in
            guard let result, let task = request.newPlan?.task,
                let hold = autonomy.foreseenHold(of: task, under: result.assessment.autonomy, at: now)
            else { return .success(result) }
            return .failure(.held(hold.message, until: hold.until, result))
        }
    }

    private typealias Decided<Stored: Sendable> = Result<Passed<Stored>, AdmissionStop>

    private func decideAndReserve<Stored: Sendable>(
        _ request: AdmissionRequest, after first: Judgment, at now: Timestamp,
        _ record: (GateResult?) throws -> Record<Stored>
    ) async throws -> AdmissionLock.Decision<Decided<Stored>> {
        // Open the ledgers before the decision, so that the reservation fails if they change in the meantime. A step of
        // an admitted task reserves nothing new.
        let plan = request.newPlan
        if let plan, let task = plan.task { try requireSoleUse(of: plan.targets, by: task) }
        let budgets = plan == nil ? [] : try await ledgers.openLedgers(for: request.change, at: now)
        let workloads = plan == nil ? nil : try ledgers.workloadLedger(for: request.change)
        let words: Words = (first.result?.assessment.plan, first.result?.assessment.verdict)
        let judgment: Judgment
        switch judge(request, isStored: true, after: first, reusing: words, at: now) {
        case .success(let passed): judgment = passed
        case .failure(let stop): return .stop(.failure(stop))
        }
        let result: GateResult? = judgment.result
        let (status, entry) = try record(result)
        var passed = Passed(status: status, result: result)
        func admitted() -> AdmissionLock.Decision<Decided<Stored>> {
            let arrivals: [NodeLoads.Arrival] = request.awaitsWrites ? [] : judgment.input.arrivals
            context.cluster.workloads.updateNodeLoads { $0.expect(arrivals, at: now) }
            return .admit(.success(passed), entry)
        }
        if plan == nil, request.subject == .write {
            passed.receipt = try await ledgers.recordLeases(of: judgment.input, names: request.createdNames)
        }
        guard let plan, let assessment = result?.assessment else { return admitted() }
        let isApproved = assessment.verdict.decision == .requireApproval
        if workloads == nil {
            try await ledgers.createWorkloadLedger(ifNeededBy: judgment.input, isApproved: isApproved)
        }
        if let task = plan.task, let hold = try await autonomy.begin(task, under: assessment.autonomy, at: now) {
            return .stop(.failure(.held(hold.message, until: hold.until, result)))
        }
        try await ledgers.reserve(assessment.plan.digest, for: request.holder, in: budgets, at: now)
        if let workloads {
            (passed.hold, passed.receipt) = try ledgers.count(
                judgment.input, isApproved: isApproved, jobs: plan.jobs, in: workloads)
        }
        return admitted()
    }

    /// Throws if another task for one of the targets was admitted after the plan was made.
    private func requireSoleUse(of targets: [ChangeTarget], by task: AgentTask) throws {
        for target in targets where !target.kind.isOwn {
            guard admission.lock.assumed.task(changing: target, besides: task) == nil else {
                throw ControllerError.outdatedRead("\(target.kind.name) \(target.name)")
            }
        }
    }

    private func missingRecord(for request: AdmissionRequest, _ assessment: Assessment) async -> String? {
        if let task = request.newPlan?.task, let message = context.missingTelemetry(of: task) { return message }
        return await context.missingEvidence(for: assessment)
    }

    private func stopped(_ stop: AdmissionStop, _ request: AdmissionRequest, at now: Timestamp) -> AdmissionStop {
        if case .refused(let result) = stop { recordVerdict(result, of: request, at: now) }
        return stop
    }

    private func recordJudgement(_ result: GateResult?, of request: AdmissionRequest, at now: Timestamp) {
        guard let result else { return }
        context.recordJudgement(
            request.change, result: result, of: request.holder.kind, metadata: request.metadata, at: now)
    }

    private func recordVerdict(_ result: GateResult?, of request: AdmissionRequest, at now: Timestamp) {
        guard let result else { return }
        admission.publish(
            VerdictEvent(
                namespace: request.change.namespace, group: context.group(of: result, on: request, at: now),
                denials: admission.denials(in: result.assessment, of: request.holder.kind, request.metadata, at: now)))
    }
}

extension AdmissionRequest {
    /// The admission of a request for direct writes starts and stops no pod. Each write is judged again, if it ever comes.
    fileprivate var awaitsWrites: Bool { subject == .task && newPlan?.task?.spec.writes.isEmpty == false }
}
