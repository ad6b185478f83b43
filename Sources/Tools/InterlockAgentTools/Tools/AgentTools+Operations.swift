import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import MCP

/// The answer of `operate`.
enum OperationAnswer: Sendable {
    case requested(TaskState)
    case checked(CheckAnswer)

    static let shape = Shape<OperationAnswer>([
        .optional("change", "The request, as wait_for_change shows it.") {
            if case .requested(let state) = $0 { TaskState.shape.object(state) } else { nil }
        },
        .optional("check", "For a dry run: the answer of check_change.") {
            if case .checked(let answer) = $0 { CheckAnswer.shape.object(answer) } else { nil }
        },
    ])
}

extension AgentTools {
    func operate(_ call: MCPTool.Call) async throws -> OperationAnswer {
        guard let operation = RoutineOperation(rawValue: try ToolArguments.text("operation", in: call)) else {
            throw ClientError(
                .invalid,
                "operation must be one of \(RoutineOperation.allCases.map(\.rawValue).joined(separator: ", "))")
        }
        let isDryRun = call.arguments["dryRun"] ?? .null
        guard isDryRun.isNull || isDryRun.boolValue != nil else {
            throw ClientError(.invalid, "dryRun must be true or false")
        }
        let target = try await target(of: call)
        let request = RoutineRequest(operation: operation, target: target, arguments: call.arguments)
        try request.confirm()
        var spec = AgentTaskSpec()
        spec.agent = if let agent { agent } else { try await session.ownAgent() }
        spec.objective = "\(operation.rawValue) \(target.kind.kind) \(target.name)"
        spec.justification = String(try ToolArguments.text("reason", in: call).prefix(4_096))
        if [.undoRollout, .cordon, .uncordon].contains(operation) {
            guard isDryRun != true else {
                throw ClientError(.invalid, "\(operation.rawValue) has no dry run; it adds no capacity")
            }
            return .requested(try await write(request, as: spec))
        }
        // A task would wait for the task whose rollout it is meant to pause.
        if [.pauseRollout, .resumeRollout].contains(operation), isDryRun != true,
            try await session.mayTry("patch", target.kind, ObjectKey(namespace: session.namespace, name: target.name))
        {
            return .requested(try await write(request, as: spec))
        }
        var arguments: JSONObject = [
            "agent": .string(spec.agent), "objective": .string(spec.objective),
            "justification": .string(spec.justification),
            "changes": [try request.change(at: .systemNow())],
        ]
        arguments["lease"] = call.arguments["lease"].flatMap { $0.isNull || $0 == "" ? nil : $0 }
        let task = MCPTool.Call(arguments: arguments, traceParent: call.traceParent)
        return isDryRun == true
            ? .checked(try await check(task)) : .requested(try await self.request(task, takesKey: false))
    }

    /// A misspelled name must not become the creation of an object.
    private func target(of call: MCPTool.Call) async throws -> ObjectRow {
        let (kind, name) = (try ToolArguments.text("kind", in: call), try ToolArguments.text("name", in: call))
        let list = try await rows(ofKind: kind)
        if let row = list.rows.first(where: { $0.name == name }) { return row }
        if let forbidden = list.forbidden.first {
            throw ClientError(
                .forbidden,
                "you may not list objects of kind \(forbidden); a cluster admin can grant you a role for that")
        }
        var hint = Spelling.closest(to: name, among: list.rows.map(\.name)).map { "did you mean \($0)?" }
        if let other = try await rows(ofKind: nil).rows.first(where: { $0.name == name }) {
            hint = "did you mean the kind \(other.kind.kind)?"
        }
        throw ClientError(
            .notFound,
            printable(
                "there is no \(kind.prefix(80)) \(name.prefix(253)); \(hint ?? "list_objects shows what exists")"))
    }

    /// For what the controller cannot write: it never changes a node, and cannot remove the fields that an undo removes. So the
    /// agent asks for the write with a task, and makes it when that is admitted.
    private func write(_ request: RoutineRequest, as spec: AgentTaskSpec) async throws -> TaskState {
        let (kind, live) = (request.target.kind, request.target.object)
        let key = ObjectKey(namespace: kind.isNamespaced ? session.namespace : "", name: request.target.name)
        guard try await session.mayTry("patch", kind, key) else {
            throw ClientError(
                .forbidden,
                """
                \(request.operation.rawValue) requires that your own role allows the verb patch on \
                \(kind.qualifiedPlural)
                """)
        }
        let (field, value) = try await newField(for: request)
        var changed = live
        changed["spec"]?[field] = value
        let write = ObjectWrite(from: live, to: changed)
        guard !write.isEmpty else { throw ClientError(.conflict, "\(kind.kind) \(key.name) is already in this state") }
        let name = try await session.submit([write], as: spec)
        let task = await planned(try await task(named: name), until: .now + .seconds(WaitingTime.usual))
        guard task.presentPhase == .applying else {
            return TaskState(
                task: task,
                note: task.hasEnded ? nil : "when the state is Applying, repeat this call to make the change")
        }
        var operation: JSONValue = ["op": value == nil ? "remove" : "add", "path": .string("/spec/\(field)")]
        operation["value"] = value
        _ = try await session.client.jsonPatch(
            kind, namespace: key.namespace, name: key.name, patch: [operation], fieldManager: "mcp")
        // The task was read before the write, for which its message still waits.
        var written: AgentTask = task
        written.status.message = nil
        return TaskState(task: written, note: "the change was applied")
    }

    private func newField(for request: RoutineRequest) async throws -> (name: String, value: JSONValue?) {
        let target = request.target
        guard request.operation == .undoRollout else {
            let isOn = [.cordon, .pauseRollout].contains(request.operation)
            return (target.kind.kind == "Node" ? "unschedulable" : "paused", isOn ? true : nil)
        }
        let revisions = try await session.client.listAll(
            WorkloadRevisions.kind(for: target.kind.kind), namespace: session.namespace
        ).objects
        guard
            let previous = WorkloadRevisions(
                revisions, ownedBy: target.object[path: "metadata", "uid"]?.stringValue ?? ""
            ).previous
        else {
            throw ClientError(.conflict, "\(target.kind.kind) \(target.name) has no earlier revision")
        }
        return ("template", previous)
    }
}
