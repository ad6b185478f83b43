import CEL
import InterlockAPI
import JSON
import KubeCore

extension RuleCost {
    /// The amounts of the budget, what was spent of them, and the cost before and after the request.
    ///
    /// An unknown amount is an error if an expression reads it, so a rule that needs it denies.
    static func budget(of policy: CompiledPolicy, input: GateInput) -> Value {
        guard let budget = policy.spec?.budget else { return .null }
        let scope = input.request.scope(budget.division, of: policy)
        let total = PolicyTotal(of: policy, .cost, for: scope ?? .all, input: input)
        if let problem = total.problem ?? total.unknownIncrease?.message {
            return .failure(.other, "the cost for the budget is unknown: \(problem)")
        }
        var entries: [(key: Value, value: Value)] = [
            (.string("currency"), .string(budget.currency)),
            (.string("hourlyBefore"), .double(Double(total.before) / Double(Money.scale))),
            (.string("hourlyAfter"), .double(Double(total.after) / Double(Money.scale))),
        ]
        for (name, amount) in [("maxHourly", budget.maxHourly), ("maxPerTask", budget.maxPerTask)] {
            if let amount { entries.append((.string(name), .double(number(amount)))) }
        }
        if scope != nil {
            for check in WindowCheck.all(of: total) {
                entries.append((.string(check.kind.rawValue.lowercased()), value(of: check)))
            }
        }
        return MapValue(entries).map(Value.map) ?? .failure(.other, "the budget cannot be read")
    }

    /// For one day or month, without the request. `committed` counts until its end.
    private static func value(of check: WindowCheck) -> Value {
        let unknown = check.unknown.map { Value.failure(.other, $0) }
        let entries: [(key: Value, value: Value)] = [
            (.string("limit"), .double(number(check.limit.money))),
            (.string("spent"), unknown ?? .double(number(check.spent?.money ?? .zero))),
            (.string("committed"), unknown ?? .double(number(check.committed.money))),
            (.string("left"), unknown ?? .double(number(check.left?.money ?? .zero))),
        ]
        return MapValue(entries).map(Value.map) ?? .failure(.other, "the budget cannot be read")
    }
}
