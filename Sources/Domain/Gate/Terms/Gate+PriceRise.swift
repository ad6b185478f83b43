import InterlockAPI

extension Gate {
    /// Why the writes of `request` exceed the terms of their admitted plan; nil if they do not.
    ///
    /// A task's own changes follow its admission at once. An agent has an hour for its writes, in which prices can rise.
    package static func priceRise(of request: ChangeRequest, since plan: PlanStatus, in context: GateContext) -> String?
    {
        // An earlier release admitted the plan, and stored no amounts for single writes.
        guard plan.terms != nil else { return nil }
        let input = GateInput(request, in: context)
        for change in input.changes {
            guard let now = input.hourlyIncrease(of: change), let currency = input.estimate.currency else { continue }
            let planned: Money? = plan.changes.first { $0.name == change.change.name }?.hourlyIncrease
            let admitted: Money = currency == plan.cost?.currency ? planned ?? .zero : .zero
            guard now > admitted else { continue }
            return
                "the write to \(change.title) now adds \(now.text) \(currency) per hour, and \(admitted.text) was admitted"
        }
        return nil
    }
}
