import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

/// Writes into a policy's status whether it is valid, what it matches, what that costs, and recent denials.
struct PolicyReconciler: Reconciler {
    let context: ControllerContext
    let lock: AdmissionLock
    let denials: DenialLog
    let queryErrors: QueryErrors
    var writes: WriteLog = WriteLog()

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard let cached = context.cluster.policies.store[key] else {
            denials.forget(key.name)
            _ = writes.take(of: key.name)
            return .done
        }
        switch cached.content {
        case .failure(let failure):
            try await context.reportUndecodable(GuardPolicy.kind, key: key, failure: failure)
            return .waitForChange
        case .success(let policy):
            return try await report(policy)
        }
    }

    private func report(_ policy: GuardPolicy) async throws -> Outcome {
        let (generation, now) = (policy.metadata.generation, context.now())
        if policy.status.observedGeneration != generation {
            guard try await isInForce(policy) else { return .requeue }
        }
        // The cache compiles each version once. Only an outdated cache lacks this one.
        let known = context.cluster.compiledPolicy(policy.metadata.name)
        let compiled = known?.spec == policy.spec ? known ?? PolicySet.compile(policy) : PolicySet.compile(policy)
        var status = policy.status
        status.observedGeneration = generation
        let matched = context.cluster.matchedNamespaces(compiled)
        status.matchedNamespaces = matched
        status.matchedAgents = context.cluster.matchedAgents(compiled)
        let prices = context.cluster.prices(at: now)
        status.denials = denials.merged(into: policy.status.denials, of: policy.metadata.name)
        PolicyConditions.condition(
            of: compiled, matchedNamespaces: matched, currency: prices.currency,
            signerProblems: context.cluster.signerFilesNow.problems(for: policy.spec),
            idlenessQueryError: queryErrors.message(for: policy)
        )
        .set(in: &status.conditions, generation: generation, at: now)
        setTotals(of: compiled, policy, in: &status, at: now)
        var unstored = writes.take(of: policy.metadata.name)
        defer { writes.putBack(unstored, for: policy.metadata.name) }
        status.writes = (unstored.map { status.writes?.adding($0) ?? $0 } ?? status.writes)?
            .since(now + .seconds(-86_400 * (WriteStatistics.daysKept - 1)))
        guard try await context.write(status, of: policy) != .outdated else { return .requeue }
        unstored = nil
        recordEvents(of: policy, status)
        return .done
    }

    private func setTotals(
        of compiled: CompiledPolicy, _ policy: GuardPolicy, in status: inout GuardPolicyStatus, at now: Timestamp
    ) {
        let generation: Int = policy.metadata.generation
        let snapshot: Snapshot = context.cluster.lastKnownSnapshot(at: now)
        let totals: CommittedTotals
        do throws(NotReady) { totals = try compiled.totals(in: snapshot) } catch {
            status.matchedPools = compiled.totals(in: snapshot.withoutWorkloads.commitments)?.pools
            // Otherwise every new policy, and every restart, would report unknown workloads for a moment.
            if error.isBeingListed { return }
            status.gpusCommitted = nil
            status.hourlyCommitted = nil
            status.budgetUsed = nil
            status.conditions.mark(
                ConditionType.workloadsUnknown, reason: ConditionReason.sizeUnknown,
                message: snapshot.policies.limitsPods(by: compiled) ? "\(error); increases are held until then" : nil,
                generation: generation, at: now)
            return
        }
        status.matchedPools = totals.pools
        status.gpusCommitted = totals.gpus
        status.hourlyCommitted = totals.hourlyAdmitted
        let alert = BudgetAlert(policy.spec.budget, committed: totals.hourlyOfLargestScope ?? totals.hourlyAdmitted)
        status.budgetUsed = alert.used
        status.conditions.mark(
            ConditionType.budgetAlert, reason: alert.reason, message: alert.message, generation: generation, at: now)
        let overruns = totals.overruns
        status.conditions.mark(
            ConditionType.outOfBounds, reason: ConditionReason.totalExceeded,
            message: overruns.isEmpty
                ? nil
                : overruns.joined(separator: "; ") + "; the admitted nodes keep running, but no more are admitted",
            generation: generation, at: now)
        status.conditions.mark(
            ConditionType.workloadsUnknown,
            reason: totals.unknownWorkloads.isEmpty ? ConditionReason.kindUndefined : ConditionReason.sizeUnknown,
            message: Self.unknownWorkloads(in: totals), generation: generation, at: now)
    }

    /// Nil if the limits count every workload.
    private static func unknownWorkloads(in totals: CommittedTotals) -> String? {
        var parts = Array(totals.unknownWorkloads.prefix(5))
        if totals.unknownWorkloads.count > parts.count {
            parts.append("\(totals.unknownWorkloads.count - parts.count) more")
        }
        if !parts.isEmpty { parts.append("increases are held until then") }
        if !totals.undefinedKinds.isEmpty {
            let kinds = totals.undefinedKinds.map(\.rawValue).joined(separator: ", ")
            parts.append(
                "objects of \(kinds) are not counted, and limits deny changes to them; define them in spec.workloadKinds"
            )
        }
        return parts.isEmpty ? nil : parts.joined(separator: "; ")
    }

    /// Whether no change is admitted under an earlier version. Then `observedGeneration` proves that the policy is in
    /// force.
    private func isInForce(_ policy: GuardPolicy) async throws -> Bool {
        let isKnown = context.cluster.policySetNow.policies.contains {
            $0.name == policy.metadata.name && $0.spec == policy.spec
        }
        guard isKnown else { return false }
        await lock.waitForAdmissions()
        return true
    }

    private func recordEvents(of policy: GuardPolicy, _ status: GuardPolicyStatus) {
        let before = policy.status.conditions
        if let ready = status.conditions[ConditionType.ready],
            ready.reason != before[ConditionType.ready]?.reason
        {
            context.record(
                policy, reason: ready.reason, action: "Compile", note: ready.message,
                isWarning: status.conditions[ConditionType.stalled] != nil
                    || ready.reason == ConditionReason.entriesIgnored)
        }
        for type in [ConditionType.budgetAlert, ConditionType.outOfBounds, ConditionType.workloadsUnknown] {
            guard let condition = status.conditions[type], condition.reason != before[type]?.reason else { continue }
            context.record(policy, reason: type, action: "Count", note: condition.message, isWarning: true)
        }
    }
}
