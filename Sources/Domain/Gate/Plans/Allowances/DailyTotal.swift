import InterlockAPI
import JSON
import KubeCore

extension AllowanceBounds {
    /// Why the change exceeds `upTo.dailyTotal`; nil if it does not.
    func exceededTotal(of ceilings: Ceilings, _ offer: Offer) -> String? {
        guard let limit = ceilings.dailyTotal else { return nil }
        let source: String = "the \(limit.text) \(offer.source("upTo.dailyTotal"))"
        guard let workload = change.workload else {
            let isUnlimited: Bool = ceilings.hourly == nil && change.increase(in: request, context) != nil
            return isUnlimited ? "adds nodes to a pool, which do not count toward \(source)" : nil
        }
        // Otherwise more replicas for a service would need a person with a lease, and none without.
        let isService: Bool = workload.runsWithoutEnd(isReturning: change.repair == .revision)
        guard workload.addsGPUs, !(isService && ceilings.hourly != nil) else { return nil }
        guard workload.lease != nil || workload.duration != nil else {
            return
                "runs GPUs without an end (it has no annotation \(InterlockKey.lease), and is not a Job with activeDeadlineSeconds), and so can cost more than \(source)"
        }
        guard estimate.isKnown else { return "has an unknown cost, which can exceed \(source)" }
        let author = History.Step(.total, by: request, at: context.now)
        let earlier: History = (request.isAdmitted ? [] : context.commitments.increases).history
            .filter { $0.subject == .total && author.hasRequester(of: $0) }.within(History.day, at: context.now)
        let sum: Money = estimate.enforcedTotal + (earlier.sum?.total ?? .zero)
        guard sum > limit else { return nil }
        let others: String = earlier.steps.isEmpty ? "" : " together with other workloads of the last 24 hours"
        return "can cost \(sum.text) \(estimate.currency ?? "")\(others), more than \(source)"
    }
}

extension WorkloadChange {
    /// Whether it has GPUs before the change that nothing takes back. At zero it has none, whatever its autoscaler allows.
    ///
    /// - Parameter isReturning: to the last ready revision. While that still has ready pods, their GPUs count too.
    fileprivate func runsWithoutEnd(isReturning: Bool) -> Bool {
        let isServing: Bool = isReturning && change.state.status?["readyReplicas"].podCount ?? 0 > 0
        return !change.wakes && (most.before.gpus > 0 || most.before.hourly > .zero || isServing)
            && durationBefore == nil
            && lease?.ending.isCreated != true
            && (lease == nil ? present?.time.leaseEnd == nil : lastingShare != 0)
    }
}

extension History {
    /// Records the total of a request that is admitted without approval.
    ///
    /// - Returns: the steps that were added.
    mutating func recordTotal(of input: GateInput) -> [Step] {
        let isLimited: Bool = input.context.policies.policies.contains {
            $0.allowances.entries.contains { $0.allowance.upTo?.dailyTotal != nil }
        }
        var step = Step(.total, by: input.request, at: input.context.now)
        step.total = input.estimate.enforcedTotal
        guard isLimited, step.total > .zero else { return [] }
        record([step])
        return [step]
    }
}
