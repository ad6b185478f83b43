import InterlockAPI
import InterlockClient

/// What the user of `init` chooses.
package struct StarterSettings: Sendable {
    /// Of the policy, and the beginning of the names of PriceBooks and roles.
    package var name: String = "starter"
    /// For the pools of NodePools.
    package var namespace: String
    /// The names of the groups to govern; empty for all.
    package var groups: [String] = []
    /// By the name of a NodePool.
    package var sizes: [String: Int] = [:]
    package var agent: String = "assistant"
    package var agentUsers: [String] = []
    /// Empty for those of the installation.
    package var agentGroups: [String] = []
    /// Without any approvers, the caller is the only one.
    package var approverUsers: [String] = []
    package var approverGroups: [String] = []
    package var monthlyBudget: Money?
    /// The added cost per hour above which a change needs approval.
    package var approvalAbove: Money?

    package init(namespace: String) { self.namespace = namespace }

    /// Throws unless the names can be those of objects.
    package func validate() throws(ClientError) {
        for (flag, value, limit) in [("--name", name, 40), ("--namespace", namespace, 63), ("--agent", agent, 63)]
        where value.isEmpty || value != objectName(for: value, limit: limit) {
            throw ClientError(
                .invalid,
                """
                \(flag) \(printable(value)) is not a valid name; use at most \(limit) lowercase letters, digits \
                and hyphens
                """
            )
        }
    }
}

/// A DNS label that is like the text; empty if it has no letter or digit.
func objectName(for text: String, limit: Int) -> String {
    let allowed = Set("abcdefghijklmnopqrstuvwxyz0123456789".utf8)
    var bytes = text.lowercased().utf8.map { allowed.contains($0) ? $0 : UInt8(ascii: "-") }
        .drop { $0 == UInt8(ascii: "-") }.prefix(limit)
    while bytes.last == UInt8(ascii: "-") { bytes.removeLast() }
    return String(decoding: bytes, as: UTF8.self)
}
