import Gate
import InterlockAPI
import JSON
import KubeCore
import Summaries

/// What reports need of a task, a pool or an agent.
package struct GuardedObject: Sendable {
    package var kind: ResourceKind
    package var metadata: ObjectMeta
    package var state: String
    /// For a task: whether it failed because the targets of its direct writes have changed.
    package var isOutdated: Bool = false
    package var message: String?
    package var requester: String?
    package var agent: String?
    /// People other than the requester who are involved in the change, and cannot approve it.
    var involvedPeople: [InvolvedPerson] = []
    /// Of an agent: the people who are involved in its tasks.
    var involvedInTasks: [InvolvedPerson] = []
    package var justification: String?
    package var objective: String?
    package var context: [ContextReference] = []
    /// Nil for a pool or an agent.
    package var task: AgentTaskSpec?
    /// What a task does after its changes.
    package var afterwards: String?
    package var plan: PlanStatus?
    package var verdict: VerdictStatus?
    package var approvals: ApprovalStatus?
    package var admittedBy: AdmittedBy?
    package var admittedAt: Timestamp?
    package var breakGlass: [BreakGlassRecord] = []
    package var steps: [StepStatus] = []
    package var checks: [CheckStatus] = []
    package var rollback: RollbackStatus?
    package var sandbox: SandboxStatus?
    /// What the agent of a task reported, by controller process.
    package var calls: [ReportedCalls] = []
    package var problem: RepeatedProblem?
    /// Of a task that a limit on asking has denied.
    package var refusal: Refusal?
    /// Of an agent: which sessions have which revision.
    package var rollout: AgentRolloutStatus?
    /// Nil for a task or an agent.
    package var capacity: PoolCapacity?
    /// The length of the lease that a task asks for.
    var lease: DurationString?
    /// Leases and scale-downs, one line each.
    package var terms: [String] = []
    package var grant: GrantStatus?
    /// Of an agent: why its circuit breaker is open.
    package var breaker: String?
    package var approverTerms: ApproverTerms?
    /// Of a pool: the nodes that leave it.
    package var drains: [NodeDrain] = []
    /// When the object got its state.
    package var since: Timestamp?
    /// When a waiting task ends by itself.
    package var deadline: Timestamp?
    /// Whether the plan is for an older version of the spec.
    package var isPlanOutdated = false
    /// Whether the plan is admitted. Answers have no effect then.
    package var wasAdmitted = false
    /// For an admitted task: its targets, with their earlier values.
    var admittedTargets: [AdmittedTarget] = []
    /// Whether something stops the task for a time.
    var isHeld = false

    /// Nil before the first plan.
    package var summary: PlanSummary? {
        plan.map { plan in
            PlanSummary(
                PlanSummary.Source(
                    namespace: metadata.namespace, plan: plan, verdict: verdict, approvals: approvals, task: task,
                    wasAdmitted: wasAdmitted))
        }
    }

    /// Whether it waits for an approval.
    package var isWaiting: Bool { state == TaskPhase.awaitingApproval.rawValue && plan != nil }

    /// Whether a rule that denies only for a time holds the task, as a freeze does.
    package var isHeldByRule: Bool {
        state == TaskPhase.planning.rawValue && verdict?.decision == .deny && isHeld
    }

    /// An emergency approval that still needs a review.
    package var unreviewed: BreakGlassRecord? { isWaiting ? nil : breakGlass.first { $0.reviewed == nil } }

    /// As a user types it: `task/fix-latency`.
    var name: String { "\(NamedKind(kind)?.rawValue ?? kind.kind)/\(printable(metadata.name))" }

    /// As short as a user can type it: `fix-latency`, `pool/h100`.
    package var shortName: String { NamedKind(kind)?.argument(metadata.name) ?? metadata.name }

    /// From any namespace: `task/shop/fix-latency`.
    package var address: String { "\(NamedKind(kind)?.rawValue ?? kind.kind)/\(metadata.key)" }

    /// With the kind and the namespace, for commands.
    package var argument: String { name + (metadata.namespace.isEmpty ? "" : " -n \(printable(metadata.namespace))") }

    package var title: String { "\(kind.kind) \(printable("\(metadata.key)"))" }

    /// Reads one of the three kinds that Interlock guards.
    package init(json: JSONValue, kind: ResourceKind) throws(DecodingFailure) {
        switch kind {
        case AgentTask.kind: self.init(try AgentTask(json: json))
        case GPUNodePool.kind: self.init(try GPUNodePool(json: json))
        case AgentConfig.kind: self.init(try AgentConfig(json: json))
        default: throw DecodingFailure(field: "kind", message: "\(kind.kind) is not a kind that Interlock guards")
        }
    }

    package init(_ task: AgentTask) {
        kind = AgentTask.kind
        metadata = task.metadata
        state = task.status.phase?.rawValue ?? "not seen yet"
        isOutdated = task.status.isOutdated
        message = task.status.message
        requester = task.metadata.annotations[InterlockKey.requestedBy]
        agent = task.spec.agent
        justification = task.spec.statedJustification
        objective = task.spec.statedObjective
        context = task.spec.context
        self.task = task.spec
        afterwards = Self.afterwards(task.spec)
        plan = task.status.plan
        verdict = task.status.verdict
        approvals = task.status.approvals
        breakGlass = task.status.breakGlass
        steps = task.status.steps
        (checks, rollback) = (task.status.checks, task.status.rollback)
        (sandbox, problem) = (task.status.sandbox, task.status.problem)
        calls = task.status.calls.sorted { $0.key < $1.key }.map(\.value)
        lease = task.spec.lease ?? task.status.approverTerms?.lease
        (grant, approverTerms) = (task.status.grant, task.status.approverTerms)
        terms = LeaseLines.lines(of: task)
        since = task.status.session?.lastProgressAt ?? Timestamp(parsing: task.metadata.creationTimestamp ?? "")
        if let length = task.spec.deadline, let start = task.status.session?.startedAt {
            deadline = start + length.duration
        }
        isPlanOutdated = task.status.observedGeneration != task.metadata.generation
        wasAdmitted = task.status.admission != nil
        admittedAt = task.status.admission?.at
        admittedTargets = task.status.admission?.targets ?? []
        isHeld = task.status.isHeld
        refusal = task.status.refusal
    }

    package init(_ pool: GPUNodePool) {
        kind = GPUNodePool.kind
        metadata = pool.metadata
        state = Self.state(of: pool.status.conditions)
        message = pool.status.message
        // The API server does not record who deletes an object.
        requester = pool.metadata.isBeingDeleted ? nil : Self.requester(of: pool.metadata, pool.status.approvals)
        plan = pool.status.plan
        verdict = pool.status.verdict
        approvals = pool.status.approvals
        admittedBy = pool.status.admittedBy
        admittedAt = admittedBy?.at
        drains = NodeDrain.all(of: pool)
        terms = LeaseLines.lines(of: pool)
        capacity = PoolCapacity(pool.status)
        breakGlass = pool.status.breakGlass
        since = Self.since(pool.status.conditions, pool.metadata)
        isPlanOutdated = pool.status.observedGeneration != pool.metadata.generation
        involvedPeople = coEditors.map { InvolvedPerson(name: $0, part: .editor) }
    }

    package init(_ config: AgentConfig) {
        kind = AgentConfig.kind
        metadata = config.metadata
        state = Self.state(of: config.status.conditions)
        breaker = config.status.conditions[ConditionType.circuitBreakerOpen]?.message
        message = config.status.message
        requester = Self.requester(of: config.metadata, config.status.approvals)
        plan = config.status.plan
        verdict = config.status.verdict
        approvals = config.status.approvals
        admittedBy = config.status.admittedBy
        admittedAt = admittedBy?.at
        breakGlass = config.status.breakGlass
        since = Self.since(config.status.conditions, config.metadata)
        isPlanOutdated = config.status.observedGeneration != config.metadata.generation
        involvedPeople = config.involvedInEdit + coEditors.map { InvolvedPerson(name: $0, part: .editor) }
        involvedInTasks = config.involvedInTasks
        rollout = config.status.rollout
    }

    private static func afterwards(_ spec: AgentTaskSpec) -> String? {
        let checks = (spec.changes.flatMap(\.verify) + spec.verify).map(\.name)
        let failure = spec.onFailure == .rollback ? "a failure rolls the changes back" : "a failure keeps the changes"
        if checks.isEmpty { return spec.onFailure == .rollback ? failure : nil }
        return "checks \(checks.joined(separator: ", ")); \(failure)"
    }

    private static func state(of conditions: [Condition]) -> String {
        guard let ready = conditions[ConditionType.ready] else { return "not seen yet" }
        return ready.status == .yes ? ConditionReason.ready : ready.reason
    }

    private static func since(_ conditions: [Condition], _ metadata: ObjectMeta) -> Timestamp? {
        Timestamp(parsing: conditions[ConditionType.ready]?.lastTransitionTime ?? "")
            ?? Timestamp(parsing: metadata.creationTimestamp ?? "")
    }

    private static func requester(of metadata: ObjectMeta, _ approvals: ApprovalStatus?) -> String? {
        let syncAccount = approvals?.proof?.syncAccount
        guard !isChangedByUnknown(metadata) else { return syncAccount }
        return metadata.annotations[InterlockKey.changedBy] ?? syncAccount
            ?? metadata.annotations[InterlockKey.requestedBy]
    }

    /// Whether the annotations name the editor of an earlier generation, as after `kubectl scale`.
    private static func isChangedByUnknown(_ metadata: ObjectMeta) -> Bool {
        metadata.annotations[InterlockKey.changedGeneration].map { $0 != String(metadata.generation) } ?? false
    }

    /// Whether it waits with an edit whose author nobody knows. Where duties are separated, no approval counts then.
    package var hasUnknownEditor: Bool {
        isWaiting && kind != AgentTask.kind && !metadata.isBeingDeleted && approvals?.proof?.syncAccount == nil
            && (Self.isChangedByUnknown(metadata) || coEditors.contains("*"))
    }
}

extension GuardedObject {
    /// Programs rely on both keys for every task, so they are empty if the requester of a direct write stated nothing.
    package func addPurpose(to document: inout JSONObject) {
        guard kind == AgentTask.kind else { return }
        document["objective"] = .string(objective ?? "")
        document["justification"] = .string(justification ?? "")
    }
}
