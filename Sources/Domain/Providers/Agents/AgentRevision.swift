import InterlockAPI
import KubeCore

/// An admitted configuration, with the names by which a release knows it.
package struct AgentRevision: Sendable {
    package let spec: AgentConfigSpec
    /// Of its ConfigMap.
    package let name: String
    /// Digest of the model, prompt, tools and indexes. Their order does not count, so sorting them is no new attempt.
    package let content: String

    package init(_ spec: AgentConfigSpec, of agent: ObjectKey) {
        self.spec = spec
        name = AgentDelivery(agent: agent, uid: "", admitted: spec).revisionKey.name
        var sorted = spec
        sorted.tools.sort()
        sorted.retrieval.sort { $0.index < $1.index }
        content = AgentDelivery.content(of: sorted)
    }
}
