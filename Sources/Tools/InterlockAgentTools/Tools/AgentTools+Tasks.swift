import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import MCP

extension AgentTools {
    func task(named name: String) async throws -> AgentTask {
        try task(try await session.find(AgentTask.kind, namespace: session.namespace, name: name), named: name)
    }

    private func task(_ json: JSONValue?, named name: String) throws -> AgentTask {
        guard let json else {
            throw ClientError(
                .notFound,
                "there is no task \(name) in namespace \(session.namespace); use the name that operate or request_change returned"
            )
        }
        return try AgentTask(json: json)
    }

    func ownTasks() async throws -> TaskList {
        let user = try await caller().user
        let own = try await session.reduce(AgentTask.kind, in: [session.namespace], into: [AgentTask]()) { own, item in
            let task = try AgentTask(json: item.value)
            if task.isRequested(by: user) { own.append(task) }
        }
        return TaskList(own, now: .systemNow())
    }

    func wait(for call: MCPTool.Call) async throws -> TaskState {
        let end = ContinuousClock.now + (try WaitingTime.limit(call.arguments["seconds"]))
        let before = try await task(named: try ToolArguments.name(in: call))
        let phase = before.presentPhase
        return TaskState(task: try await changed(before, until: end) { $0.presentPhase != phase || $0.hasEnded })
    }

    /// The task as soon as it satisfies `holds`, or at `end`.
    func changed(
        _ before: AgentTask, until end: ContinuousClock.Instant, _ holds: @escaping @Sendable (AgentTask) -> Bool
    ) async throws -> AgentTask {
        let (name, limit) = (before.metadata.name, end - .now)
        guard !holds(before), limit > .zero else { return before }
        let found = try await session.wait(for: AgentTask.kind, namespace: session.namespace, name: name, limit: limit)
        {
            // A task that is gone or unreadable ends the wait, and is an error below.
            $0.flatMap { try? AgentTask(json: $0) }.map(holds) ?? true
        }
        return try task(found.object, named: name)
    }

    func withdraw(_ call: MCPTool.Call) async throws -> Withdrawal {
        let endLease = call.arguments["endLease"] ?? .null
        guard endLease.isNull || endLease.boolValue != nil else {
            throw ClientError(.invalid, "endLease must be true or false")
        }
        let user = try await caller().user
        return try await deciding(on: try ToolArguments.name(in: call)) { task in
            let (metadata, now) = (task.metadata, Timestamp.systemNow())
            try task.confirmWithdrawal(by: user, endsLease: endLease == true, at: now)
            if task.status.grant != nil {
                _ = try await session.revokeGrant(
                    metadata.name, because: "returned", limit: .seconds(WaitingTime.usual))
                return Withdrawal(name: metadata.name, endsLease: true)
            }
            try await session.client.delete(
                AgentTask.kind, namespace: session.namespace, name: metadata.name,
                preconditions: DeletePreconditions(uid: metadata.uid, resourceVersion: metadata.resourceVersion))
            return Withdrawal(name: metadata.name, endsLease: task.leaseEnd(at: now) != nil)
        }
    }

    /// Edits the spec, so that the controller plans and judges the task again.
    func renew(_ call: MCPTool.Call) async throws -> TaskState {
        let end = ContinuousClock.now + .seconds(WaitingTime.usual)
        let justification = try ToolArguments.text("justification", in: call)
        guard let lease = DurationString(parsing: try ToolArguments.text("lease", in: call)) else {
            throw ClientError(.invalid, "lease must be \(DurationString.form)")
        }
        let user = try await caller().user
        let (task, isRepeated) = try await deciding(on: try ToolArguments.name(in: call)) { task -> (AgentTask, Bool) in
            try task.confirmRequester(user, "renew")
            if task.spec.lease == lease, task.spec.justification == justification { return (task, true) }
            try task.confirmRenewal(by: user, at: .systemNow())
            let patch: JSONValue = [
                "metadata": ["resourceVersion": .string(task.metadata.resourceVersion)],
                "spec": ["lease": lease.json, "justification": .string(justification)],
            ]
            let written = try await session.client.mergePatch(
                AgentTask.kind, namespace: session.namespace, name: task.metadata.name, patch: patch,
                fieldManager: "mcp")
            return (try AgentTask(json: written), false)
        }
        var state = TaskState(task: await planned(task, until: end), isRepeated: isRepeated)
        if isRepeated {
            state.note = "the task already has this lease and justification; for more time, provide a new justification"
        }
        return state
    }

    /// Reads the task for a write that fails if the task has changed since, as by its admission. Then it decides again.
    private func deciding<Result>(on name: String, _ write: (AgentTask) async throws -> Result) async throws -> Result {
        for _ in 0..<4 {
            do {
                return try await write(try await task(named: name))
            } catch let error as APIError where error.isConflict {
                continue
            }
        }
        return try await write(try await task(named: name))
    }
}
