import InterlockAPI
import JSON
import KubeCore

/// One change for the gate: who requests it, why, and what it changes.
///
/// The caller collects it, from caches and a dry run or from files. The gate reads nothing itself.
public struct ChangeRequest: Sendable, Hashable {
    /// The UID of the task, or of the object itself for a direct edit. Part of the digest.
    public var uid: String
    public var namespace: String
    /// Nil if the namespace is not known. Policies that select namespaces then match.
    public var namespaceLabels: [String: String]?
    /// The authenticated user; nil if the requester is unknown.
    public var requester: String?
    /// Whether the requester cannot be known, as for a deletion. A rule that separates duties then needs one more
    /// approver, because one of them may be the requester.
    public var isRequesterUnknowable = false
    /// Nil if they are not known. Policies that name groups then match.
    public var requesterGroups: [String]?
    /// Other users who edited the request. A policy for one of them matches, even if another user edited it last.
    public var coEditors: [String] = []
    /// Nil for a direct edit.
    public var agent: RequestingAgent?
    public var changes: [TargetChange]
    /// The metadata and spec of the task, for expressions; nil for a direct edit.
    public var task: JSONValue?
    public var bounds: TaskBounds?
    public var lease: DurationString?
    /// What this version of Interlock cannot do. Each entry denies the request, with this message.
    public var unavailable: [String]
    /// Whether a rule warns if it needs a field that is not known yet. Otherwise it denies.
    public var allowsUnproven = false
    /// Whether it stands for a manifest that somebody else will apply, so that no policy has to open its kind to tasks.
    package var isManifest: Bool = false
    /// Whether it takes back a failed Helm command, as the approval of that command allows.
    package var isApprovedRollback: Bool = false
    /// Whether it is a write of a request whose approvers have accepted that rollouts exceed a GPU limit.
    package var hasAcceptedSurge: Bool = false
    /// Whether it is a direct write to an object outside of all namespaces. `namespace` is then one of its agent's.
    package var isClusterScoped: Bool = false
    /// Whether it is a direct write for which no task exists. `task` then is the one that would be created for it.
    package var isWriteWithoutTask: Bool = false
    /// Whether it was admitted already. The earlier increases of its requester then do not add to its cost again.
    var isAdmitted: Bool = false
    /// The requester's grant that the request counts toward.
    package var grant: ActiveGrant?
    /// The grants among which the gate may choose that one.
    package var grantChoice: ActiveGrant.Choice = .noGrant
    /// The commit of a direct edit. Only people read it.
    package var source: ChangeSource?
    /// By the names of pools in the namespace, including those that the request does not change.
    package var standIns: [String: StandIn] = [:]

    public init(
        uid: String, namespace: String, namespaceLabels: [String: String]?, requester: String?,
        requesterGroups: [String]? = nil, agent: RequestingAgent? = nil, changes: [TargetChange],
        task: JSONValue? = nil, bounds: TaskBounds? = nil,
        lease: DurationString? = nil, unavailable: [String] = []
    ) {
        self.uid = uid
        self.namespace = namespace
        self.namespaceLabels = namespaceLabels
        self.requester = requester
        self.requesterGroups = requesterGroups
        self.agent = agent
        self.changes = changes
        self.task = task
        self.bounds = bounds
        self.lease = lease
        self.unavailable = unavailable
    }
}

extension ChangeRequest {
    /// The task that is charged; nil for a direct edit.
    var taskName: String? { grant?.task ?? task?[path: "metadata", "name"]?.stringValue }

    /// Where the task wants a sandbox from; nil if it wants none.
    var warmPool: String? { task?[path: "spec", "sandbox", "warmPool"]?.stringValue }

    /// The reasons that approvers read; empty for a direct edit.
    var purpose: JSONObject {
        var purpose = JSONObject(
            PlanStatus.purposes.compactMap { part in task?[path: "spec", part].map { (part, $0) } })
        if let checks { purpose[PlanStatus.checks] = .object(checks) }
        return purpose
    }

    /// What approvers rely on after the change; nil without checks and rollback.
    private var checks: JSONObject? {
        guard let spec = task?["spec"] else { return nil }
        var checks = JSONObject()
        checks["verify"] = spec["verify"]
        if spec["onFailure"] == .string(OnFailure.rollback.rawValue) { checks["onFailure"] = spec["onFailure"] }
        for change in spec["changes"]?.arrayValue ?? [] {
            if let name = change["name"]?.stringValue, let own = change["verify"] { checks["verify \(name)"] = own }
        }
        return checks.isEmpty ? nil : checks
    }
}

/// The requesting agent, with its admitted configuration.
public struct RequestingAgent: Sendable, Hashable {
    public var name: String
    public var riskClass: RiskClass
    public var isEnabled: Bool
    /// The users who may act as the agent; nil if every user may.
    public var users: [String]?
    /// The people on call for it: users or principals.
    public var owners: [String]
    /// For expressions; nil if they are not known.
    public var labels: [String: String]?
    public var spec: JSONValue?
    /// The circuit breakers that regressions have opened.
    var breakers: [OpenBreaker] = []

    /// Whether one AgentConfig registers it for several namespaces.
    var isShared: Bool { spec?["namespaces"] != nil || spec?["namespaceSelector"] != nil }

