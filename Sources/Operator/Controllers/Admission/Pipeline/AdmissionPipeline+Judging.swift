import Gate
import InterlockAPI
import KubeCore
import Planning

extension AdmissionPipeline {
    /// A request that the gate lets pass.
    struct Judgment: Sendable {
        let input: GateInput
        /// Nil for a step of an admitted task.
        var result: GateResult?
    }

    /// An earlier plan and verdict. If they are the same, their explanation is reused.
    typealias Words = (plan: PlanStatus?, verdict: VerdictStatus?)

    /// Asks the gate, on a new snapshot. It writes nothing and sends no request.
    ///
    /// - Parameters:
    ///   - isStored: whether the result goes into a status, which more people can read than the targets.
    ///   - first: an earlier judgment of the same request. It stands unless a policy or a total has changed since.
    func judge(
        _ request: AdmissionRequest, isStored: Bool, after first: Judgment? = nil, reusing words: Words = (nil, nil),
        at now: Timestamp
    ) -> Result<Judgment, AdmissionStop> {
        let earlier: GateInput? = first?.input ?? request.input
        var change: ChangeRequest = request.change
        do throws(NotReady) {
            var snapshot: Snapshot = try admission.lock.assumed.snapshot(for: change.uid, at: now)
            switch request.basis {
            case .newPlan(let plan):
                // A preview has no node data, so it uses the ledgers as they were last written.
                if isStored { snapshot = ledgers.addingRecentSpend(to: snapshot, for: change) }
                let input: GateInput = try snapshot.evaluate(change, reusing: earlier)
                let known: GateResult? = input === first?.input ? first?.result : nil
                let result =
                    known ?? GateResult(input, evidence: plan.evidence, stored: plan.stored, hidesValues: isStored)
                return try conclude(result, of: request, plan, isStored: isStored, reusing: words)
            case .admittedTask(_, .waiting(let message)), .admittedTask(_, .denied(let message)):
                return .failure(.held(message, until: nil, nil))
            case .admittedTask(let purpose, .known(let agent)):
                change.agent = agent
                let input: GateInput = try snapshot.evaluate(admitted: change, reusing: earlier)
                let objection: WriteObjection? = try admission.objection(to: input, for: purpose)
                return objection.map { .failure(.held($0.message, until: nil, nil)) }
                    ?? .success(Judgment(input: input))
            }
        } catch {
            return .failure(.undecided(error))
        }
    }

    private func conclude(
        _ result: GateResult, of request: AdmissionRequest, _ plan: AdmissionRequest.NewPlan, isStored: Bool,
        reusing words: Words
    ) throws(NotReady) -> Result<Judgment, AdmissionStop> {
        var result: GateResult = result
        if let doubt = result.input.doubt, !result.standsInDoubt(after: plan.stored.plan) { throw doubt }
        // The verdict for an unknown requester or approver can differ in both directions. The API server itself names
        // the author of a direct write.
        if let doubt = plan.evidence.provenance.doubt, request.subject != .write,
            !result.isAdmitted || !result.input.lowersCost
        {
            throw NotReady(because: doubt)
        }
        if isStored, let reason = ledgers.unknownSpendReason(for: result.assessment) { throw NotReady(because: reason) }
        let settling = try unsettled(result, plan)
        if let known = words.plan, known.digest == result.assessment.plan.digest,
            words.verdict == result.assessment.verdict
        {
            result.assessment.plan.explanation = known.explanation
        } else if !isStored || !result.isAdmitted || [.task, .write].contains(request.subject) {
            // Pools and agents keep no plan after their admission, so an explanation would never be read.
            result.explain(stored: plan.stored)
        }
        if let settling { return .failure(.held(settling.message, until: settling.until, result)) }
        return result.isAdmitted ? .success(Judgment(input: result.input, result: result)) : .failure(.refused(result))
    }

    /// Why a verdict is not final yet: it would be different under a policy that has just been deleted.
    private func unsettled(_ result: GateResult, _ plan: AdmissionRequest.NewPlan) throws(NotReady)
        -> (message: String, until: Timestamp)?
    {
        let snapshot: Snapshot = result.input.snapshot
        guard let settling = context.cluster.deletedPolicies.settling(beside: snapshot.policies, at: snapshot.now)
        else {
            return nil
        }
        let earlier = GateResult(
            try snapshot.with(settling.policies).evaluate(result.input.asked), evidence: plan.evidence,
            stored: plan.stored, hidesValues: true)
        switch (result.admission, earlier.admission) {
        case (.admitted, .admitted), (.waiting, _): return nil
        case (.admitted, .waiting(_, let needs)): return (settling.message("it needs \(needs)"), settling.until)
        case (.admitted, .denied): return (settling.message(earlier.denialMessage), settling.until)
        case (.denied, .denied) where settling.isContentKnown: return nil
        case (.denied, _): return (settling.message(), settling.until)
        }
    }
}

extension GateResult {
    /// Whether the result for a decrease can be used although its amounts may be wrong. See `GateInput.doubt`.
    fileprivate func standsInDoubt(after stored: PlanStatus?) -> Bool {
        let isKnownPlan: Bool = stored == nil || stored?.digest == assessment.plan.digest
        return switch admission {
        // A plan that waited must not pass only because its amounts no longer meet a rule.
        case .admitted: isKnownPlan || assessment.verdict.decision == .requireApproval
        case .waiting: isKnownPlan
        case .denied: assessment.verdict.decision != .deny
        }
    }
}
