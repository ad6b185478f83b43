import Gate
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import MCP
import Text

extension AgentTools {
    /// Creates the task, unless the agent has an open one with the same terms.
    func requestGrant(_ call: MCPTool.Call) async throws -> TaskState {
        var spec = AgentTaskSpec()
        spec.objective = String(try ToolArguments.text("objective", in: call).prefix(1_024))
        spec.justification = spec.objective
        var terms = JSONObject(
            call.arguments.filter { $0.key != "objective" && !$0.value.isNull }.map { ($0.key, $0.value) })
        // Models write amounts as numbers.
        terms["budget"] = terms["budget"].map { .string($0.stringValue ?? $0.text()) }
        do throws(DecodingFailure) { spec.grant = try Grant(json: .object(terms)) } catch {
            throw ClientError(.invalid, printable("the grant cannot be read at \(error)"))
        }
        if let problem = spec.grant?.problem { throw ClientError(.invalid, problem) }
        spec.agent = if let agent { agent } else { try await session.ownAgent() }
        let created: AgentTask = try await task(named: try await session.submit(spec))
        return TaskState(task: await planned(created, until: .now + .seconds(WaitingTime.usual)))
    }
}
