import KubeCore

/// A change that a user or an agent requests.
public struct AgentTask: CustomResource {
    public var metadata: ObjectMeta
    public var spec: AgentTaskSpec
    public var status: AgentTaskStatus

    public init(metadata: ObjectMeta, spec: AgentTaskSpec, status: AgentTaskStatus = AgentTaskStatus()) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("AgentTask", plural: "agenttasks", isNamespaced: true), singular: "agenttask",
        shortNames: ["atask"],
        description: """
            A change that a user or an agent requests. Interlock plans the change, computes its cost and checks \
            it against every matching GuardPolicy. It waits for the required approvals and then applies the \
            change.
            """,
        columns: [
            .init("Phase", ".status.phase", "Phase of the task."),
            .init("Impact", ".status.plan.impact", "Impact of the plan."),
            .init("Cost/h", ".status.plan.cost.hourlyDelta", "Hourly cost that the plan adds."),
            .init("Needs", ".status.needs", "Approvers who are still required."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
            .init("Agent", ".spec.agent", wide: true, "Agent that requests the change."),
            .init("Digest", ".status.plan.digest", wide: true, "Digest of the plan. An approval refers to it."),
            .init("Message", ".status.message", wide: true, "Why the task is in this phase."),
        ])
}
