import ClusterAccess
import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore

extension ClusterSession {
    /// What a rollback of the task would do, the last change first.
    package func rollback(of task: AgentTask) async throws -> [TaskRollback] {
        let title = "AgentTask \(printable(task.metadata.name))"
        guard task.requestedGrant == nil else {
            throw ClientError(
                .conflict, "\(title) is a grant; \(Invocation.command("grant revoke")) ends it and its workloads")
        }
        guard task.spec.lease == nil else {
            throw ClientError(
                .conflict, "\(title) has a lease, which ends automatically; delete the task to end the lease now")
        }
        guard let admission = task.status.admission else {
            throw ClientError(
                .conflict, "\(title) has changed nothing; \(Invocation.command("why \(printable(task.metadata.name))"))"
            )
        }
        guard task.status.phase?.isInProgress == false else {
            throw ClientError(.conflict, "\(title) has not ended yet; set spec.suspend to stop it first")
        }
        guard !task.spec.isAppliedByRequester else {
            throw ClientError(
                .conflict,
                "the requester of \(title) wrote the objects directly; find the writes with \(Invocation.command("history")), and roll them back by their IDs"
            )
        }
        var steps: [TaskRollback] = []
        for target in admission.targets.reversed() where target.operation != .run {
            let change = task.spec.changes.first { $0.name == target.change }
            let kind = try await kind(of: target)
            let live = try await find(kind, namespace: task.metadata.namespace, name: target.name)
            steps.append(try TaskRollback(target, kind, changed: change?.content ?? target.spec ?? [:], live: live))
        }
        return steps
    }

    private func kind(of target: AdmittedTarget) async throws -> ResourceKind {
        if target.kind == .gpuNodePool { return GPUNodePool.kind }
        if target.kind == .agentConfig { return AgentConfig.kind }
        let version = target.apiVersion ?? ""
        guard let kind = try await APIClusterClient(client).resourceKind(target.kind.name, apiVersion: version) else {
            throw ClientError(
                .conflict, "the API server does not serve \(printable(target.kind.name)) in \(printable(version))")
        }
        return kind
    }

    /// Writes one step as the user, unless somebody changed the object meanwhile. Interlock checks it like any other edit.
    package func apply(_ step: TaskRollback, in namespace: String) async throws {
        switch step.action {
        case .none, .keep: return
        case .delete:
            try await client.delete(step.kind, namespace: namespace, name: step.name, preconditions: step.version)
        case .restore(let spec):
            var patch: JSONValue = [
                "metadata": ["resourceVersion": step.version.resourceVersion.map(JSONValue.string) ?? .null],
                step.field: .object(spec),
            ]
            if step.kind.group == InterlockGroup.name {
                let stored = try await client.get(step.kind, namespace: namespace, name: step.name)
                patch = try await caller().stamps.stamped(patch: patch, of: stored)
            }
            // Tasks can take over the fields of kubectl later.
            _ = try await client.mergePatch(
                step.kind, namespace: namespace, name: step.name, patch: patch,
                fieldManager: WriteReversal.fieldManager,
                fieldValidation: .strict)
        }
    }
}
