import Gate
import KubeCore

/// The options of a check.
package struct CheckSettings: Sendable {
    /// For objects and Terraform plans without a namespace.
    package var namespace: String
    /// Whether the user did not name that namespace. Objects without one may then be applied in any other.
    package var isNamespaceAssumed: Bool = false
    /// Labels of this namespace, if no file contains them.
    package var namespaceLabels: [String: String]?
    /// The region of NodePools that name none.
    package var region: String?
    /// Nil if the requester is unknown. Policies that select users then match.
    package var requester: String?
    package var groups: [String]?
    package var now: Timestamp
    /// Whether unknown values cause a warning instead of a denial.
    package var allowsUnknown: Bool
    /// Whether resources that may add GPUs, and that no rule can check, cause a denial instead of a warning.
    package var failsOnUnread: Bool
    /// The agent that asks for direct edits.
    var agent: RequestingAgent?
    /// Whether costs are not checked without a PriceBook. The cluster may have one.
    package var allowsNoPrices: Bool
    /// Whether plans get the words and budgets of a summary. A check then takes about twice as long.
    package var explains: Bool = false

    package init(
        namespace: String = "default", namespaceLabels: [String: String]? = nil, region: String? = nil,
        requester: String? = nil, groups: [String]? = nil, now: Timestamp, allowsUnknown: Bool = false,
        failsOnUnread: Bool = false, agent: RequestingAgent? = nil, allowsNoPrices: Bool = true
    ) {
        self.namespace = namespace
        self.namespaceLabels = namespaceLabels
        self.region = region
        self.requester = requester
        self.groups = groups
        self.now = now
        self.allowsUnknown = allowsUnknown
        self.failsOnUnread = failsOnUnread
        self.agent = agent
        self.allowsNoPrices = allowsNoPrices
    }
}
