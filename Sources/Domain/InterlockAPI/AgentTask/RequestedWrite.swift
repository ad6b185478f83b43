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
/// More users can read a task than its target, so it contains only the difference, and values that can be secret are
/// encrypted.
package struct RequestedWrite: SchemaObject {
    package static let maximumInTask: Int = 50

    package var name: String = ""
    package var target: ChangeTarget = ChangeTarget()
    package var verb: WriteVerb = .update
    package var patch: [JSONObject] = []
    package var baseDigest: String?
    package var sealed: SealedPatch?

    package init() {}

    package static let fields: [Field<Self>] = [
        .required(
            "name", \.name, "Name of the write. It is unique in the task.", .minimumLength(1), .maximumLength(63),
            .pattern("^[a-z0-9]([-a-z0-9]*[a-z0-9])?$")),
        .required("target", \.target, "Object that is written."),
        .required("verb", \.verb, "Create, Update, Delete, or Connect for exec, attach, port-forward and proxy."),
        .collection(
            "patch", \.patch,
            "JSON patch from the target to the requested object, with the operations add, remove and replace. If sealed is set, values that can be secret are placeholders.",
            .atomicItems, .maximumItems(4_096)),
        .optional(
            "baseDigest", \.baseDigest, "Digest of the target for which the write was requested. Omitted for Create.",
            .maximumLength(71)),
        .optional("sealed", \.sealed, "The whole patch, encrypted for the users who can read the target."),
    ]
}

/// A patch that only the readers of its target can decrypt.
package struct SealedPatch: SchemaObject {
    package var data: String = ""
    package var keys: [String] = []

    package init() {}

    package static let fields: [Field<Self>] = [
        .required("data", \.data, "The encrypted patch.", .maximumLength(1_572_864)),
        .collection(
            "keys", \.keys,
            "Its key, encrypted with the target before and after the write. For Create, with the ConfigMap kube-root-ca.crt of the namespace.",
            .atomicItems, .maximumItems(2), .eachItem([.maximumLength(256)])),
    ]
}

extension AgentTaskSpec {
    /// Whether the requester makes the changes itself. Interlock then only admits them.
    package var isAppliedByRequester: Bool { !writes.isEmpty }

    /// The targets of the changes or of the writes.
    package var targets: [ChangeTarget] { changes.map(\.target) + writes.map(\.target) }
}
