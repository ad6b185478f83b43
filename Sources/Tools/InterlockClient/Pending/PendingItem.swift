import InterlockAPI
import JSON
import KubeCore
import Summaries

/// What a list prints of an object that waits for approval. It does not keep the object: 10,000 of them may wait.
package final class PendingItem: Sendable {
    package let rank: PendingRank
    /// As short as a user can type it.
    package let name: String
    package let digest: String
    /// Per hour: an amount, `none` or `unknown`.
    package let cost: String
    package let currency: String?
    package let needs: String
    package let asker: String
    package let requester: String?
    /// The change in words.
    package let change: String
    /// Why no approval can count; nil if one can.
    package let obstacle: String?
    /// Whether the caller's approval would count; nil if nobody asked.
    package let eligibility: ApproverEligibility?
    package let expires: Timestamp?
    /// Null in a list of the form `text`.
    package let document: PackedJSON

    /// Nil if the object does not wait for approval.
    init?(
        _ object: GuardedObject, policies: [String: GuardPolicySpec]?, eligibility: ApproverEligibility? = nil,
        as form: ListForm = .document
    ) {
        guard object.isWaiting, let plan = object.plan, let summary = object.summary,
            let rank = PendingRank(of: object, summary)
        else {
            return nil
        }
        self.rank = rank
        self.eligibility = eligibility
        name = object.shortName
        digest = plan.digest
        cost = summary.cost?.hourlyDelta.signedText ?? (summary.unknownCost == nil ? "none" : "unknown")
        currency = plan.cost?.currency
        needs = object.approvals?.shortNeeds ?? ""
        asker = object.asker
        requester = object.requester
        change = summary.briefText
        obstacle = summary.approvals.obstacle
        expires = object.expiry(under: policies)
        document = PackedJSON(
            form == .document ? Self.json(of: object, plan, summary, eligibility, expires: expires) : .null)
    }

    package var isForCaller: Bool { eligibility?.mayCount ?? false }

    private static func json(
        of object: GuardedObject, _ plan: PlanStatus, _ summary: PlanSummary, _ eligibility: ApproverEligibility?,
        expires: Timestamp?
    ) -> JSONValue {
        let effect =
            plan.changes.map { $0.effect ?? "\($0.operation.rawValue.lowercased()) \($0.target)" }.joined(
                separator: ", ")
            + (object.lease.map { " for \($0)" } ?? "")
        var document: JSONObject = [
            "kind": .string(object.kind.kind), "namespace": .string(object.metadata.namespace),
            "name": .string(object.metadata.name), "impact": plan.impact.json, "digest": .string(plan.digest),
            "needs": (object.approvals?.needed ?? []).json, "effect": .string(effect),
        ]
        document["cost"] = plan.cost?.json
        document["lease"] = object.lease?.json
        document["requester"] = object.requester?.json
        document["agent"] = object.agent?.json
        object.addPurpose(to: &document)
        document["since"] = object.since?.json
        document["expires"] = expires?.json
        document["you"] = eligibility?.json
        document["summary"] = summary.json
        return .object(document)
    }
}

extension ApproverEligibility {
    /// False only if it is known not to count.
    package var mayCount: Bool {
        switch self {
        case .counts, .signatureNeeded, .unknown: true
        case .no: false
        }
    }
}

extension GuardedObject {
    package var asker: String { agent ?? requester ?? (hasUnknownEditor ? "unknown" : "") }

    /// The earlier of its deadline and the end of its first approval.
    package func expiry(under policies: [String: GuardPolicySpec]?) -> Timestamp? {
        let given = (approvals?.given ?? []).filter { $0.counts && $0.answer == .approve }
        let ends = given.flatMap { approval -> [Timestamp] in
            if let expires = approval.expires { return [expires] }
            let rules = (approvals?.needed ?? []).compactMap { policies?.approvalRule(named: $0.rule) }
            return rules.compactMap { rule in approval.at.map { $0 + rule.validFor.duration } }
        }
        return (ends + [deadline].compactMap(\.self)).min()
    }
}
