import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning
import Providers

/// Turns a `GatedWrite` into a request, and finds out in a dry run what it would do. It writes nothing.
struct WritePreparation: Sendable {
    enum Result: Sendable {
        case ready(PreparedWrite)
        case impossible(WriteResult)
    }

    let task: AgentTask
    let access: TargetAccess

    /// The targets of a write as no-op changes, which is enough to find the matching policies.
    func targets(of write: GatedWrite) -> [TargetChange] {
        switch write {
        case .change(let change, _, let live): [TargetChange(change, live: live, after: live?.withoutLeases)]
        case .job(let change, _, _): [TargetChange(change, live: nil, after: nil)]
        case .restore(let target, let live), .owners(let target, let live, _), .rollbackKey(let target, let live, _):
            [TargetChange(TaskChange(target, .apply), live: live, after: live.withoutLeases)]
        case .remove(let target, let live): [TargetChange(TaskChange(target, .delete), live: live, after: nil)]
        case .sandbox, .end, .createTask, .deleteTask: task.spec.allChanges.map(unchanged) + [sandbox]
        }
    }

    func prepare(_ write: GatedWrite) async throws -> Result {
        func upkeep(_ verb: PreparedWrite.Verb, _ reference: ResourceReference) -> Result {
            .ready(PreparedWrite(verb: verb, reference: reference, changes: targets(of: write), purpose: .upkeep))
        }
        let own = ResourceReference(kind: AgentTask.kind, key: task.key)
        do {
            switch write {
            case .change(let change, _, let live) where change.operation == .delete:
                return try await deletion(change, of: live, for: task.status.changing)
            case .change(let change, let admitted, let live):
                return try await application(
                    change, to: live, plan: task.status.admission?.digest, expecting: admitted.after,
                    for: task.status.changing)
            case .job(let change, let admitted, let name): return try await job(change, admitted, named: name)
            case .sandbox(let request, let end):
                return .ready(
                    PreparedWrite(
                        verb: .apply(SandboxClaim.manifest(request, of: task, until: end), isForced: true),
                        reference: SandboxClaim.reference(of: task), changes: targets(of: write),
                        purpose: .sandbox(past: task.status.emergencies(of: task.status.admission?.digest))))
            case .restore(let target, let live): return try await restoration(of: target, live)
            case .remove(let target, let live):
                return try await deletion(TaskChange(target, .delete), of: live, for: .rollback(tolerated: []))
            case .owners(let target, let live, let managedFields):
                var metadata = live.version
                metadata["managedFields"] = managedFields
                return upkeep(.merge(["metadata": metadata]), try await access.reference(to: target.target))
            case .rollbackKey(let target, let live, let key):
                var metadata = live.version
                metadata["annotations"] = [RollbackKey.annotation: .string(key.text)]
                return upkeep(.merge(["metadata": metadata]), try await access.reference(to: target.target))
            case .end(let reference, let uid): return upkeep(.delete(uid: uid, resourceVersion: nil), reference)
            case .createTask(let manifest): return upkeep(.create(manifest), own)
            case .deleteTask(let uid, let version): return upkeep(.delete(uid: uid, resourceVersion: version), own)
            }
        } catch let problem as UnavailableTarget {
            return .impossible(.refused(problem.message))
        }
    }

    private func application(
        _ change: TaskChange, to live: GuardedSnapshot?, plan: String?, expecting digest: String?,
        for purpose: WritePurpose
    ) async throws -> Result {
        let title = change.target.title
        switch try await access.dryRun(change, on: live, plan: plan) {
        case .outdated: return .impossible(.outdated)
        case .conflict(let conflict): return .impossible(.differs(conflict.message(target: title)))
        case .rejected(let message): return .impossible(.differs(message))
        case .applied(let expected, let isForced):
            guard expected.specDigest == digest else {
                return .impossible(.differs("\(title) would differ from the admitted plan"))
            }
            let reference = try await access.reference(to: change.target)
            let direct = TargetChange(change, live: live, after: expected.plannedSpec, labels: expected.metadata.labels)
            var write = PreparedWrite(
                verb: .apply(access.manifest(of: change, reference.kind, live: live, plan: plan), isForced: isForced),
                reference: reference, changes: try await withIndirect(direct), purpose: purpose)
            write.result = { [access] stored in
                let result = Swift.Result {
                    try access.snapshot(change.target, stored ?? .null, fields: change.content)
                }
                if case .success(let snapshot) = result, snapshot.specDigest == digest { return .written }
                return .refused("the API server stored a spec for \(title) that differs from the admitted one")
            }
            write.failure = failure(of: change, live)
            return .ready(write)
        }
    }

