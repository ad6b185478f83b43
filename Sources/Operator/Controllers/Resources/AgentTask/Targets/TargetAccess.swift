import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Planning
import Providers

/// Reads the targets of a task at the API server, and tries changes in dry runs. `WriteGate` writes them.
struct TargetAccess: Sendable {
    let task: ObjectKey
    let context: ControllerContext
    /// Whether applied objects name the task and its plan. Only the controller may write these annotations.
    let marksTargets: Bool
    /// Dry runs that are not repeated. New ones are added.
    var dryRuns: DryRuns?
    /// Whether a missing permission throws `LostAccess` instead of denying the plan. An API server that is starting answers 403
    /// until it has read the roles, and a denial would discard the approvals.
    var hadAccess: Bool = false
    /// Whether a dry run shows what the change would do after the other tasks have ended.
    var ignoresActiveTasks: Bool = false

    struct LostAccess: Error {
        let message: String
    }

    func reference(to target: ChangeTarget) async throws -> ResourceReference {
        let key = ObjectKey(namespace: task.namespace, name: target.name)
        if let kind = target.kind.resourceKind { return ResourceReference(kind: kind, key: key) }
        let version = target.apiVersion ?? ""
        guard let kind = try await context.client.resourceKind(target.kind.name, apiVersion: version) else {
            throw UnavailableTarget(message: "the API server does not serve \(target.kind.name) in \(version)")
        }
        guard kind.isNamespaced else {
            throw UnavailableTarget(
                message:
                    "\(target.kind.name) is cluster-scoped, and tasks can change only objects in their own namespace")
        }
        return ResourceReference(kind: kind, key: key)
    }

    /// Nil if the target does not exist.
    ///
    /// - Parameter fields: for other kinds than Interlock's own, those that the change sets.
    func live(_ target: ChangeTarget, fields: JSONObject?) async throws -> GuardedSnapshot? {
        guard let json = try await context.client.get(try await reference(to: target)) else { return nil }
        return try snapshot(target, json, fields: fields)
    }

    /// Nil if the pool does not exist.
    func livePool(_ target: ChangeTarget) async throws -> GPUNodePool? {
        try await context.client.get(try await reference(to: target)).map { try GPUNodePool(target, $0) }
    }

    /// The target of a write, which can be cluster-scoped; nil if it does not exist.
    func object(of write: RequestedWrite, named name: String? = nil) async throws -> JSONValue? {
        let target = write.target
        guard let kind = try await context.client.resourceKind(target.kind.name, apiVersion: target.apiVersion ?? "v1")
        else {
            throw UnavailableTarget(message: "the API server does not serve this kind")
        }
        let key = ObjectKey(namespace: kind.isNamespaced ? task.namespace : "", name: name ?? target.name)
        let live: JSONValue? = try await context.client.get(ResourceReference(kind: kind, key: key))
        // Before the attempt, which has the name, such an object is an earlier one that Helm deletes first.
        return name == nil && (write.createsInRollback || write.createsHook) ? nil : live
    }

    var workloads: WorkloadReader { WorkloadReader(context, in: task.namespace) }

    /// What a change's spec would do, applied with this task's field manager.
    ///
    /// It takes over fields only from ended or deleted tasks, and admitted manual edits, which no manifest writes
    /// again.
    ///
    /// - Parameters:
    ///   - live: the target as it was read; nil creates it. If it was written since, the result is `outdated`.
    ///   - plan: the digest of the admitted plan; nil in a dry run for a new plan.
    func dryRun(_ change: TaskChange, on live: GuardedSnapshot?, plan: String?) async throws -> ApplyResult {
        if let known = dryRuns?.answer(to: change, on: live) { return .applied(known.after, isForced: known.isForced) }
        let result = try await newDryRun(change, on: live, plan: plan)
        if let live, case .applied(let after, let isForced) = result {
            dryRuns?.record(change, on: live, after: after, isForced: isForced)
        }
        return result
    }

    private func newDryRun(_ change: TaskChange, on live: GuardedSnapshot?, plan: String?) async throws -> ApplyResult {
        do {
            return try await dryRun(change, on: live, plan: plan, isForced: false)
        } catch let status as Status {
            guard let conflict = OwnershipConflict(status) else { return try result(of: status, change, live) }
            let isAdmitted = live?.baseDigest == live?.specDigest
            let isUndoing = live?.isDrainUndone(by: change) == true
            let remaining =
                change.target.kind.isOwn
                ? conflict.remaining(isActive: { !isUndoing && isActive($0) }, isAdmitted: isAdmitted)
                : conflict.ofTasks(isActive: isActive)
            if let remaining {
                return .conflict(remaining)
            }
        }
        do {
            return try await dryRun(change, on: live, plan: plan, isForced: true)
        } catch let status as Status {
            return try result(of: status, change, live)
        }
    }

