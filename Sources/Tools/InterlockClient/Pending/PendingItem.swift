import InterlockAPI
import JSON
import KubeCore
import Summaries

/// An object that waits for approval.
package struct PendingItem: Sendable {
    package let object: GuardedObject
    package let plan: PlanStatus
    /// Whether the caller's approval would count; nil if nobody asked.
    package let eligibility: ApproverEligibility?
    /// The earlier of its deadline and the end of its first approval.
    package let expires: Timestamp?

    /// Nil if the object does not wait for approval.
    init?(_ object: GuardedObject, policies: [String: GuardPolicySpec]?, eligibility: ApproverEligibility? = nil) {
        guard object.isWaiting, let plan = object.plan else { return nil }
        self.object = object
        self.plan = plan
        self.eligibility = eligibility
        expires = ([object.deadline] + Self.expiries(object, policies)).compactMap(\.self).min()
    }

    private static func expiries(_ object: GuardedObject, _ policies: [String: GuardPolicySpec]?) -> [Timestamp?] {
        let rules = (object.approvals?.needed ?? []).map { policies?.approvalRule(named: $0.rule) }
        let given = (object.approvals?.given ?? []).filter { $0.counts && $0.answer == .approve }
        return given.flatMap { approval in
            if let expires = approval.expires { return [expires] }
            return rules.compactMap(\.self).compactMap { rule in approval.at.map { $0 + rule.validFor.duration } }
        }
    }

    package var name: String { object.shortName }

    package var needs: String { object.approvals?.shortNeeds ?? "" }

    package var asker: String { object.agent ?? object.requester ?? (object.hasUnknownEditor ? "unknown" : "") }

    package var cost: String { plan.cost?.hourlyDelta.signedText ?? "?" }

    /// The change in words.
    package var effect: String {
        plan.changes.map { $0.effect ?? "\($0.operation.rawValue.lowercased()) \($0.target)" }.joined(separator: ", ")
            + (object.lease.map { " for \($0)" } ?? "")
    }

    package var isForCaller: Bool {
        switch eligibility {
        case .counts, .signatureNeeded, .unknown: true
        case .no, nil: false
        }
    }
}

extension PendingItem {
    package var json: JSONValue {
        var document: JSONObject = [
            "kind": .string(object.kind.kind), "namespace": .string(object.metadata.namespace),
            "name": .string(object.metadata.name), "impact": plan.impact.json, "digest": .string(plan.digest),
            "needs": (object.approvals?.needed ?? []).json, "effect": .string(effect),
        ]
        document["cost"] = plan.cost?.json
        document["lease"] = object.lease?.json
        document["requester"] = object.requester?.json
        document["agent"] = object.agent?.json
        document["objective"] = object.objective?.json
        document["justification"] = object.justification?.json
        document["since"] = object.since?.json
        document["expires"] = expires?.json
        document["you"] = eligibility?.json
        document["summary"] = object.summary?.json
        return .object(document)
    }
}

package enum PendingOrder: String, Sendable, CaseIterable {
    /// The longest wait first.
    case age
    /// The highest hourly cost first. An unknown price counts as the highest.
    case cost
    /// The highest impact first, and then as by cost.
    case danger

    package func sorted(_ items: [PendingItem]) -> [PendingItem] {
        items.sorted { left, right in
            if self == .danger, left.plan.impact != right.plan.impact { return left.plan.impact > right.plan.impact }
            if self != .age {
                let (one, other) = (left.plan.cost?.hourlyDelta, right.plan.cost?.hourlyDelta)
                if one != other {
                    guard let one else { return true }
                    guard let other else { return false }
                    return one > other
                }
            }
            let (one, other) = (left.object.since?.microseconds ?? .min, right.object.since?.microseconds ?? .min)
            if one != other { return one < other }
            return (left.object.metadata.key, left.object.kind.kind) < (
                right.object.metadata.key, right.object.kind.kind
            )
        }
    }
}
