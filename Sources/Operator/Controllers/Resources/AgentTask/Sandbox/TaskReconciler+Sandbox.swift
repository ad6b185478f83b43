import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers

extension TaskReconciler {
    /// Claims the sandbox of an admitted task, and waits until it is ready. Nil if the task has it, or needs none.
    func claimSandbox(for task: AgentTask, _ earlier: Update, now: Timestamp) async throws -> Update? {
        guard let request = task.spec.sandbox, earlier.status.sandbox?.name == nil else { return nil }
        var update = earlier
        let reference = SandboxClaim.reference(of: task)
        var sandbox = update.status.sandbox ?? SandboxStatus()
        sandbox.claim = reference.key.name
        sandbox.from = sandbox.from ?? now
        let limit = request.timeout ?? SandboxClaim.timeout
        var message: String
        if let claim = try await claim(reference) {
            switch SandboxClaim.state(of: claim) {
            case .ready(let name, let addresses):
                sandbox.name = name
                sandbox.addresses = addresses
                update.status.sandbox = sandbox
                update.status.session?.lastProgressAt = now
                return update.requeuedSoon
            case .waiting(let reason): message = "waiting for sandbox \(reference.key.name): \(reason)"
            }
        } else {
            switch try await gate.perform(.sandbox(request, until: sandboxEnd(of: task, now: now)), for: task, at: now)
            {
            case .written, .outdated: message = "waiting for sandbox \(reference.key.name): it is claimed"
            case .refused(let reason), .differs(let reason):
                message = "the API server refused sandbox \(reference.key.name): \(reason)"
            case .held(let reason):
                update.status.hold(in: .applying, because: reason, generation: task.metadata.generation, at: now)
                update.outcome = .after(.seconds(60))
                return update
            }
        }
        update.status.sandbox = sandbox
        let isLate = (sandbox.from ?? now) + limit.duration <= now
        if isLate { message = "the sandbox was not ready within \(limit); \(message)" }
        update.status.enter(
            isLate ? .failed : .applying, message: message, generation: task.metadata.generation, at: now)
        update.outcome = .after(.seconds(5))
        return update
    }

    /// Adds a margin after the deadline, because the controller may not be running at that time.
    private func sandboxEnd(of task: AgentTask, now: Timestamp) -> Timestamp {
        let deadline = TaskMachine.deadline(spec: task.spec, status: task.status)
        return (deadline ?? now + .seconds(86_400)) + .seconds(3_600)
    }

    /// Why the task can never get its sandbox; empty if it may.
    func sandboxProblems(of task: AgentTask) async throws -> [String] {
        let kind = SandboxClaim.kind
        guard task.spec.sandbox != nil,
            try await context.client.resourceKind(kind.kind, apiVersion: kind.apiVersion) == nil
        else { return [] }
        return [
            "the API server does not serve SandboxClaim in \(kind.apiVersion); install agent-sandbox, or remove spec.sandbox"
        ]
    }

    /// Nil also if the controller may not read it: the refusal of the write then says so.
    private func claim(_ reference: ResourceReference) async throws -> JSONValue? {
        do {
            return try await context.client.find(reference)
        } catch let status as Status where status.hasCode(.forbidden) {
            return nil
        }
    }

    /// Releases the sandbox of a finished task. Returns when to try again; nil if the task no longer has one.
    func releaseSandbox(of task: AgentTask, in status: inout AgentTaskStatus, now: Timestamp) async throws -> Duration?
    {
        guard let sandbox = status.sandbox, sandbox.endedAt == nil else { return nil }
        let reference = ResourceReference(
            kind: SandboxClaim.kind, key: ObjectKey(namespace: task.metadata.namespace, name: sandbox.claim))
        if let uid = try await claim(reference)?[path: "metadata", "uid"]?.stringValue,
            try await gate.perform(.end(reference, uid: uid), for: task, at: now) != .written
        {
            return .seconds(30)
        }
        status.sandbox?.endedAt = now
        return nil
    }
}

extension TaskReconciler.Update {
    fileprivate var requeuedSoon: Self {
        var update = self
        update.outcome = .requeue
        return update
    }
}
