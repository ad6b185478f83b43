import InterlockAPI
import JSON
import KubeCore
import Summaries

/// Whom a list is for. An entry keeps its document only if that is printed.
package enum ListForm: Sendable {
    case text
    case document
}

/// What `list` and `status` print of a task, a pool or an agent. Lists keep this instead of the object, which is many
/// times as large.
package final class ObjectBrief: Sendable {
    package let kind: String
    package let key: ObjectKey
    package let shortName: String
    package let address: String
    package let state: String
    let isRunning: Bool
    /// Whether a freeze, a halt or a limit delays the task.
    package let isHeld: Bool
    package let created: Timestamp?
    package let attention: Attention?
    package let attentionText: String
    /// What a task does, or what a pool or an agent has now.
    package let text: String
    /// Nil unless it waits for approval.
    package let rank: PendingRank?
    package let capacity: PoolCapacity?
    package let rolloutPhase: RolloutPhase?
    package let grant: GrantStatus?
    /// Why the circuit breaker of an agent is open.
    package let breaker: String?
    /// Null in a list of the form `text`.
    package let document: PackedJSON

    package init(_ object: GuardedObject, as form: ListForm) {
        let summary = object.summary
        kind = object.kind.kind
        key = object.metadata.key
        shortName = object.shortName
        address = object.address
        state = object.shownState
        isRunning = object.isRunning
        isHeld = object.isHeld
        created = Timestamp(parsing: object.metadata.creationTimestamp ?? "")
        attention = object.attention
        attentionText = object.attentionText(with: summary)
        text = Self.text(of: object, summary)
        rank = PendingRank(of: object, summary)
        capacity = object.capacity
        rolloutPhase = object.rollout?.phase
        grant = object.grant
        breaker = object.breaker
        document = PackedJSON(form == .document ? object.briefJSON(with: summary) : .null)
    }

    private static func text(of object: GuardedObject, _ summary: PlanSummary?) -> String {
        if object.kind == AgentTask.kind { return summary?.briefText ?? object.objective ?? "" }
        if let serving = object.rollout?.serving, !serving.isEmpty { return "serves \(serving)" }
        guard let capacity = object.capacity, let size = capacity.size else { return "" }
        return size + ", "
            + (capacity.hourlyCost.map { "\($0.text) \(capacity.currency ?? "") per hour" } ?? "no price")
    }
}

extension PlanSummary {
    /// For lists: the headline, and the length of a lease.
    var briefText: String {
        guard case .lease = term, !headline.hasSuffix(term.text) else { return headline }
        return "\(headline), \(term.text)"
    }
}
