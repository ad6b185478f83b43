import HTTPServer
import InterlockClient
import JSON
import KubeClient
import MCP

/// Answers clients over HTTP. It has no rights of its own: each request carries the token of its client.
package struct MCPEndpoint: Sendable {
    /// The API server. Its credentials are not used.
    package let connection: APIClient.Configuration
    package let agent: String?

    /// For clients that name none in the address.
    private let toolSet: ToolSet

    package init(connection: APIClient.Configuration, agent: String?, toolSet: ToolSet = .all) {
        self.toolSet = toolSet
        self.connection = connection
        self.agent = agent
    }

    package func server(host: String, port: Int) -> HTTPServer {
        HTTPServer(
            configuration: HTTPServer.Configuration(
                host: host, port: port, limits: HTTPServer.Limits(maximumBodyBytes: MCPServer.maximumMessageBytes))
        ) { await answer($0) }
    }

    func answer(_ request: HTTPServer.Request) async -> HTTPServer.Response {
        if let answer = request.probeAnswer { return answer }
        // Agents are no web pages. A page that somebody opens must not reach this server.
        guard request.headers["Origin"] == nil else { return .text(403, "Web pages cannot use this server.\n") }
        guard request.path == "/mcp" else { return .text(404, "The only path is /mcp.\n") }
        guard request.method == "POST" else { return Self.refusal(405, "Use POST.", header: "Allow", "POST") }
        guard let token = request.bearerToken else {
            return Self.refusal(
                401, "Send your Kubernetes token as Authorization: Bearer TOKEN.", header: "WWW-Authenticate", "Bearer")
        }
        let namespace = request.query("namespace") ?? connection.namespace
        guard NamespaceName.isValid(namespace) else { return .text(400, NamespaceName.problem + "\n") }
        guard let toolSet = ToolSet(rawValue: request.query("tools") ?? toolSet.rawValue) else {
            return .text(400, "tools must be small or all.\n")
        }
        return await ClusterSession.connected(by: connection.acting(with: token)) { session in
            await answer(request, in: session.inNamespace(namespace), listing: toolSet)
        }
    }

    private func answer(_ request: HTTPServer.Request, in session: ClusterSession, listing toolSet: ToolSet) async
        -> HTTPServer.Response
    {
        var tools = AgentTools(session: session, agent: agent, toolSet: toolSet)
        do {
            tools.knownCaller = try await session.caller()
        } catch {
            // Clients renew a token only after a 401. Any other failure comes again in the tool, where the agent reads it.
            if ClientError(error).kind == .unauthenticated {
                return Self.refusal(
                    401, "The API server does not accept this token; send a new one.", header: "WWW-Authenticate",
                    #"Bearer error="invalid_token""#)
            }
        }
        let reply = await tools.server.reply(to: request.body) { request.headers[$0] }
        guard let message = reply.message else { return HTTPServer.Response(status: reply.status) }
        return HTTPServer.Response(
            status: reply.status, headers: ["Content-Type": "application/json", "Cache-Control": "no-store"],
            body: .bytes(message.bytes()))
    }

    private static func refusal(_ status: Int, _ text: String, header: String, _ value: String) -> HTTPServer.Response {
        var response = HTTPServer.Response.text(status, text + "\n")
        response.headers[header] = value
        return response
    }
}
