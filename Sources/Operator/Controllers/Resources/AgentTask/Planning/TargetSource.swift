import Findings
import Gate
import InterlockAPI
import JSON
import KubeCore

/// Where `TargetPlanner` finds the objects of one task: in a cluster, or in files.
protocol TargetSource {
    var task: ObjectKey { get }
    var policies: PolicySet { get }
    /// Nil for files. They are plain to whoever has them, and nothing changes them while they are read.
    var cluster: ClusterTargets? { get }

    /// An object in the task's namespace; nil if it does not exist.
    func object(_ target: ChangeTarget) throws -> JSONValue?
    /// What the API server would store.
    ///
    /// - Parameter manager: takes over all fields under this name; nil to report a conflict of field owners instead.
    func dryRun(_ change: TaskChange, on live: GuardedSnapshot?, forcedAs manager: String?) throws
        -> TargetAccess.ApplyResult
    /// The spec of a Job as the API server would store it, or why it would not.
    func dryRun(job change: TaskChange, of uid: String) throws -> Result<JSONObject, UnavailableTarget>
    /// The HorizontalPodAutoscalers of the namespace.
    func autoscalers() throws -> [JSONValue]
    /// The change with all that the gate needs to know besides its content.
    ///
    /// - Parameter isForApproval: false if nobody will approve the digest of the plan.
    func described(_ change: TargetChange, isForApproval: Bool) throws -> TargetChange
}
