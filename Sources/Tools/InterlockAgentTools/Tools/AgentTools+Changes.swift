import Controllers
import InterlockAPI
import InterlockCheck
import InterlockClient
import InterlockPlan
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import MCP
import Previews

extension AgentTools {
    /// The answer of the controller's own admission steps, with the permissions of the agent.
    func check(_ call: MCPTool.Call) async throws -> CheckAnswer {
        let task = try RequestedTask(call, agent: agent, namespace: session.namespace)
        let caller = try await caller()
        return try await PlanPreviewer.run(
            client: session.client, requester: .other(caller.user, groups: caller.groups),
            namespace: try await session.namespaceOfController(), within: session.onlyNamespace(among: [])
        ) { [session] previewer in
            let check = try await ChangeCheck(session, as: caller, live: try LiveSide(previewer)).reading(
                targetsOf: task)
            let change = check.result(of: task)
            guard let estimate = change?.request else {
                // A size above the pool's ceiling is invalid, too. That is a limit and no typing error: a smaller one passes.
                let problems = check.problems(of: task) ?? "the change cannot be read"
                let sizes = check.sizes(insteadOf: task)
                guard change != nil || !sizes.isEmpty else { throw ClientError(.invalid, problems) }
                let reasons = change?.findings.map(\.message) ?? [problems]
                return CheckAnswer(
                    preview: nil, reasons: reasons, differences: [], alternatives: sizes, caveat: check.caveat)
            }
            var proposed = AgentTask(metadata: ObjectMeta(name: "change"), spec: try task.spec)
            proposed.metadata.namespace = session.namespace
            let preview = try await previewer.preview(newTask: proposed, estimate: estimate)
            return CheckAnswer(
                preview: preview, reasons: preview.reasons, differences: check.differences(of: preview),
                alternatives: preview.answer == .admitted ? [] : check.sizes(insteadOf: task), caveat: check.caveat)
        }
    }

    /// Creates the task unless an earlier call did, and waits a moment for the first answer.
    ///
    /// - Parameter takesKey: false if only an open task may answer for this call, because it has no key to ask again with.
    func request(_ call: MCPTool.Call, takesKey: Bool = true) async throws -> TaskState {
        let end = ContinuousClock.now + .seconds(WaitingTime.usual)
        for argument in ["objective", "justification"] { _ = try ToolArguments.text(argument, in: call) }
        let requested = try RequestedTask(call, agent: agent, namespace: session.namespace)
        let identity = try RequestIdentity(
            key: call.arguments[RequestIdentity.argument], spec: try requested.spec, user: try await caller().user)
        let (task, isRepeated) = try await createOnce(requested, identity, repeatsEnded: takesKey)
        var state = TaskState(task: await planned(task, until: end), isRepeated: isRepeated)
        if isRepeated, takesKey, identity.key == nil {
            state.note = "this task is from an identical earlier request; to request it again, use a new key"
        }
        if state.task.isObserved, state.task.status.refusal != nil {
            state.note = "too many requests; withdraw those you do not need, wait, and retry with a new key"
        } else if state.task.presentPhase == .denied, requested.pool != nil {
            state.alternatives = await alternatives(to: requested, until: end + .seconds(1))
        }
        return state
    }

    /// Creates the task, and returns the name that the API server gave it.
    package func create(_ task: RequestedTask) async throws -> String {
        let created = try await session.create(task.json, fieldManager: "mcp")
        return created[path: "metadata", "name"]?.stringValue ?? ""
    }

    private func createOnce(
        _ requested: RequestedTask, _ identity: RequestIdentity, repeatsEnded: Bool
    ) async throws -> (task: AgentTask, isRepeated: Bool) {
        var latest: AgentTask?
        if identity.key == nil {
            latest = try await objects(AgentTask.self, labelled: identity.selector)
                .filter { $0.isRequested(by: identity.user) }
                .max { ($0.metadata.creationTimestamp ?? "") < ($1.metadata.creationTimestamp ?? "") }
            if let latest, repeatsEnded || !latest.hasEnded, RequestIdentity.isRepetition(of: latest, now: .systemNow())
            {
                return (latest, true)
            }
        }
        let name = identity.name(after: latest)
        do {
            let created = try await session.create(identity.marked(requested, name: name).json, fieldManager: "mcp")
            return (try AgentTask(json: created), false)
        } catch let error as APIError where error.isAlreadyExists {
            let existing = try await task(named: name)
            try identity.confirm(existing)
            return (existing, true)
        }
    }

    /// The task after the controller's first answer, or at `end`.
    ///
    /// It has been written, and the agent must learn that: after a failed wait, it is the task as it was.
    func planned(_ task: AgentTask, until end: ContinuousClock.Instant) async -> AgentTask {
        (try? await changed(task, until: end) { $0.presentPhase != .planning || $0.isObserved && $0.status.isHeld })
            ?? task
    }

    /// Empty if the agent may not read the rules, or they are not read in time. Then the reasons must do.
    private func alternatives(to task: RequestedTask, until end: ContinuousClock.Instant) async -> [Alternative] {
        await withTaskGroup(of: [Alternative]?.self) { group in
            group.addTask {
                try? await ChangeCheck(session, as: knownCaller).reading(targetsOf: task).sizes(insteadOf: task)
            }
            group.addTask {
                try? await Task.sleep(until: end)
                return nil
            }
            defer { group.cancelAll() }
            return (await group.next() ?? nil) ?? []
        }
    }
}
