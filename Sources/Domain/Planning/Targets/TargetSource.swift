import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore

/// Where `TargetPlanner` finds the objects of one task: in a cluster, or in files.
package protocol TargetSource {
    var task: ObjectKey { get }
    var policies: PolicySet { get }
    /// Nil for files. They are plain to whoever has them, and nothing changes them while they are read.
    var cluster: (any ClusterTargetSource)? { get }

    /// An object in the task's namespace; nil if it does not exist.
    func object(_ target: ChangeTarget) throws -> JSONValue?
    /// What the API server would store.
    ///
    /// - Parameter manager: takes over all fields under this name; nil to report a conflict of field owners instead.
    func dryRun(_ change: TaskChange, on live: GuardedSnapshot?, forcedAs manager: String?) throws
        -> ApplyResult
    /// The spec of a Job as the API server would store it, or why it would not.
    func dryRun(job change: TaskChange, of uid: String) throws -> Result<JSONObject, UnavailableTarget>
    /// The HorizontalPodAutoscalers of the namespace.
    func autoscalers() throws -> [JSONValue]
    /// The change with all that the gate needs to know besides its content.
    ///
    /// - Parameter isForApproval: false if nobody will approve the digest of the plan.
    func described(_ change: TargetChange, isForApproval: Bool) throws -> TargetChange
}

/// What only a cluster can tell the planner.
package protocol ClusterTargetSource {
    var controllerNamespace: String { get }

    /// Nil for other kinds than Interlock's own, and if the cache lacks the target or this process's last write of it.
    func cached(_ target: ChangeTarget) throws -> GuardedSnapshot?

    /// The target of a direct write, which can be cluster-scoped; nil if it does not exist.
    func object(of write: RequestedWrite) throws -> JSONValue?

    /// Why the provider of a pool would not accept its new spec.
    func providerRefusals(of change: TaskChange, live: GuardedSnapshot?, after: GuardedSnapshot) throws -> [String]

    /// Nil if a policy allows tasks to change the kind. It is asked before the target is read, because a plan shows
    /// values that its requester may not be allowed to read.
    ///
    /// A denial is final, so the task waits while a deleted policy is settling.
    func refusal(of target: ChangeTarget, through actor: String?, for request: ChangeRequest) -> PlannedTarget?
}

/// What the API server answers to the dry run of a change.
package enum ApplyResult: Sendable {
    /// - Parameter isForced: whether the change takes fields from other managers.
    case applied(GuardedSnapshot, isForced: Bool)
    case conflict(OwnershipConflict)
    case rejected(String)
    /// The target was written after it was read.
    case outdated
}