    func dryRun(
        _ change: TaskChange, on live: GuardedSnapshot?, plan: String?, isForced: Bool, as manager: String? = nil
    ) async throws -> ApplyResult {
        let reference = try await reference(to: change.target)
        let answer = try await context.client.dryRun(
            reference, manifest(of: change, reference.kind, live: live, plan: plan),
            as: manager ?? TaskFieldManager.name(of: task), isForced: isForced)
        return .applied(try snapshot(change.target, answer, fields: change.content), isForced: isForced)
    }

    func manifest(of change: TaskChange, _ kind: ResourceKind, live: GuardedSnapshot?, plan: String?) -> JSONValue {
        var annotations: JSONObject = [InterlockKey.task: .string(task.description)]
        if let plan { annotations[InterlockKey.plan] = .string(plan) }
        var metadata: JSONObject = [
            "name": .string(change.target.name), "namespace": .string(task.namespace),
        ]
        if marksTargets, change.target.kind.isOwn { metadata["annotations"] = .object(annotations) }
        if let live {
            metadata["resourceVersion"] = .string(live.metadata.resourceVersion)
            metadata["uid"] = .string(live.metadata.uid)
        }
        return [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "metadata": .object(metadata),
            change.target.kind.contentField: .object(change.content ?? [:]),
        ]
    }

    /// Throws errors that have nothing to do with the change, so that it is tried again.
    func result(of status: Status, _ change: TaskChange, _ live: GuardedSnapshot?) throws -> ApplyResult {
        let rejection =
            "the API server rejected change \"\(change.name)\" of \(change.target.title): "
            + Self.withoutHiddenValues("\(status)", change, live)
        switch status.namedCode {
        case .conflict: return .outdated
        case .invalid where live == nil && status.isMissingFields:
            // A CRD rule requires `gpuClass` or `gpuClasses`, but the API server evaluates rules only when no required
            // field is missing, so add it to the list here.
            let hasClass = ["gpuClass", "gpuClasses"].contains { change.content?[$0] != nil }
            let required = change.target.kind == .gpuNodePool && !hasClass ? ["spec.gpuClass"] : []
            let fields = (required + status.missingFields).joined(separator: ", ")
            if change.target.kind == .job {
                return .rejected(
                    UnavailableTarget.incompleteJob(lacking: fields))
            }
            return .rejected(
                "\(missing(change.target)); check the name, or provide the full spec to create it, including \(fields)")
        case .notFound where live != nil: return .outdated
        case .forbidden where hadAccess && status.isMissingRight: throw status
        // A denial by a quota, an admission policy or a webhook is not an RBAC problem, so do not suggest a role.
        case .forbidden where !change.target.kind.isOwn && !status.isMissingRight:
            return .rejected(rejection)
        case .forbidden where !change.target.kind.isOwn:
            return .rejected(UnavailableTarget.missingRight(to: change.target, status))
        case .badRequest, .notFound, .methodNotAllowed, .tooLarge, .invalid: return .rejected(rejection)
        case .internalError where status.isUndecodable: return .rejected(rejection)
        default: throw status
        }
    }

    /// The API server can quote a target in an error, such as a whole pod template that is immutable.
    private static func withoutHiddenValues(_ message: String, _ change: TaskChange, _ live: GuardedSnapshot?) -> String
    {
        let hidden = HiddenValues(
            in: live?.spec, of: change.target.kind, requested: change.content.map(JSONValue.object))
        guard !hidden.isEmpty else { return message }
        let structure = #/(?s)Invalid value: [\w.&*]*[{\[].*[}\]]/#
        return hidden.redacting(message.replacing(structure, with: "Invalid value"))
    }

    func missing(_ target: ChangeTarget) -> String {
        UnavailableTarget.missing(target.kind.name, name: target.name, namespace: task.namespace)
    }

    func snapshot(_ target: ChangeTarget, _ json: JSONValue, fields: JSONObject?) throws -> GuardedSnapshot {
        try GuardedSnapshot(target, json, fields: fields, context.cluster.policySetNow.workloadKinds)
    }

    /// Whether the field manager belongs to another task of this namespace that has not ended.
    private func isActive(_ manager: String) -> Bool {
        !ignoresActiveTasks && context.cluster.isActive(manager: manager, besides: task)
    }
}

extension Status {
    fileprivate var missingFields: [String] {
        (details?.causes ?? []).filter(\.isMissingField).map(\.field)
    }

    /// Whether missing fields are the only error. The API server then adds a cause without a field, because it did not
    /// check the other rules.
    fileprivate var isMissingFields: Bool {
        let others = (details?.causes ?? []).filter { !$0.isMissingField }
        return !missingFields.isEmpty
            && others.allSatisfy { $0.message.contains("some validation rules were not checked") }
    }
}
