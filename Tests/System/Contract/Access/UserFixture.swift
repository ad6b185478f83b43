import FoundationEssentials
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import MCP
import Testing

@testable import InterlockAgentTools
@testable import InterlockClient

/// A running controller and users who have the roles of the manual and no others: theirs in one namespace, and
/// `interlock-reader`. Nothing writes annotations for them, as during an outage of the webhook.
struct UserFixture: Sendable {
    let place: ControllerSandbox

    var namespace: String { place.sandbox.namespace }

    static func open(_ body: (UserFixture) async throws -> Void) async throws {
        try await ControllerSandbox.open { place in
            let server = place.sandbox.server
            try await place.policy { $0.approvals = [.make(quorum: 1)] }
            for role in ["interlock-viewer", "interlock-editor"] { try await place.sandbox.bind(role, toUser: "carol") }
            try await server.applyManifest([
                "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
                "metadata": ["name": "contract-readers"],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "interlock-reader",
                ],
                "subjects": .array(
                    ["platform-approvers", "ai-agents", "contract-readers"].map {
                        ["apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": .string($0)]
                    }),
            ])
            let result: Result<Void, any Error>
            do {
                try await eventually("the roles to be in force") {
                    try await server.isAllowed("agent-bot", groups: ["ai-agents"], "list", GuardPolicy.kind)
                }
                result = .success(try await server.withoutStamps { try await body(UserFixture(place: place)) })
            } catch {
                result = .failure(error)
            }
            try await server.admin.delete(.clusterRoleBinding, name: "contract-readers")
            try result.get()
        }
    }

    /// Runs the program as a user, in the namespace of the test, and expects an exit code.
    @discardableResult
    func run(
        _ arguments: String..., as user: String, input: String = "", exitCode: Int32 = 0,
        sourceLocation: SourceLocation = #_sourceLocation
    ) async throws -> String {
        let program = URL(filePath: CommandLine.arguments[0]).deletingLastPathComponent().appending(path: "interlock")
        let kubeconfig = try place.sandbox.server.kubeconfig(of: user)
        let outcome = try await InterlockTestKit.Command.run(
            program.path, arguments + ["--kubeconfig", kubeconfig, "-n", namespace], environment: [:], input: input)
        try #require(
            outcome.code == exitCode, "\(arguments): \(outcome.output)\(outcome.errors)", sourceLocation: sourceLocation
        )
        return outcome.output
    }

    /// The result of a tool that the agent calls over MCP.
    func tool(_ name: String, _ arguments: JSONValue = [:]) async throws -> JSONValue {
        let result = try await call(name, arguments, as: "agent-bot")
        try #require(result["isError"] != true, "\(name): \(result)")
        return try #require(result["structuredContent"])
    }

    /// What a tool says that must not work.
    func failure(of name: String, _ arguments: JSONValue, as user: String = "agent-bot") async throws -> String {
        let result = try await call(name, arguments, as: user)
        try #require(result["isError"] == true, "\(name): \(result)")
        return try #require(result["content"]?[0]?["text"]?.stringValue)
    }

    private func call(_ name: String, _ arguments: JSONValue, as user: String) async throws -> JSONValue {
        let session = ClusterSession(client: try place.sandbox.server.person(user), namespace: namespace)
        let answer = await AgentTools(session: session, agent: place.agent).server.answer([
            "jsonrpc": "2.0", "id": 1, "method": "tools/call",
            "params": ["name": .string(name), "arguments": arguments],
        ])
        return try #require(answer?["result"], "\(String(describing: answer))")
    }

    static func scaling(to replicas: Int64) -> JSONValue {
        [
            "objective": "Serve the peak", "justification": "A test",
            "changes": [
                ["target": ["kind": "GPUNodePool", "name": "h100"], "spec": ["replicas": .integer(replicas)]]
            ],
        ]
    }

    /// A task that the agent asked for over MCP, and that waits for an approval.
    func waitingTask() async throws -> (key: ObjectKey, digest: String) {
        let name = try #require(try await tool("request_change", Self.scaling(to: 6))["name"]?.stringValue)
        let key = place.sandbox.key(name)
        let task = try await place.cluster.expectPhase(.awaitingApproval, of: key)
        return (key, try #require(task.status.plan?.digest))
    }
}
