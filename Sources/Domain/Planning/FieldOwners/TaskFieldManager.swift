import Gate
import JSON
import KubeCore

/// The field manager under which a task owns the fields that it wrote.
package enum TaskFieldManager {
    package static let prefix = "interlock/"
    /// Owns the fields of all tasks that have ended. No task has this name, because it lacks a namespace.
    package static let merged = prefix + "tasks"
    /// The API server's limit.
    private static let limit = 128

    /// `interlock/<namespace>/<task>`; if that is too long, it ends with part of its digest.
    package static func name(of task: ObjectKey) -> String {
        let full = "\(prefix)\(task.namespace)/\(task.name)"
        guard full.utf8.count > limit else { return full }
        let digest = ContentDigest.sha256(.string(full)).suffix(16)
        return String(decoding: full.utf8.prefix(limit - 17), as: UTF8.self) + "-" + digest
    }
}
