/// The keys of annotations, labels and finalizers.
public enum InterlockKey {
    /// The authenticated user who created the object.
    public static let requestedBy = "interlock.dev/requested-by"
    /// The groups of that user, one per line.
    public static let requestedByGroups = "interlock.dev/requested-by-groups"
    /// The user who last changed the object's spec.
    public static let changedBy = "interlock.dev/changed-by"
    /// The groups of that user, one per line.
    public static let changedByGroups = "interlock.dev/changed-by-groups"
    /// The generation to which `changedBy` belongs. The scale subresource changes the spec without annotations, so the
    /// author of any other generation is unknown.
    public static let changedGeneration = "interlock.dev/changed-generation"
    /// Other users who changed the spec since it was last admitted, one per line. `*` stands for a write without
    /// annotations.
    public static let alsoChangedBy = "interlock.dev/also-changed-by"
    /// `approvals.interlock.dev/<approver>: approve <digest> <justification>`.
    public static let approvalPrefix = "approvals.interlock.dev/"
    /// `approver-groups.interlock.dev/<approver>`: the groups of the user who wrote this approval, one per line.
    public static let approverGroupsPrefix = "approver-groups.interlock.dev/"
    /// `approvers.interlock.dev/<slot>`: the full name of an approver whose name does not fit into a key.
    public static let approverPrefix = "approvers.interlock.dev/"
    /// `signatures.interlock.dev/<approver>`: a signed approval. Its signature is the proof, whoever wrote the
    /// annotation.
    public static let signaturePrefix = "signatures.interlock.dev/"
    /// On a task: the agent's own trace, as the header `traceparent` of W3C has it.
    public static let traceParent = "interlock.dev/traceparent"
    /// On a target that a task changed: `<namespace>/<task>`.
    public static let task = "interlock.dev/task"
    /// On a target that a task changed: the digest of the admitted plan.
    public static let plan = "interlock.dev/plan"
    /// On a workload: how long an agent's increase of it lasts, such as `4h`, or `none` to ask for no end.
    package static let lease: String = "interlock.dev/lease"
    /// On a workload: a person has taken it over, so no lease, grant or budget ends it.
    package static let keep: String = "interlock.dev/keep"
    /// On a Workload of Kueue: Interlock has deactivated it at the end of a lease or grant.
    package static let deactivated: String = "interlock.dev/deactivated"
    /// On a halted GuardPolicy: the workloads that `interlock halt --end-workloads` ends.
    package static let endWorkloads: String = "interlock.dev/end-workloads"
    /// On a NodePool: Interlock created it with the default that only empty nodes are consolidated.
    package static let sparesBusyNodes: String = "interlock.dev/spares-busy-nodes"
    /// On a GuardPolicy: why it was halted. Only for people: nothing proves it, and no decision depends on it.
    public static let haltReason = "interlock.dev/halt-reason"
    /// On a GuardPolicy: who halted it, as this person wrote it.
    public static let haltedBy = "interlock.dev/halted-by"
    /// On a policy that `interlock halt` has created: the policy whose changes it halts.
    package static let haltOf: String = "interlock.dev/halt-of"
    /// On a GuardPolicy: when it was halted.
    public static let haltedAt = "interlock.dev/halted-at"
    /// On ConfigMaps in the controller's namespace: policies can use their `allowed_signers` files.
    public static let allowedSigners = "interlock.dev/allowed-signers"
    /// On ClusterRoles: the controller's role includes their rules, so that tasks can change more kinds.
    public static let aggregateToController = "interlock.dev/aggregate-to-controller"
    /// `evaluations.interlock.dev/<suite>`: a signed result of an evaluation.
    public static let evaluationPrefix = "evaluations.interlock.dev/"
    /// On AgentConfigs: what a person wants of the rollout, as `rollback <revision> <time>`.
    public static let rollout = "interlock.dev/rollout"
    /// On ConfigMaps: the AgentConfig that they deliver.
    public static let agent = "interlock.dev/agent"
    /// On ConfigMaps: the revision that they contain.
    public static let revision = "interlock.dev/revision"
    /// On pools with nodes at a provider. It stays until the deletion is admitted and no node is left.
    public static let capacityFinalizer = "interlock.dev/capacity"
}
