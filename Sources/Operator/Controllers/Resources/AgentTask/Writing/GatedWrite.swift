import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Everything that the controller can write or delete for a task or a schedule.
enum GatedWrite: Sendable {
    /// Applies or deletes the target of an admitted change.
    case change(TaskChange, AdmittedTarget, live: GuardedSnapshot?)
    /// Creates the Job of an admitted change.
    case job(TaskChange, AdmittedTarget, name: String)
    case sandbox(SandboxRequest, until: Timestamp)
    /// Gives a target its earlier values.
    case restore(AdmittedTarget, live: GuardedSnapshot)
    /// Deletes a target that the task created.
    case remove(AdmittedTarget, live: GuardedSnapshot)
    /// Returns the fields of a restored target to their managers.
    case owners(AdmittedTarget, live: GuardedSnapshot, managedFields: JSONValue)
    /// Stores on a target the key that encrypts its previous values.
    case rollbackKey(AdmittedTarget, live: GuardedSnapshot, RollbackKey)
    /// Deletes a Job or the sandbox of the task.
    case end(ResourceReference, uid: String)
    /// Creates the task itself, for its schedule.
    case createTask(manifest: JSONValue)
    /// Deletes the task itself, unless it has changed.
    case deleteTask(uid: String, resourceVersion: String)

    /// Whether it writes to an object that outlives the task, and that later tasks change again.
    var appliesFields: Bool {
        switch self {
        case .change, .restore: true
        case .job, .sandbox, .remove, .owners, .rollbackKey, .end, .createTask, .deleteTask: false
        }
    }
}

/// What became of a `GatedWrite`.
enum WriteResult: Sendable, Hashable {
    case written
    /// The target was written after it was read.
    case outdated
    /// The policies do not allow it now, but may later.
    case held(String)
    /// The API server would store something else than what was admitted.
    case differs(String)
    /// The API server or a bound does not allow it.
    case refused(String)
}
