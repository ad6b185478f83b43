import InterlockAPI
import KubeCore

/// A target that no task can change. Retrying does not help.
package struct UnavailableTarget: Error, Sendable, Hashable, CustomStringConvertible {
    package var message: String
    package var description: String { message }

    package init(message: String) { self.message = message }

    /// The message for an object that does not exist.
    package static func missing(_ kind: String, name: String, namespace: String) -> String {
        "\(kind) \(name) does not exist in namespace \(namespace)"
    }

    package static func incompleteJob(lacking fields: String) -> String {
        "a task runs a new Job, and changes no existing one; provide its full spec, including \(fields)"
    }

    /// The message for a missing permission. An administrator grants access to a kind with an aggregated ClusterRole.
    package static func missingRight(to target: ChangeTarget, _ status: Status) -> String {
        """
        the controller is not allowed to change \(target.title); grant the permission in a ClusterRole with the label \
        \(InterlockKey.aggregateToController): "true", or with a RoleBinding in this namespace (\(status.message))
        """
    }
}

/// The API server's answer is not an object of the requested kind.
struct UndecodableTarget: Error, CustomStringConvertible {
    let description: String

    init(_ target: ChangeTarget, _ cause: any Error) { description = "\(target.title) cannot be read: \(cause)" }
}
