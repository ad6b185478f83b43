import InterlockAPI
import JSON

/// How many of the direct writes of agents reach Interlock. A halt stops only those.
package enum WriteGuard: String, Sendable, Hashable {
    case complete = "Complete"
    /// The webhook is installed, but misses writes that an agent can make, or lets them pass when it fails.
    case incomplete = "Incomplete"
    case absent = "Absent"

    /// - Parameters:
    ///   - configuration: of `WriteWebhook`; nil if it does not exist.
    ///   - missesAgent: whether an AgentConfig reports that its writes are not checked.
    package init(_ configuration: JSONValue?, missesAgent: Bool) {
        let webhooks: [JSONValue] = configuration?["webhooks"]?.arrayValue ?? []
        let failsClosed: Bool = webhooks.contains { $0["failurePolicy"] != "Ignore" }
        self = webhooks.isEmpty ? .absent : failsClosed && !missesAgent ? .complete : .incomplete
    }

    /// What a halt does not stop, and why; nil if it stops every write of agents.
    ///
    /// - Parameter state: nil if it is unknown.
    package static func beyondHalt(_ state: WriteGuard?) -> String? {
        switch state {
        case .complete?: nil
        case .absent?: "the direct writes of agents, because no webhook checks them; remove their roles"
        case .incomplete?: "some direct writes of agents, because the webhook misses them; run interlock doctor"
        case nil: "possibly the direct writes of agents: it is unknown whether a webhook checks them"
        }
    }
}
