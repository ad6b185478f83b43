/// A step of the admission that a preview could not take. The real request can get another answer because of it.
package struct UncheckedStep: Sendable, Hashable {
    package enum Kind: String, Sendable, CaseIterable {
        /// The API server's validation of the new content of a target.
        case validation = "Validation"
        /// The provider's acceptance of a pool.
        case provider = "Provider"
        /// The pods on the nodes that a change removes.
        case evictions = "Evictions"
        /// The objects that the effects of a change depend on.
        case effects = "Effects"
        /// The spending under a budget.
        case spending = "Spending"
        /// Whether the requester is an agent that the AgentConfig has to list.
        case requester = "Requester"
        case prometheus = "Prometheus"
        case telemetry = "Telemetry"
        case journal = "Journal"
    }

    package let kind: Kind
    package let message: String

    package init(_ kind: Kind, _ message: String) {
        self.kind = kind
        self.message = message
    }
}
