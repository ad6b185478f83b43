import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

extension GuardedReconciler {
    /// Submits a direct edit for admission, and records the result.
    func judge(_ resource: Resource, _ earlier: Resource.Status, now: Timestamp) async throws -> Outcome {
        if let message = context.cluster.notReadyReason() {
            return try await writer.record(
                .undecided(NotReady(because: message)), of: resource, earlier: earlier, now: now)
        }
        var plan = try await writer.newPlan(on: resource, earlier)
        let signatures = try await SignatureRecord(checking: &plan.evidence.notes, on: resource.metadata.uid, context)
        let provenance = plan.evidence.provenance
        let refusals = try await actuator.refusals(of: resource)
        var change = try await context.withProviderFacts(
            admission.request(for: resource, askedBy: provenance, refusals: refusals), after: earlier.plan)
        try await SyncOrigin(client: context.client).describe(&change, of: resource, after: earlier.plan?.source)
        let request = AdmissionRequest(.edit, of: resource, change: change, basis: .newPlan(plan))
        let outcome = try await pipeline.admit(request, at: now) { result in
            var status = earlier
            status.use(result, generation: resource.metadata.generation, at: now)
            let assessment = result?.assessment
            var source = AdmittedBy(assessment?.plan.digest ?? "", provenance, of: resource.metadata, at: now)
            source.source = change.source
            source.recordApproval(of: assessment?.plan, change: "spec", assessment?.verdict, result?.approvals)
            return record(of: resource, status, by: source, now: now)
        } save: { status in
            try await signatures?.use(status.approvals?.given ?? [])
            return try await writer.save(admitted: status, of: resource)
        }
        switch outcome {
        case .admitted(_, let write): return write == .outdated ? .requeue : .waitForChange
        case .stopped(let stop): return try await writer.record(stop, of: resource, earlier: earlier, now: now)
        }
    }

    /// The status in which the spec is admitted. It takes effect at the next reconcile.
    func record(
        of resource: Resource, _ earlier: Resource.Status, by source: AdmittedBy, now: Timestamp
    ) -> AdmissionPipeline.Record<Resource.Status> {
        var status = admittedStatus(of: resource, earlier, by: source, now: now)
        status.set(
            ReadyState(progress: .reconciling, reason: ConditionReason.admitted, message: "admitted; taking effect"),
            generation: resource.metadata.generation, at: now)
        return (status, actuator.entry(for: resource, status: status))
    }

    /// Adopts a spec that a task wrote and holds a reservation for. If applying it needs no other write, the same
    /// status write also records the result.
    func adopt(
        _ resource: Resource, _ earlier: Resource.Status, by source: AdmittedBy, now: Timestamp
    ) async throws -> Outcome {
        var (status, entry) = record(of: resource, earlier, by: source, now: now)
        // The task may see the adoption at the API server and release its reservation before the pool cache shows it.
        // Count the adoption first, so that the cost is never unaccounted for.
        if let entry { admission.lock.assumed.add(entry.uncertain) }
        var settled = admittedStatus(of: resource, earlier, by: source, now: now)
        if let ready = actuator.immediateEffect(on: resource, &settled), let admitted = settled.admitted {
            markBounds(admitted, of: resource, &settled, now: now)
            markSettled(&settled, of: resource, ready: ready, now: now)
            status = settled
        }
        return try await writer.save(admitted: status, of: resource) == .outdated ? .requeue : .waitForChange
    }

    private func admittedStatus(
        of resource: Resource, _ earlier: Resource.Status, by source: AdmittedBy, now: Timestamp
    ) -> Resource.Status {
        var status = earlier
        status.withdrawPlan()
        status.admittedBy = source
        status.admittedBy?.since = resource.status.admittedBy.flatMap { $0.since ?? $0.at } ?? source.at
        status.admit(resource.spec, broughtBy: source.taskUID, at: now)
        return status
    }

    /// Holds a spec that an admitted task wrote until the halt is lifted.
    func waitForHalt(
        _ resource: Resource, earlier: Resource.Status, message: String, now: Timestamp
    ) async throws -> Outcome {
        try await writer.wait(
            message, reason: ConditionReason.halted, for: .seconds(60), resource, earlier: earlier, now: now)
    }
}

extension AdmittedBy {
    fileprivate init(_ plan: String, _ provenance: Provenance, of metadata: ObjectMeta, at now: Timestamp) {
        self.init()
        digest = plan
        at = now
        requester = provenance.requester
        generation = metadata.generation
    }

    /// Records what approvers agreed to, if the verdict required an approval.
    mutating func recordApproval(
        of plan: PlanStatus?, change: String, _ verdict: VerdictStatus?, _ approvals: ApprovalStatus?
    ) {
        guard verdict?.decision == .requireApproval else { return }
        isApproved = true
        record(plan?.drain(of: change, seenIn: approvals))
    }

    mutating func record(_ seen: PlanTerms.Drain?) {
        drains = seen?.nodes ?? []
        drainedWork = seen?.work ?? []
    }
}

extension AdmissionService {
    func request(for resource: some GuardedResource, askedBy provenance: Provenance, refusals: [String] = [])
        -> ChangeRequest
    {
        var requester = Planner.Requester(provenance)
        requester.coEditors = provenance.coEditors
        return context.cluster.planner(in: resource.metadata.namespace).request(
            forEditOf: resource, by: requester, problems: refusals)
    }
}
