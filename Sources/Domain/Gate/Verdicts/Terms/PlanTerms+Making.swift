import Findings
import InterlockAPI
import JSON

extension PlanTerms {
    /// The terms of a plan, with their digest.
    init(of plan: PlanStatus, intent: String, rules verdicts: [RuleVerdict], surge: Finding? = nil) {
        self.init()
        self.intent = intent
        rules = Set(
            verdicts.map {
                [$0.name.description, $0.decision.rawValue, $0.content].compactMap(\.self).joined(separator: " ")
            }
        ).sorted()
        if let cost = plan.cost {
            currency = cost.currency
            hourlyBefore = cost.hourlyBefore
            hourlyAfter = cost.hourlyAfter
            hourlyIncrease = max(.zero, cost.peakHourlyDelta ?? cost.hourlyDelta)
            hourlyOverlap = cost.hourlyOverlap
            // Whether a workload has an end is part of the intent.
            isUnlimited = cost.worstCase == nil && cost.unnoticed == nil ? true : nil
        }
        isCostUnknown = plan.unknownCost == nil ? nil : true
        losses =
            plan.changes.flatMap { change in
                change.effects.filter { $0.type == .dataLost || $0.type == .workLost }.flatMap(\.degrees).map {
                    "\(change.name) \($0)"
                }
            }.withoutRepetition + (verdicts.contains(where: \.isAboutPreemption) ? [Finding.preemptionCode] : [])
        for effect in plan.changes.flatMap(\.effects) { remainingPods.merge(effect.breaches, uniquingKeysWith: min) }
        surgeGPUs = surge?.surgeGPUs
        drains = plan.changes.compactMap { change in
            guard let evictions = change.evictions else { return nil }
            var drain = Drain()
            drain.change = change.name
            drain.count = evictions.nodes
            drain.nodes = evictions.nodeNames
            drain.work = evictions.work
            return drain
        }
        digest = ContentDigest.sha256(covered.json)
    }

    /// What the digest covers. Pods come and go all the time, so the names of nodes and work are left out: a digest
    /// with them would ask the approvers again and again.
    var covered: PlanTerms {
        var terms = self
        terms.digest = ""
        for index in drains.indices {
            terms.drains[index].nodes = []
            terms.drains[index].work = []
        }
        return terms
    }

    /// Whether a person who agreed to `seen` has agreed to these terms: they ask for the same, under no other rule, and
    /// neither cost more, nor lose more, nor exceed a limit further, nor drain more busy nodes.
    package func isWithin(_ seen: PlanTerms) -> Bool {
        let (increase, overlap) = (hourlyIncrease ?? .zero, hourlyOverlap ?? .zero)
        return intent == seen.intent && Set(rules).isSubset(of: seen.rules) && Set(losses).isSubset(of: seen.losses)
            && (currency == seen.currency || increase == .zero && overlap == .zero)
            && increase <= seen.hourlyIncrease ?? .zero && overlap <= seen.hourlyOverlap ?? .zero
            && (isUnlimited != true || seen.isUnlimited == true)
            && (isCostUnknown != true || seen.isCostUnknown == true)
            && remainingPods.allSatisfy { $0.value >= seen.remainingPods[$0.key] ?? .max }
            && surgeGPUs ?? 0 <= seen.surgeGPUs ?? 0
            && drains.allSatisfy { $0.count <= seen.drain(of: $0.change)?.count ?? 0 }
    }

    func drain(of change: String) -> Drain? { drains.first { $0.change == change } }

    /// These terms, for a digest that has been shown before. An approval does not say which of the two plans
    /// its author read, so only the nodes and the work of both count as seen.
    func continuing(_ shown: PlanTerms) -> PlanTerms {
        var terms = self
        terms.digest = shown.digest
        for (index, drain) in drains.enumerated() {
            let earlier = shown.drain(of: drain.change) ?? Drain()
            terms.drains[index].nodes = drain.nodes.filter(earlier.nodes.contains)
            terms.drains[index].work = drain.work.compactMap { work in
                earlier.work.first(where: work.isSame).map { $0.gpus <= work.gpus ? $0 : work }
            }
        }
        return terms
    }
}

extension PlanStatus {
    /// The terms of each plan that an approval names and for which it counts.
    func terms(approvedIn approvals: ApprovalStatus?) -> [PlanTerms] {
        let named = Set((approvals?.given ?? []).filter(\.counts).map(\.digest))
        return ((terms.map { [$0] } ?? []) + (approvals?.terms ?? [])).filter {
            named.contains(DigestDigits.whole($0.digest))
        }
    }

    /// The busy nodes and the work of one change that all approvers of the admitted plan saw.
    package func drain(of change: String, seenIn approvals: ApprovalStatus?) -> PlanTerms.Drain? {
        // Without terms, an earlier release admitted the plan. It did not record which work the approvers saw.
        terms.flatMap { self.terms(approvedIn: approvals).reduce($0) { $0.continuing($1) }.drain(of: change) }
    }
}

extension PlannedEffect {
    /// What an approval of this effect covers. Somebody who accepts fewer ready pods has not accepted that none is left.
    var degrees: [String] {
        [type.rawValue] + (isOutage == true ? ["Outage"] : []) + [otherOutage?.rawValue].compactMap(\.self)
            // Anybody can come to depend on the target later, so an approval covers only the objects that it names.
            + dependents + affected
    }

    /// The degrees that concern all the workloads of a disruption budget or a Service.
    var sharedDegrees: [String] {
        remainingPods != nil || otherOutage == .service ? affected + [otherOutage?.rawValue].compactMap(\.self) : []
    }

    /// As in `PlanTerms.remainingPods`.
    var breaches: [String: Int] {
        guard let budget = affected.first, let remainingPods else { return [:] }
        return [budget: remainingPods]
    }
}

extension FoundEffect {
    /// Whether it goes no further than the effects that a plan shows for the same target.
    ///
    /// - Parameter accepted: degrees of loss that other changes of the plan show.
    func isCovered(by shown: [PlannedEffect], or accepted: Set<String> = []) -> Bool {
        // A ConfigMap can restart several workloads, and the loss of one does not cover that of another.
        accepted.union(shown.filter { $0.text.hasPrefix(cause) }.flatMap(\.degrees)).isSuperset(of: effect.degrees)
            // The plans of earlier releases have only the text of an effect.
            || shown.contains { $0.text == effect.text && $0.dependents == effect.dependents && $0.affected.isEmpty }
    }
}
