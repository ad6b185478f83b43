import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// A direct write, with its agent and with the task that would ask for its approval.
struct AgentWrite: Sendable {
    /// The name of the only write in the task.
    static let name: String = "write"

    let review: WriteReview
    let write: ObjectWrite
    /// Nil if no AgentConfig lists the user.
    let agent: AgentEligibility?
    /// Stored only if the write needs approval. Rules see it as `task`, so that the write and its task get the same
    /// verdict.
    let task: AgentTask
    /// With the change as the review shows it.
    let request: ChangeRequest

    init(_ review: WriteReview, _ write: ObjectWrite, in cluster: ClusterCache) {
        let config = Self.config(of: review, in: cluster)
        // A cluster-scoped object counts toward the agent's namespace.
        let namespace = config?.metadata.namespace ?? review.key.namespace
        (self.review, self.write) = (review, write)
        agent = config.map { AgentEligibility(name: $0.metadata.name, namespace: namespace, config: .success($0)) }
        task = Self.task(for: write, of: review, agent: config?.metadata.name ?? "", in: namespace)
        var request = ChangeRequest(
            uid: review.uid, namespace: namespace, namespaceLabels: cluster.labels(ofNamespace: namespace),
            requester: review.user, requesterGroups: review.groups, changes: [write.change(named: Self.name)],
            task: task.expressionDocument)
        if case .known(let known)? = agent { request.agent = known }
        request.isWriteWithoutTask = true
        self.request = request
    }

    /// A disabled agent comes first, so that disabling one of a user's agents stops the user.
    private static func config(of review: WriteReview, in cluster: ClusterCache) -> AgentConfig? {
        cluster.agents(ofUser: review.user).filter { [$0.metadata.namespace, ""].contains(review.key.namespace) }.min {
            ($0.status.admitted?.enabled == true ? 1 : 0, $0.key.description)
                < ($1.status.admitted?.enabled == true ? 1 : 0, $1.key.description)
        }
    }

    private static func task(for write: ObjectWrite, of review: WriteReview, agent: String, in namespace: String)
        -> AgentTask
    {
        var spec = AgentTaskSpec()
        spec.agent = agent
        spec.objective = "\(write.verb == .connect ? "Connect to" : write.verb.rawValue) \(write.target.title)"
        spec.justification = "(A direct write has no justification.)"
        spec.writes = [write.requested(named: name)]
        spec.deadline = .hours(24)
        let digest = ContentDigest.sha256([.string(review.user), spec.writes.json]).suffix(8)
        let stem = "\(write.verb.rawValue.lowercased())-\(write.target.name.prefix(32))"
        var metadata = ObjectMeta(name: ObjectName.derived(from: stem, suffix: digest), namespace: namespace)
        metadata.annotations = [
            InterlockKey.requestedBy: review.user,
            InterlockKey.requestedByGroups: review.groups.joined(separator: "\n"),
        ]
        return AgentTask(metadata: metadata, spec: spec)
    }

    var namespace: String { request.namespace }

    /// The target, as the journal and the statuses of policies name it.
    var target: (kind: ResourceKind, metadata: ObjectMeta) {
        var metadata = ObjectMeta(name: review.key.name, namespace: review.key.namespace)
        metadata.uid = request.changes[0].targetUID ?? review.uid
        let resource = review.resource
        return (
            ResourceKind(
                group: resource.group, version: resource.version, kind: write.target.kind.name, plural: resource.plural),
            metadata
        )
    }

    /// Identifies a request that the API server sends through admission again, as it does after a conflict. Nil for
    /// requests that are never retried.
    var retryKey: String? {
        guard let stored = write.stored, write.verb != .connect else { return nil }
        // A stored write changes one of these two. Use the resource version only for objects without a status, because
        // status updates also change it.
        let version =
            stored[path: "metadata", "generation"]
            ?? (stored["status"] == nil ? stored[path: "metadata", "resourceVersion"] : nil)
        return ContentDigest.sha256([
            .string(review.user), review.groups.json, .string(namespace), task.spec.writes.json, version ?? .null,
        ])
    }

    /// One of these labels that an update changes although its plan leaves it out, as it does for those that Helm sets.
    func unplannedChange(amongLabels keys: Set<String>) -> String? {
        guard write.verb == .update else { return nil }
        return keys.sorted().first { key in
            review.oldObject?[path: "metadata", "labels", key] != review.object?[path: "metadata", "labels", key]
                && request.changes[0].unprovenLabels.keys[key] == nil
        }
    }

    /// Whether a task is by the same user.
    func isRequester(of task: AgentTask) -> Bool {
        task.metadata.annotations[InterlockKey.requestedBy]?.utf8.elementsEqual(review.user.utf8) == true
    }

    /// The name of the task's write that this one is; nil if the task has no such plan.
    func step(in task: AgentTask) -> String? {
        guard isRequester(of: task), task.status.observedGeneration == task.metadata.generation else { return nil }
        return task.status.plan?.changes.first(where: write.isPlanned)?.name
    }
}
