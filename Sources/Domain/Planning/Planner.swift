import Gate
import InterlockAPI
import JSON
import KubeCore

/// Builds every request for the gate: for tasks, direct edits, direct writes, previews and files.
///
/// It is pure. `TargetPlanner` works out the changes of a task, from a cluster or from files.
package struct Planner: Sendable {
    /// What is judged. It decides which optional parts a request has.
    package enum Subject: Sendable {
        case task(AgentTask)
        /// A direct write that has no task yet. Rules see the one that would be created for it.
        case write(uid: String, as: AgentTask)
        /// An edit of the object itself, or a question about which policies concern it.
        case object(uid: String)
        /// The API server does not reveal who deletes an object.
        case deletion(uid: String)
        /// A manifest of another kind than Interlock's own, which somebody else will apply.
        case manifest(uid: String)
    }

    /// Who asks. Whatever is nil is unknown, and policies that select by it then match.
    package struct Requester: Sendable {
        package var user: String?
        package var groups: [String]?
        package var agent: RequestingAgent?
        /// Other users who edited the request.
        package var coEditors: [String] = []

        package init(user: String? = nil, groups: [String]? = nil, agent: RequestingAgent? = nil) {
            self.user = user
            self.groups = groups
            self.agent = agent
        }
    }

    private let namespace: String
    private let labels: [String: String]?

    /// - Parameter labels: of the namespace; nil if they are unknown.
    package init(namespace: String, labels: [String: String]?) {
        self.namespace = namespace
        self.labels = labels
    }

    /// - Parameter problems: why the request cannot be carried out, whatever the policies say.
    package func request(
        for subject: Subject, by requester: Requester = Requester(), changes: [TargetChange], problems: [String] = []
    ) -> ChangeRequest {
        var request = ChangeRequest(
            uid: "", namespace: namespace, namespaceLabels: labels, requester: requester.user,
            requesterGroups: requester.groups, agent: requester.agent, changes: changes, unavailable: problems)
        request.coEditors = requester.coEditors
        switch subject {
        case .task(let task):
            request.uid = task.metadata.uid
            request.task = task.expressionDocument
            request.bounds = task.spec.bounds
            request.lease = task.requestedGrant?.duration ?? task.status.approverTerms?.lease ?? task.spec.lease
        case .write(let uid, let task):
            request.uid = uid
            request.task = task.expressionDocument
            request.isWriteWithoutTask = true
        case .object(let uid):
            request.uid = uid
        case .deletion(let uid):
            request.uid = uid
            request.isRequesterUnknowable = true
        case .manifest(let uid):
            request.uid = uid
            request.isManifest = true
        }
        return request
    }

    package func request(editing pool: GPUNodePool, by requester: Requester) -> ChangeRequest {
        request(forEditOf: pool, by: requester)
    }

    package func request(editing agent: AgentConfig, by requester: Requester) -> ChangeRequest {
        request(forEditOf: agent, by: requester)
    }

    /// The request to admit the spec that a pool or agent has.
    package func request(forEditOf resource: some PlannedResource, by requester: Requester, problems: [String] = [])
        -> ChangeRequest
    {
        request(
            for: .object(uid: resource.metadata.uid), by: requester, changes: [TargetChange(editOf: resource)],
            problems: resource.unavailableParts + problems)
    }
}

extension TargetChange {
    /// The difference between the admitted spec and the object's own spec.
    package init<Resource: PlannedResource>(editOf resource: Resource) {
        let (metadata, status) = (resource.metadata, resource.status)
        self.init(
            name: "spec", kind: Resource.targetKind, target: metadata.name,
            targetUID: metadata.uid.isEmpty ? nil : metadata.uid, labels: metadata.labels,
            before: status.withoutLeases?.json, after: status.plannedSpec(of: resource.spec).json,
            scaling: status.scaling,
            unapproved: status.unapproved, nodes: status.nodes, machines: status.machines)
    }
}
