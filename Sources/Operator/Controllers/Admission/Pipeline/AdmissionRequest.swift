import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Planning

/// The kinds of things that are admitted.
enum AdmissionSubject: String, Sendable, CaseIterable {
    case task
    /// A direct edit of a pool or an agent.
    case edit
    /// The direct deletion of a pool.
    case deletion
    /// The start of an admitted task's lease on its pool.
    case lease
    /// The earlier spec that a rollback has written to a pool or an agent.
    case rollback
    /// A direct write by an agent to a kind that is not one of Interlock's.
    case write
}

/// What a reconciler asks `AdmissionPipeline` to admit.
struct AdmissionRequest: Sendable {
    /// A plan that has not been admitted before, with the approvals on its object.
    struct NewPlan: Sendable {
        var evidence: ApprovalEvidence
        /// What the status of the object says about the last decision.
        var stored: GateResult.Stored
        /// Confirms with the API server the admission policies that verify the requester and the approvers.
        var confirmEvidence: @Sendable () async throws -> Void = {}
        /// The task with the status of the run that would begin; nil for other subjects.
        var task: AgentTask?
        /// The targets of the task, including the Jobs of its checks.
        var targets: [ChangeTarget] = []
        /// The names of the task's Jobs, by their changes.
        var jobs: [String: String] = [:]
        /// Set if the policies are already being listed.
        var policies: Task<PolicyListing, any Error>?
    }

    enum Basis: Sendable {
        case newPlan(NewPlan)
        /// A step of a task whose plan is admitted. Its approvals still count, and its evidence is on record.
        case admittedTask(WritePurpose, AgentEligibility)
    }

    let subject: AdmissionSubject
    /// The object whose status stores the admission.
    let holder: ReservationHolder
    let metadata: ObjectMeta
    var change: ChangeRequest
    let basis: Basis
    /// For a direct write that passes as a step of its task: the name of the object that it creates, by its change.
    var createdNames: [String: String] = [:]
    /// An earlier evaluation of the change, which is used again if nothing has changed.
    var input: GateInput?

    init(_ subject: AdmissionSubject, of resource: some CustomResource, change: ChangeRequest, basis: Basis) {
        self.subject = subject
        holder = ReservationHolder(resource)
        metadata = resource.metadata
        self.change = change
        self.basis = basis
    }

    /// For a direct write, whose target has no status of Interlock's.
    init(writeTo kind: ResourceKind, _ metadata: ObjectMeta, change: ChangeRequest, plan: NewPlan) {
        (subject, self.metadata, self.change, basis) = (.write, metadata, change, .newPlan(plan))
        holder = ReservationHolder(kind: kind, metadata)
    }

    var newPlan: NewPlan? {
        if case .newPlan(let plan) = basis { plan } else { nil }
    }
}

/// Why a request is not admitted now.
enum AdmissionStop: Error {
    /// The controller cannot decide yet, for example because a cache or a ledger is not up to date.
    case undecided(NotReady)
    /// The plan is denied, or waits for approval.
    case refused(GateResult)
    /// A temporary condition, such as a freeze or a halt, holds the request. `until` is nil if its end is unknown.
    case held(String, until: Timestamp?, GateResult?)

    var result: GateResult? {
        switch self {
        case .undecided: nil
        case .refused(let result): result
        case .held(_, _, let result): result
        }
    }

    var message: String {
        switch self {
        case .undecided(let reason): reason.description
        case .held(let message, _, _): message
        case .refused(let result): result.denialMessage
        }
    }
}

enum AdmissionOutcome<Stored: Sendable>: Sendable {
    /// Carries the admitting status and the outcome of its write.
    case admitted(Stored, StatusWrite)
    case stopped(AdmissionStop)
}