    private func deletion(_ change: TaskChange, of live: GuardedSnapshot?, for purpose: WritePurpose) async throws
        -> Result
    {
        guard let live else { return .impossible(.outdated) }
        var write = PreparedWrite(
            verb: .delete(uid: live.metadata.uid, resourceVersion: live.metadata.resourceVersion),
            reference: try await access.reference(to: change.target),
            changes: try await withIndirect(TargetChange(change, live: live, after: nil)), purpose: purpose)
        write.failure = failure(of: change, live)
        return .ready(write)
    }

    private func job(_ change: TaskChange, _ admitted: AdmittedTarget, named name: String) async throws -> Result {
        let owner = OwnerReference(
            to: task.metadata, of: AgentTask.kind, isController: false, blocksOwnerDeletion: false)
        let annotations: JSONValue = [
            InterlockKey.task: .string(task.key.description),
            InterlockKey.plan: .string(task.status.admission?.digest ?? ""),
        ]
        // The garbage collector deletes the Job with its task.
        let manifest = access.jobManifest(
            of: change, named: name, task: task.metadata.uid,
            metadata: ["annotations": annotations, "ownerReferences": [owner.json]])
        let spec: JSONValue
        do {
            spec = .object(try await access.dryRun(job: manifest, named: name))
        } catch let status as Status {
            return .impossible(try failure(of: change, nil)(status))
        }
        guard ContentDigest.sha256(spec) == admitted.after else {
            return .impossible(.differs("\(admitted.title) would differ from the admitted plan"))
        }
        var write = PreparedWrite(
            verb: .apply(manifest, isForced: true), reference: access.jobReference(named: name),
            changes: [try await access.workloads.described(TargetChange(change, live: nil, after: spec))],
            purpose: task.status.changing)
        write.result = { stored in
            ContentDigest.sha256(JobTemplate.judged(stored?["spec"] ?? [:])) == admitted.after
                ? .written
                : .refused("the API server stored a spec for \(admitted.title) that differs from the admitted one")
        }
        write.failure = failure(of: change, nil)
        return .ready(write)
    }

    private func restoration(of target: AdmittedTarget, _ live: GuardedSnapshot) async throws -> Result {
        guard let earlier = target.earlier else { return .impossible(.outdated) }
        let purpose = WritePurpose.rollback(tolerated: target.tolerated)
        var change = TaskChange(target, .apply)
        change.content = earlier.spec
        if target.kind.isOwn {
            return try await application(
                change, to: live, plan: task.status.rollback?.digest, expecting: earlier.digest, for: purpose)
        }
        // An ordinary patch, because a server-side apply would remove the fields again as soon as the task no longer applies
        // them. The API server has stored these values before, so they need no dry run.
        var patch = JSONValue.object(earlier.patch(over: target.spec ?? [:], in: live.spec))
        // The API server has added these settings with the other type, and rejects them beside this one.
        for field in ["strategy", "updateStrategy"] where ["Recreate", "OnDelete"].contains(patch[field]?["type"]) {
            patch[field]?["rollingUpdate"] = .null
        }
        if let lasting = target.over {
            guard let size = ["replicas", "parallelism"].first(where: { patch[$0] != nil }) else {
                return .impossible(
                    .refused("the change has ended its lease, so nothing would end the earlier replicas"))
            }
            patch[size] = lasting.json
        }
        let direct = TargetChange(change, live: live, after: live.spec.merging(patch: patch))
        return .ready(
            PreparedWrite(
                verb: .merge(["metadata": live.version, target.kind.contentField: patch]),
                reference: try await access.reference(to: target.target), changes: try await withIndirect(direct),
                purpose: purpose))
    }

    private func withIndirect(_ change: TargetChange) async throws -> [TargetChange] {
        [try await access.workloads.described(change)]
            + (try await access.planning { try $0.indirectChanges(of: change) })
    }

    private func failure(of change: TaskChange, _ live: GuardedSnapshot?) -> @Sendable (Status) throws -> WriteResult {
        { [access] status in
            guard case .rejected(let message) = try access.result(of: status, change, live) else { return .outdated }
            return .refused(message)
        }
    }

    /// The target is not read, so its labels are unknown and any label selector may match.
    private func unchanged(_ change: TaskChange) -> TargetChange {
        var target = TargetChange(change, live: nil, after: nil)
        target.unprovenLabels.others = "\(change.target.title) was not read"
        return target
    }

    /// The sandbox as a change, so that a policy for all kinds also matches a task without changes.
    private var sandbox: TargetChange {
        TargetChange(name: "spec.sandbox", kind: .sandboxClaim, target: task.metadata.name, before: [:], after: [:])
    }
}

extension TaskChange {
    fileprivate init(_ target: AdmittedTarget, _ operation: Operation) {
        self.init()
        name = target.change
        self.target = target.target
        self.operation = operation
    }
}

extension GuardedSnapshot {
    /// The metadata with which a patch fails if the object was written since.
    fileprivate var version: JSONValue {
        ["uid": .string(metadata.uid), "resourceVersion": .string(metadata.resourceVersion)]
    }
}
