import InterlockAPI
import JSON
import KubeCore
import Summaries
import Text

/// What all changes of a check cost together, the denied ones too.
struct CheckCost: Sendable {
    /// Nil if no change has a price.
    private var currency: String?
    private var hourly: Money = .zero
    /// Of the permanent changes.
    private var monthly: Money = .zero
    /// The most that leases and Jobs cost until they end.
    private var passing: Money = .zero
    /// Leases and Jobs for which nothing limits that.
    private var unlimited: Int = 0
    /// Changes that may cost something, but have no price.
    private var unpriced: Int = 0

    init(_ changes: [CheckedChange]) {
        for change in changes {
            guard let cost = change.summary?.cost else {
                if change.mayCost { unpriced += 1 }
                continue
            }
            currency = cost.currency
            hourly = hourly + cost.hourlyDelta
            monthly = monthly + (cost.monthlyDelta ?? .zero)
            passing = passing + (cost.total ?? .zero)
            if cost.monthlyDelta == nil, cost.total == nil { unlimited += 1 }
        }
    }

    /// `+393.28 USD an hour, +287,094.40 a month`, and what is not in it.
    var text: String {
        guard let currency else {
            return unpriced == 0 ? "no change" : "unknown, because \(Self.have(unpriced)) no price"
        }
        var parts = ["\(hourly.signedText) \(currency) per hour, \(monthly.signedText) per month"]
        if passing > .zero { parts.append("leases and Jobs add a one-time cost of at most \(passing.text)") }
        if unlimited > 0 { parts.append("\(Self.have(unlimited)) no known end (excluded from the monthly cost)") }
        if unpriced > 0 { parts.append("\(Self.have(unpriced)) no price (excluded from this total)") }
        return parts.joined(separator: "; ")
    }

    private static func have(_ count: Int) -> String { NumberText.count(count, "change has", plural: "changes have") }

    var json: JSONValue {
        var object: JSONObject = ["text": .string(text), "unpriced": unpriced.json]
        guard let currency else { return .object(object) }
        object["currency"] = .string(currency)
        object["hourlyDelta"] = hourly.json
        object["monthlyDelta"] = monthly.json
        return .object(object)
    }
}

extension CheckedChange {
    /// False only where the plan shows that it has no machines, or there is nothing to judge.
    fileprivate var mayCost: Bool {
        if findings.contains(where: { $0.rule == "check/unread" }) || hasSensitivePools { return true }
        guard let plan else { return answer != .allowed || !findings.isEmpty }
        return plan.unknownCost != nil || plan.changes.contains { $0.kind == .gpuNodePool }
    }
}
