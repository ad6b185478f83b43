import Gate
import InterlockAPI
import JSON
import KubeCore

/// An object before and after a change, as the API server would return it, with its admitted spec in the status.
public struct TargetStates: Sendable {
    /// Nil if the object does not exist.
    public var before: JSONValue?
    /// Nil if the change deletes it.
    public var after: JSONValue?
    /// Why the change cannot be written, such as a field that a manifest owns.
    public var denial: String?

    public init(before: JSONValue?, after: JSONValue?) {
        self.before = before
        self.after = after
    }
}

/// The controller's planning of a manifest, without a cluster.
public enum PlannedManifest: Sendable {
    case request(ChangeRequest)
    /// The controller would deny it without asking the gate.
    case refused(VerdictStatus)

    /// - Parameters:
    ///   - requester: nil if unknown; policies that select users then match.
    ///   - namespaceLabels: nil if unknown; policies that select namespaces then match.
    ///   - targets: by the name of the change; changes without an entry are ignored.
    ///   - others: the objects of other kinds that are known in the namespace.
    package init(
        task: AgentTask, requester: String?, namespaceLabels: [String: String]?, agent: RequestingAgent,
        targets: [String: TargetStates], others: NamespaceObjects = NamespaceObjects(),
        kinds: WorkloadKinds = .builtIn
    ) throws(DecodingFailure) {
        let planning: TaskPlanning
        switch ChangeOrder.order(task.spec.allChanges) {
        case .failure(let invalid): planning = .denied(invalid)
        case .success(let changes):
            var planned: [PlannedTarget] = []
            for change in changes {
                if change.operation == .run {
                    planned.append(.job(change, JobTemplate.prepared(change.spec ?? [:], on: nil)))
                    continue
                }
                if task.spec.lease != nil, let message = LeasedChange.denial(of: change) {
                    planned.append(.denied(message))
                    continue
                }
                guard let states = targets[change.name] else { continue }
                let target =
                    task.spec.lease == nil
                    ? try Self.planned(change, states) : try Self.leased(change, states, by: task.key)
                planned.append(target)
                guard case .planned(let direct, _, _) = target else { continue }
                planned += ActedTarget.all(of: direct).filter { $0.protection(from: direct) == nil }
                    .map { .indirect($0.change(by: direct, live: others.object($0.target))) }
            }
            planning = TaskPlanning(
                task: task, requester: requester, namespaceLabels: namespaceLabels, agent: .known(agent),
                targets: planned.map { $0.described(by: others, kinds) })
        }
        switch planning {
        case .request(let request, _): self = .request(request)
        case .denied(let verdict): self = .refused(verdict)
        case .waiting(let message): self = .refused(TaskPlanning.refusal(message))
        }
    }

    /// A direct edit of a pool.
    ///
    /// - Parameter scaling: recently admitted numbers of nodes.
    public init(
        pool: GPUNodePool, admitted: GPUNodePoolSpec?, scaling: [ScaleRecord] = [], unapproved: [UnapprovedStep] = [],
        requester: String?, namespaceLabels: [String: String]?
    ) {
        var request = Self.edit(
            pool, admitted: admitted?.json, scaling: scaling, requester: requester, namespaceLabels: namespaceLabels)
        request.changes[0].unapproved = unapproved
        self = .request(request)
    }

    /// A direct edit of an AgentConfig.
    public init(
        agent: AgentConfig, admitted: AgentConfigSpec?, requester: String?, namespaceLabels: [String: String]?
    ) {
        self = .request(
            Self.edit(
                agent, admitted: admitted?.json, scaling: [], requester: requester, namespaceLabels: namespaceLabels))
    }

    private static func planned(
        _ change: TaskChange, _ states: TargetStates
    ) throws(DecodingFailure) -> PlannedTarget {
        let before = try snapshot(change, states.before)
        let after = try snapshot(change, states.after)
        let denials = (after?.unavailable ?? []).map { "\(change.target.title): \($0)" }
        return .planned(change, live: before, after: after, denials: denials + [states.denial].compactMap(\.self))
    }

    private static func leased(
        _ change: TaskChange, _ states: TargetStates, by task: ObjectKey
    ) throws(DecodingFailure) -> PlannedTarget {
        let pool: GPUNodePool?
        if let before = states.before { pool = try GPUNodePool(json: before) } else { pool = nil }
        return .leased(change, over: pool, by: task)
    }

    private static func snapshot(
        _ change: TaskChange, _ json: JSONValue?
    ) throws(DecodingFailure) -> GuardedSnapshot? {
        guard let json else { return nil }
        let kind = change.target.kind
        guard kind.isOwn else { return try GuardedSnapshot(object: json, kind, fields: change.content ?? [:]) }
        return try GuardedSnapshot(kind, json: json)
    }

    private static func edit<Resource: GuardedResource>(
        _ resource: Resource, admitted: JSONValue?, scaling: [ScaleRecord], requester: String?,
        namespaceLabels: [String: String]?
    ) -> ChangeRequest {
        let metadata = resource.metadata
        let change = TargetChange(
            name: "spec", kind: Resource.targetKind, target: metadata.name,
            targetUID: metadata.uid.isEmpty ? nil : metadata.uid, labels: metadata.labels, before: admitted,
            after: resource.spec.json, scaling: scaling)
        return ChangeRequest(
            uid: metadata.uid, namespace: metadata.namespace, namespaceLabels: namespaceLabels, requester: requester,
            changes: [change], unavailable: resource.unavailableParts)
    }
}

extension PlannedTarget {
    fileprivate func described(by others: NamespaceObjects, _ kinds: WorkloadKinds) -> PlannedTarget {
        switch self {
        case .planned(let change, let admitted, let denials):
            .planned(others.described(change, kinds), admitted, denials: denials)
        case .indirect(let change): .indirect(others.described(change, kinds))
        case .waiting, .denied: self
        }
    }
}
