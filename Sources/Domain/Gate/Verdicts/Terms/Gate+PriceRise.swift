import InterlockAPI
import JSON

extension Gate {
    /// Why the writes of a request exceed the terms of their admitted plan; nil if they do not.
    ///
    /// A task's own changes follow its admission at once. An agent has an hour for its writes, in which prices can rise.
    package static func priceRise(of input: GateInput, since plan: PlanStatus, approvedIn approvals: ApprovalStatus?)
        -> String?
    {
        // An earlier release admitted the plan, and stored no amounts for single writes.
        guard plan.terms != nil else { return nil }
        for change in input.changes {
            guard let now = input.hourlyIncrease(of: change), let currency = input.estimate.currency else { continue }
            let planned: Money? = plan.changes.first { $0.name == change.change.name }?.hourlyIncrease
            // The price may have fallen before the admission. Terms have only a total, so this works for a single write.
            let seen: [PlanTerms] = plan.changes.count { $0.verb != nil } == 1 ? plan.terms(approvedIn: approvals) : []
            let approved: Money? = seen.map { $0.hourlyIncrease ?? .zero }.min()
            let admitted: Money = currency == plan.cost?.currency ? max(planned ?? .zero, approved ?? .zero) : .zero
            guard now > admitted else { continue }
            return
                "the write to \(change.title) now adds \(now.text) \(currency) per hour, and \(admitted.text) was admitted"
        }
        return nil
    }
}

extension GateInput {
    /// The most that a part of a direct write can add per hour when it arrives; nil for any other change.
    ///
    /// A workload and its autoscaler have one price in a plan, but their writes arrive one at a time, and in any order.
    func mostHourlyIncrease(ofWrite decoded: DecodedChange) -> Money? {
        let change: TargetChange = decoded.change
        guard change.direct != nil || change.through != nil else { return nil }
        var alone: ChangeRequest = asked
        alone.changes.removeAll { $0.stepName != change.stepName }
        guard alone.changes.contains(where: { $0.direct != nil }) else { return nil }
        func isSameTarget(_ other: DecodedChange) -> Bool {
            other.change.kind == change.kind && other.change.target == change.target
        }
        var requests: [ChangeRequest] = changes.count(where: isSameTarget) > 1 ? [alone] : []
        if change.through != nil,
            let spec = changes.first(where: { isSameTarget($0) && $0.change.through == nil })?.change.after
        {
            let isNew: Bool = alone.changes.first?.before == nil
            alone.changes = alone.changes.map { $0.name == change.name ? $0.scaling(spec, byNewAutoscaler: isNew) : $0 }
            requests.append(alone)
        }
        let inputs: [GateInput] = [self] + requests.map { GateInput($0, in: context, hasTotals: false) }
        return inputs.flatMap { $0.changes.filter(isSameTarget).compactMap($0.hourlyIncrease) }.max()
    }
}

extension TargetChange {
    /// The change through an autoscaler once its workload has this spec. A chart that adds an autoscaler first resets the replicas.
    fileprivate func scaling(_ spec: JSONValue, byNewAutoscaler isNew: Bool) -> TargetChange {
        var later: TargetChange = self
        (later.before, later.after) = (spec, spec)
        later.after?["replicas"] = after?["replicas"]
        if isNew {
            later.state.minReplicasBefore = spec["replicas"].podCount ?? 1
        } else {
            later.before?["replicas"] = before?["replicas"]
        }
        return later
    }
}
