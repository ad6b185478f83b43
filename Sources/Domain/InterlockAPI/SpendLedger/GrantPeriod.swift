import KubeCore

/// The time for which a grant was admitted, however it ends.
///
/// It is kept in a ledger, because an agent can delete the task of its grant.
package struct GrantPeriod: SchemaObject {
    package var namespace: String = ""
    package var task: String = ""
    package var taskUID: String?
    package var user: String = ""
    package var agent: String = ""
    package var gpus: Int = 0
    package var until: Timestamp = Timestamp(seconds: 0)
    package var accepted: [String] = []

    package init() {}

    package init(of grant: GrantStatus, in key: ObjectKey) {
        (namespace, task, user, agent) = (key.namespace, key.name, grant.user, grant.agent)
        (gpus, until) = (grant.terms.gpus, grant.until)
    }

    package static let fields: [Field<Self>] = [
        .required("namespace", \.namespace, "Namespace of the grant."),
        .required("task", \.task, "Task of the grant."),
        .optional("taskUID", \.taskUID, "UID of that task."),
        .required("user", \.user, "User of the grant."),
        .required("agent", \.agent, "Agent of that user."),
        .observed("gpus", \.gpus, "GPUs of the grant. If it has any, other GPUs of the agent require approval."),
        .required("until", \.until, "When the grant expires."),
        .collection(
            "accepted", \.accepted, "Values that approvers have accepted for its objects since it began.", .atomicItems),
    ]
}
