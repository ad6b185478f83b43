import KubeCore

/// An AI agent and how far it may act.
public struct AgentConfig: CustomResource {
    public var metadata: ObjectMeta
    public var spec: AgentConfigSpec
    public var status: AgentConfigStatus

    public init(metadata: ObjectMeta, spec: AgentConfigSpec, status: AgentConfigStatus = AgentConfigStatus()) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("AgentConfig", plural: "agentconfigs", isNamespaced: true), singular: "agentconfig",
        shortNames: ["agent"],
        description: """
            An AI agent: its owner, risk class, model, prompt, tools and retrieval indexes. Interlock delivers \
            each admitted version as an immutable ConfigMap. A second ConfigMap names the current version.
            """,
        columns: [
            .init("Risk", ".spec.riskClass", "Risk class of the agent."),
            .init("Enabled", ".spec.enabled", type: "boolean", "Whether the agent may act."),
            .init("Revision", ".status.revision", "ConfigMap with the delivered revision."),
            .init(
                "State", ".status.conditions[?(@.type==\"Ready\")].reason",
                "Reason of the Ready condition."),
            .init("Serving", ".status.rollout.serving", "Revisions that new sessions receive."),
            .init(
                "Since", ".status.rollout.since", type: "date", "When new sessions started to receive these revisions."),
            .init("Rollout", ".status.rollout.message", "What the rollout waits for, or why it ended."),
            .init("Impact", ".status.plan.impact", "Impact of the pending change."),
            .init("Needs", ".status.needs", "Approvers who are still required."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
            .init("Model", ".spec.model", wide: true, "Model of the agent."),
            .init("Team", ".spec.owner.team", wide: true, "Team that owns the agent."),
            .init("Digest", ".status.plan.digest", wide: true, "Digest of the pending plan."),
            .init("Message", ".status.message", wide: true, "Why the object is in this state."),
        ])
}