    public init(
        name: String, riskClass: RiskClass, isEnabled: Bool, users: [String]? = nil, owners: [String] = [],
        labels: [String: String]? = nil, spec: JSONValue? = nil
    ) {
        self.name = name
        self.riskClass = riskClass
        self.isEnabled = isEnabled
        self.users = users
        self.owners = owners
        self.labels = labels
        self.spec = spec
    }
}

/// One target before and after the change.
public struct TargetChange: Sendable, Hashable {
    /// The change's name in the task; `spec` for a direct edit.
    public var name: String
    public var kind: TargetKind
    public var target: String
    /// Nil if the target does not exist yet.
    public var targetUID: String?
    public var labels: [String: String]
    /// Labels that are not known yet.
    public var unprovenLabels = UnprovenLabels()
    public var operation: Operation
    /// The admitted spec; nil if there is none.
    public var before: JSONValue?
    /// The spec after the change, from a dry run by the API server; nil for a deletion.
    public var after: JSONValue?
    /// Fields of `after` that are not known yet, and have placeholders.
    public var unproven: [UnprovenField] = []
    /// For a pool: recent changes of its admitted nodes. Not part of the digest.
    public var scaling: [ScaleRecord] = []
    /// For a pool: its sizes before recent changes without approval. Not part of the digest.
    public var unapproved: [UnapprovedStep] = []
    /// The object whose change counts as this one, such as `HorizontalPodAutoscaler web`; nil if the target itself is written.
    public var through: String?
    /// For a scaling group in a Terraform plan: its limit, which can grow like `replicas`. Bounds on growth apply to
    /// each.
    public var otherGrowth: NodeGrowth?
    /// For a pool: its existing nodes, with those that are being deleted; nil if they were not counted.
    public var nodes: Int?
    /// For a pool: the same nodes by their type and place. Not part of the digest.
    public var machines: [MachineGroup] = []
    /// For a pool: the running work that the change stops. Of this, only the number of nodes is part of the digest.
    package var evictions: PlannedEvictions?
    /// For a lease: when the running leases began that it continues. Not part of the digest.
    package var leasedSince: Timestamp?
    /// Nil for Interlock's own kinds.
    public var apiVersion: String?
    /// For a Job: the pool whose nodes run it.
    public var pool: String?
    /// For a workload: what the claims of its pods ask for.
    public var claims: ClaimRequests = [:]
    /// For a workload: the most replicas that an autoscaler may give it.
    public var mostReplicas: Int?
    /// For a workload.
    package var state: WorkloadState = WorkloadState()
    /// Nil unless the requester writes the object itself.
    package var direct: DirectChange?
    /// Owners that the target's managed fields do not show, such as those of a provider's object.
    package var knownOwners: [FieldOwner] = []
    package var standIn: StandIn?

    public init(
        name: String, kind: TargetKind, target: String, targetUID: String? = nil, labels: [String: String] = [:],
        operation: Operation = .apply, before: JSONValue?, after: JSONValue?, scaling: [ScaleRecord] = [],
        unapproved: [UnapprovedStep] = [], nodes: Int? = nil, machines: [MachineGroup] = []
    ) {
        self.name = name
        self.kind = kind
        self.target = target
        self.targetUID = targetUID
        self.labels = labels
        self.operation = operation
        self.before = before
        self.after = after
        self.scaling = scaling
        self.unapproved = unapproved
        self.nodes = nodes
        self.machines = machines
    }
}

/// A change of a request or of its plan.
package protocol NamedChange {
    var name: String { get }
}

extension NamedChange {
    /// The change of the task that writes it. The name of an indirect change begins with its actor's.
    package var stepName: String { String(name.prefix { $0 != "/" }) }
}

extension PlannedChange: NamedChange {}

extension TargetChange: NamedChange {
    /// The name of a Role can be any text, and must not pass for a part of a sentence.
    var shownTarget: String {
        direct == nil || target.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "-_.:".contains($0)) }
            ? target : JSONValue.string(target.shown).text()
    }

    /// Whether the stored target, or else the new one, is a hook of a Helm release.
    package var isHelmHook: Bool {
        (before == nil ? state.annotations : state.annotationsBefore ?? state.annotations)[
            WrittenContent.hookAnnotation] != nil
    }

    /// Whether the rollback that makes this change also takes back the other object.
    func isRolledBack(with other: JSONValue) -> Bool {
        state.rolledBackRelease != nil && other.helmRelease == state.rolledBackRelease
    }

    var createsHook: Bool { direct?.verb == .create && isHelmHook }

    /// Whether it creates a hook whose name an earlier change of the request has too. An upgrade and its rollback each have their
    /// own version of a hook, and an ordinary object is deleted to become one.
    func createsHook(after other: TargetChange) -> Bool {
        createsHook && (other.createsHook || other.operation == .delete)
    }

    /// Whether it creates a hook that one Helm command runs both before and after its other writes.
    package var createsHookTwice: Bool {
        guard createsHook, let events = state.annotations[WrittenContent.hookAnnotation] else { return false }
        return ["install", "upgrade", "rollback", "delete"].contains {
            events.contains("pre-" + $0) && events.contains("post-" + $0)
        }
    }

    /// Whether it deletes a workload without its pods.
    var isOrphaning: Bool { direct?.otherFields.contains { $0.path == "/deleteOptions/propagationPolicy" } == true }

    /// Whether an autoscaler sets the replicas, and the change leaves them alone. Approvals do not depend on them then.
    var hasAutoscaledReplicas: Bool {
        mostReplicas != nil && through == nil && before != nil
            && (after == nil || before?["replicas"] == after?["replicas"])
    }
}
