import Gate
import InterlockAPI
import KubeCore

extension AdmissionPipeline {
    /// Asks the gate, from the caches. It writes nothing and sends no request.
    ///
    /// - Parameters:
    ///   - isStored: whether the result goes into a status, which more people can read than the targets.
    ///   - words: an earlier plan and verdict. If they are the same, their explanation is reused.
    /// - Returns: the result for a new plan that passes; nil for a step of an admitted task that passes.
    func judge(
        _ request: AdmissionRequest, isStored: Bool,
        reusing words: (plan: PlanStatus?, verdict: VerdictStatus?) = (nil, nil), at now: Timestamp
    ) -> Result<GateResult?, AdmissionStop> {
        if let reason = context.cluster.notReadyReason() { return .failure(.undecided(reason)) }
        let plan: AdmissionRequest.NewPlan
        switch request.basis {
        case .newPlan(let new): plan = new
        case .admittedTask(let purpose, let agent):
            let objection = admission.objection(to: request.change, for: purpose, agent: agent, at: now)
            return objection.map { .failure(.held($0.message, until: nil, nil)) } ?? .success(nil)
        }
        let gate = gateContext(for: request, isStored: isStored, at: now)
        return judge(request, plan, in: gate, isStored: isStored, reusing: words)
    }

    /// Judges a new plan on a snapshot. The caches keep changing meanwhile, so only the snapshot knows what it lacks.
    func judge(
        _ request: AdmissionRequest, _ plan: AdmissionRequest.NewPlan, in gate: GateContext, isStored: Bool,
        reusing words: (plan: PlanStatus?, verdict: VerdictStatus?)
    ) -> Result<GateResult?, AdmissionStop> {
        var result = GateResult(
            request.change, in: gate, evidence: plan.evidence, stored: plan.stored, hidesValues: isStored)
        if isStored, let reason = ledgers.unknownSpendReason(for: result.assessment) {
            return .failure(.undecided(reason))
        }
        // Otherwise every start of a controller would show the pending plans as denied for a moment.
        if isStored, result.assessment.verdict.rules.contains(where: { $0.kind == .unknownWorkload }),
            let kind = gate.commitments.existing.kindBeingListed
        {
            return .failure(.undecided("waiting until the objects of kind \(kind.rawValue) have been listed"))
        }
        let settling = unsettled(result, of: request, plan, in: gate)
        if let known = words.plan, known.digest == result.assessment.plan.digest,
            words.verdict == result.assessment.verdict
        {
            result.assessment.plan.explanation = known.explanation
        } else if !isStored || !result.isAdmitted || [.task, .write].contains(request.subject) {
            // Pools and agents keep no plan after their admission, so an explanation would never be read.
            result.explain(request.change, in: gate, stored: plan.stored)
        }
        if let settling { return .failure(.held(settling.message, until: settling.until, result)) }
        return result.isAdmitted ? .success(result) : .failure(.refused(result))
    }

    /// A preview has no node data, so it uses the ledgers as they were last written.
    func gateContext(for request: AdmissionRequest, isStored: Bool, at now: Timestamp) -> GateContext {
        isStored
            ? ledgers.gateContext(for: request.change, at: now)
            : admission.lock.assumed.gateContext(for: request.change.uid, at: now)
    }

    /// Why a verdict is not final yet: it would be different under a policy that has just been deleted.
    private func unsettled(
        _ result: GateResult, of request: AdmissionRequest, _ plan: AdmissionRequest.NewPlan, in gate: GateContext
    ) -> (message: String, until: Timestamp)? {
        guard let settling = context.cluster.deletedPolicies.settling(beside: gate.policies, at: gate.now) else {
            return nil
        }
        let earlier = GateResult(
            request.change, in: gate.with(settling.policies), evidence: plan.evidence, stored: plan.stored,
            hidesValues: true)
        switch (result.admission, earlier.admission) {
        case (.admitted, .admitted), (.waiting, _): return nil
        case (.admitted, .waiting(_, let needs)): return (settling.message("it needs \(needs)"), settling.until)
        case (.admitted, .denied): return (settling.message(earlier.denialMessage), settling.until)
        case (.denied, .denied) where settling.isContentKnown: return nil
        case (.denied, _): return (settling.message(), settling.until)
        }
    }
}
