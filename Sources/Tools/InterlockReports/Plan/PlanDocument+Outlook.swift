import Gate
import InterlockAPI
import JSON
import KubeCore
import Previews

/// The key `outlook` of `plan -o json`: monthly cost, lease and budgets.
extension PlanDocument {
    static func outlook(of preview: PlanPreview) -> JSONValue? {
        var document = JSONObject()
        if let cost = preview.plan?.cost {
            document["monthlyHours"] = .integer(Int64(Money.hoursPerMonth))
            document["monthlyBefore"] = cost.monthly.before.json
            document["monthlyAfter"] = cost.monthly.after.json
            document["monthlyDelta"] = cost.monthly.delta.json
        }
        if let lease = preview.lease {
            var object: JSONObject = ["length": lease.json]
            object["until"] = (preview.plannedAt + lease.duration).json
            document["lease"] = .object(object)
        }
        if !preview.budgets.isEmpty { document["budgets"] = .array(preview.budgets.map(entry)) }
        return document.isEmpty ? nil : .object(document)
    }

    static func entry(of budget: BudgetOutlook) -> JSONValue {
        var object: JSONObject = [
            "policy": .string(budget.policy), "window": .string(budget.window.rawValue),
            "currency": .string(budget.currency), "limit": budget.limit.json,
        ]
        object["of"] = budget.of?.json
        object["spent"] = budget.spent?.json
        object["committed"] = budget.committed?.json
        object["left"] = budget.left?.json
        object["lasting"] = budget.lasting?.json
        object["unreservedHourly"] = budget.unreservedHourly?.json
        object["closedUntil"] = budget.closedUntil?.json
        object["problem"] = budget.problem?.json
        return .object(object)
    }
}
