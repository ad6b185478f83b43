import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers
import Text

/// A direct write, with its agent and with the task that would ask for its approval.
struct AgentWrite: Sendable {
    /// The name of the first write in the task.
    static let name: String = "write"

    let review: WriteReview
    let write: ObjectWrite
    /// Nil if no AgentConfig lists the user.
    let agent: AgentEligibility?
    /// Stored only if the write needs approval. Rules see it as `task`, so that the write and its task get the same
    /// verdict. It has placeholders for the values that can be secret.
    private(set) var task: AgentTask
    /// The writes of that task: this one, or those that a release record announces.
    private(set) var parts: [ObjectWrite]
    /// With the change as the review shows it.
    var request: ChangeRequest
    /// For the first try at a decision, so that the agent waits for the target and the policies at the same time.
    var policies: Task<PolicyListing, any Error>?

    let arrivedAt: Timestamp

    init(_ review: WriteReview, _ write: ObjectWrite, in cluster: ClusterCache, at now: Timestamp) {
        arrivedAt = now
        let sender = WriteSender(of: review, in: cluster)
        self.review = review
        self.write = write
        agent = sender.agent
        parts = [write]
        task = Self.task(for: [write], titled: nil, of: review, agent: sender.agentName, in: sender.namespace)
        request = cluster.planner(in: sender.namespace).request(
            for: .write(uid: review.uid, as: task), by: sender.requester, changes: [write.change(named: Self.name)])
        request.isClusterScoped = review.key.namespace.isEmpty
    }

    /// This write as the request for the writes that it announces.
    ///
    /// - Parameter addingVolumes: the places of the autoscalers among `writes` whose rollback deletes volumes.
    func standing(
        for writes: [ObjectWrite], rollback: [ObjectWrite], addingVolumes: [Int] = [], titled title: String,
        in cluster: ClusterCache
    ) -> AgentWrite {
        var whole = self
        whole.parts = writes + rollback
        whole.task = Self.task(for: whole.parts, titled: title, of: review, agent: task.spec.agent, in: namespace)
        for (index, write) in writes.enumerated()
        where title.hasSuffix(HelmRollback.objectiveSuffix) && write.after?.isHelmHook != true
            && write.after?.isKeptByHelm != true
            && (addingVolumes.contains(index)
                || cluster.policySetNow.undoingDeletesVolume(write.change(named: Self.name)))
        {
            whole.task.spec.writes[index].name = "\(HelmRollback.volumePrefix)\(index + 1)"
        }
        for index in writes.count..<whole.parts.count {
            whole.task.spec.writes[index].name = "\(HelmRollback.writePrefix)\(index + 1)"
        }
        whole.request = cluster.planner(in: namespace).request(
            for: .write(uid: review.uid, as: whole.task),
            by: Planner.Requester(user: review.user, groups: review.groups, agent: request.agent), changes: [])
        return whole
    }

    /// - Parameter title: the command of a tool; nil for a single write.
    private static func task(
        for writes: [ObjectWrite], titled title: String?, of review: WriteReview, agent: String, in namespace: String
    ) -> AgentTask {
        var spec = AgentTaskSpec()
        spec.agent = agent
        let requested: [RequestedWrite] = writes.enumerated().map { index, write in
            write.requested(
                named: title == nil ? name : "\(write.target.kind.name.lowercased().prefix(50))-\(index + 1)")
        }
        spec.objective = title ?? String(requested[0].title.unicodeScalars.prefix(400))
        spec.justification = AgentTaskSpec.noJustification
        spec.writes = requested.map(\.masked)
        spec.deadline = .hours(24)
        // With the UID, so that the name does not confirm a guess at a hidden value.
        let salt: [JSONValue] = zip(writes, requested).filter { $1.hasSecretValues }.map {
            $0.0.stored?[path: "metadata", "uid"] ?? .null
        }
        let digest = ContentDigest.sha256(.array([.string(review.user), requested.json] + salt)).suffix(8)
        let stem: String =
            title.map { text in
                String(String(text.prefix { $0 != "," }).replacingScalars { $0 == " " ? "-" : nil }.prefix(40))
            }
            ?? "\(writes[0].verb.rawValue.lowercased())-\(writes[0].target.name.prefix(32))"
        var metadata = ObjectMeta(
            name: ObjectName.derived(from: ObjectName.stem(of: stem), suffix: digest), namespace: namespace)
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
                group: resource.group, version: resource.version, kind: write.target.kind.name, plural: resource.plural,
                isNamespaced: resource.isNamespaced),
            metadata
        )
    }

    /// The same for all attempts at this write, even if the API server generates a name for each.
    var targetKey: String { "\(write.target.kind.rawValue)/\(review.key.namespace)/\(write.target.name)" }

    /// Whether the webhook has created a task for this very write. Placeholders make different writes look alike, but
    /// their tasks have different names.
    func isRequested(by other: AgentTask) -> Bool {
        // Where nothing could seal the patch, the stored task has it unmasked.
        let isFirst: Bool =
            other.metadata.name.hasPrefix(task.metadata.name)
            && other.spec.writes.first?.masked.patch == task.spec.writes.first?.masked.patch
        return isRequester(of: other) && (isFirst || other.spec.writes.contains { $0.name == joiningName })
    }

    /// Nil for a connection and for a release record, which are commands of their own.
    var command: RecentRequests.Command? {
        guard write.verb != .connect, !review.isDryRun, !review.isOfHelmHistory else { return nil }
        return RecentRequests.Command(
            user: review.user, namespace: namespace, isDeletion: write.verb == .delete,
            fieldManager: review.options?["fieldManager"]?.stringValue)
    }

    /// The name of the write in the task of an earlier write of the same command.
    var joiningName: String { "\(Self.name)-\(task.metadata.name.suffix(8))" }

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
        // A task reserves nothing for the writes of a rollback, and an agent can give any write such a name.
        let changes: [PlannedChange] =
            task.status.plan?.changes.filter { !$0.name.hasPrefix(HelmRollback.writePrefix) } ?? []
        if let planned = write.planned(among: changes) { return planned.name }
        guard task.status.hasBegunWrites else { return nil }
        return task.spec.writes.first { requested in
            !requested.isOnlyInRollback
                && task.admitted(requested).map { write.matches(requested, admitted: $0) } == true
        }?.name
    }
}
