import KubeCore

/// The phase of a task, its plan and the verdict of the policies.
public struct AgentTaskStatus: SchemaObject {
    public var observedGeneration = 0
    public var phase: TaskPhase?
    public var message: String?
    /// Nil in a new status, so that the first patch contains it. Read `isHeld`.
    public var held: Bool?
    public var needs: String?
    public var session: Session?
    package var restoredAt: Timestamp?
    public var counted: CountedRequest?
    public var refusal: Refusal?
    public var problem: RepeatedProblem?
    public var sandbox: SandboxStatus?
    public var plan: PlanStatus?
    public var verdict: VerdictStatus?
    public var approvals: ApprovalStatus?
    public var breakGlass: [BreakGlassRecord] = []
    public var admission: TaskAdmission?
    public var interrupted: [AdmittedTarget] = []
    public var failure: String?
    public var endingJobs: [String] = []
    public var lease: LeaseStatus?
    package var approverTerms: ApproverTerms?
    package var grant: GrantStatus?
    public var steps: [StepStatus] = []
    public var checks: [CheckStatus] = []
    public var rollback: RollbackStatus?
    /// By the name of the controller process that received them.
    public var calls: [String: ReportedCalls] = [:]
    public var conditions: [Condition] = []

    public init() {}

    /// Whether the task waits for something that passes by itself.
    public var isHeld: Bool { held == true }

    public static let fields: [Field<Self>] = [
        .observed("observedGeneration", \.observedGeneration, "Generation of the spec that this status describes."),
        .optional("phase", \.phase, "Phase of the task."),
        .optional("message", \.message, "Why the task is in this phase."),
        .optional("held", \.held, "Whether the task is temporarily held, for example by a freeze or a halt.")
            .ifMissing { $0.deriveHold() },
        .optional("needs", \.needs, "Approvers who are still required."),
        .optional("session", \.session, "Current run of the task. A change of the spec starts a new run."),
        .optional("restoredAt", \.restoredAt, "When the task was restored from a backup, if it has not run since."),
        .optional("counted", \.counted, "Whose open-task and request rate limits the task counts against."),
        .optional("refusal", \.refusal, "Set if the task is denied without a plan, because of one of these limits."),
        .optional("problem", \.problem, "Last reason why the task was denied or planned again."),
        .optional("sandbox", \.sandbox, "Sandbox of the task."),
        .optional("plan", \.plan, "Plan of the task: the diff, cost and impact."),
        .optional("verdict", \.verdict, "Verdict of the policies on the plan."),
        .optional("approvals", \.approvals, "Required and received approvals."),
        .collection(
            "breakGlass", \.breakGlass,
            "Emergency approvals that admitted the task, latest first. They stay until the object is deleted.",
            .atomicItems),
        .optional(
            "admission", \.admission, "Admitted plan. Each target can adopt exactly this content, and only once."),
        .collection(
            "interrupted", \.interrupted,
            "Targets of an admission that was withdrawn before the task had ended. The next one keeps their earlier values.",
            .atomicItems),
        .optional(
            "failure", \.failure, "Why the task makes no more changes. It fails when the checks of policies have ended."
        ),
        .collection(
            "endingJobs", \.endingJobs,
            "Jobs that the task no longer waits for, until they and their pods are deleted.",
            .atomicItems),
        .optional("lease", \.lease, "Start and end of the task's lease."),
        .optional("approverTerms", \.approverTerms, "Lease or grant that an approver has added to the plan."),
        .optional("grant", \.grant, "The admitted grant. It continues while an edit of the task is pending."),
        .collection("steps", \.steps, "Progress of each change.", .itemsByKey(["name"])),
        .collection("checks", \.checks, "Progress of each check.", .itemsByKey(["name"])),
        .optional("rollback", \.rollback, "Rollback of the changes."),
        .collection(
            "calls", \.calls,
            """
            Model and tool calls that the agent reported, grouped by the controller process that received them. \
            They are unverified.
            """
        ),
        .collection(
            "conditions", \.conditions, "Conditions: Ready, Reconciling, Stalled, BreakGlass.", .itemsByKey(["type"])),
    ]
}

/// The start and end of a task's lease.
public struct LeaseStatus: SchemaObject {
    public var from: Timestamp?
    public var until: Timestamp?
    public var endedAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .optional("from", \.from, "When the lease started."),
        .optional("until", \.until, "When the lease expires."),
        .optional("endedAt", \.endedAt, "When all targets had returned to their own spec."),
    ]
}

/// One run of a task. It survives restarts of the controller.
public struct Session: SchemaObject {
    public var id = ""
    public var changes: String?
    public var startedAt: Timestamp?
    public var lastProgressAt: Timestamp?

    public init() {}

    public static let fields: [Field<Self>] = [
        .required("id", \.id, "ID of the run."),
        .optional(
            "changes", \.changes, "Digest of the changes and checks. The task's Jobs are kept while it is unchanged."),
        .optional("startedAt", \.startedAt, "When planning started."),
        .optional("lastProgressAt", \.lastProgressAt, "When the task last made progress."),
    ]
}

extension AgentTaskStatus {
    /// Whether the task failed because its request no longer fits. It is no phase, because programs list the final ones.
    package var isOutdated: Bool {
        phase == .failed && conditions[ConditionType.ready]?.reason == ConditionReason.outdated
    }
}
