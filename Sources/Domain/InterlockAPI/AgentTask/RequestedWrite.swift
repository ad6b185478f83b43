import JSON
import KubeCore

/// What a request to the API server does to its object.
package enum WriteVerb: String, SchemaEnum {
    case create = "Create"
    case update = "Update"
    case delete = "Delete"
    /// `exec`, `attach`, `port-forward` or `proxy`.
    case connect = "Connect"
}

/// A write that the requester makes itself, with its own tool, after the task is admitted.
///
/// It contains only the difference, because more users can read a task than its target.
package struct RequestedWrite: SchemaObject {
    package static let maximumInTask: Int = 50

    package var name: String = ""
    package var target: ChangeTarget = ChangeTarget()
    package var verb: WriteVerb = .update
    package var patch: [JSONObject] = []
    package var baseDigest: String?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the write. It is unique in the task.", .minimumLength(1), .maximumLength(63),
            .pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")),
        .required("target", \.target, "Object that is written."),
        .required("verb", \.verb, "Create, Update, Delete, or Connect for exec, attach, port-forward and proxy."),
        .collection(
            "patch", \.patch,
            "JSON patch from the target to the requested object, with the operations add, remove and replace.",
            .atomicItems, .maximumItems(4_096)),
        .optional(
            "baseDigest", \.baseDigest, "Digest of the target for which the write was requested. Omitted for Create.",
            .maximumLength(71)),
    ]
}

extension AgentTaskSpec {
    /// Whether the requester makes the changes itself. Interlock then only admits them.
    package var isAppliedByRequester: Bool { !writes.isEmpty }

    /// The targets of the changes or of the writes.
    package var targets: [ChangeTarget] { changes.map(\.target) + writes.map(\.target) }
}
