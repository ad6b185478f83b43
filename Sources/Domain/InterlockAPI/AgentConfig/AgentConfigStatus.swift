import KubeCore

/// The admitted and delivered configuration, and the change that waits.
public struct AgentConfigStatus: SchemaObject {
    public var observedGeneration = 0
    public var admitted: AgentConfigSpec?
    public var admittedBy: AdmittedBy?
    public var earlier: AgentConfigSpec?
    public var revision: String?
    public var rollout: AgentRolloutStatus?
    public var flags: [FlagChange] = []
    public var endpoints: [EndpointStatus] = []
    public var endpointsMeasuredAt: Timestamp?
    public var unused: [UnusedPart] = []
    package var checkedUsers: [String] = []
    public var message: String?
    public var needs: String?
    public var plan: PlanStatus?
    public var verdict: VerdictStatus?
    public var approvals: ApprovalStatus?
    public var breakGlass: [BreakGlassRecord] = []
    public var sessions: [AgentSession] = []
    public var breakers: [OpenBreaker] = []
    package var regressions: [Regression] = []
    public var conditions: [Condition] = []

    public init() {}

    public static let fields: [Field<Self>] = [
        .observed("observedGeneration", \.observedGeneration, "Generation of the spec that this status describes."),
        .optional("admitted", \.admitted, "Most recently admitted spec, which Interlock delivers."),
        .optional("admittedBy", \.admittedBy, "Plan, task and user behind the admitted spec."),
        .optional(
            "earlier", \.earlier,
            "Previously admitted spec. During a rollout and after a rollback, it is the stable revision."),
        .optional("revision", \.revision, "ConfigMap with the delivered revision."),
        .optional("rollout", \.rollout, "Which sessions get which revision."),
        .collection(
            "flags", \.flags, "Last change of each feature flag, latest first.", .itemsByKey(["name"]),
            .maximumItems(FlagChange.maximumKept)),
        .collection(
            "endpoints", \.endpoints, "Share of the requests that each endpoint gets.", .itemsByKey(["name"])),
        .collection(
            "unused", \.unused,
            "Revisions, models and indexes that no new session has used for longer than a policy's retireUnusedAfter.",
            .atomicItems),
        .optional("endpointsMeasuredAt", \.endpointsMeasuredAt, "When the endpoints were last measured."),
        .collection("checkedUsers", \.checkedUsers, "Users whose direct writes have reached the webhook.", .setItems),
        .optional("message", \.message, "Why the configuration is in this state."),
        .optional("needs", \.needs, "Approvers who are still required."),
        .optional("plan", \.plan, "Plan of the pending change."),
        .optional("verdict", \.verdict, "Verdict of the policies on this plan."),
        .optional("approvals", \.approvals, "Required and received approvals."),
        .collection(
            "breakGlass", \.breakGlass,
            "Emergency approvals that admitted a change, latest first. They stay until the object is deleted.",
            .atomicItems),
        .collection(
            "sessions", \.sessions, "Recent runs of the agent's tasks that a policy with autonomy counts.",
            .atomicItems,
            .maximumItems(AgentSession.maximumKept)),
        .collection(
            "breakers", \.breakers, "Circuit breakers that failed tasks opened.", .itemsByKey(["policy"])),
        .collection(
            "regressions", \.regressions, "Workloads that began to fail after the agent's direct writes, latest first.",
            .maximumItems(Regression.maximumKept), .atomicItems),
        .collection(
            "conditions", \.conditions,
            "Conditions: Ready, Reconciling, Stalled, OutOfBounds, BreakGlass, CircuitBreakerOpen, FlagsOff, EndpointsFailing.",
            .itemsByKey(["type"])),
    ]
}
