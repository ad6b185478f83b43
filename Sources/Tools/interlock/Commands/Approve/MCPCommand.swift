import ArgumentParser
import HTTPServer
import InterlockAgentTools
import InterlockReports

struct MCPCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mcp",
        abstract: "Run a Model Context Protocol server through which agents request changes.",
        discussion: """
            An agent can read objects, prices, budgets and rules, check the cost and verdict of a change, request it, \
            wait for the decision, and withdraw or renew its own tasks. The server uses the credentials of the \
            kubeconfig and has no other permissions.

              interlock mcp --kubeconfig agent.kubeconfig --agent slo-keeper -n checkout
              interlock mcp --listen 127.0.0.1:8090

            With --listen, each client sends its own Kubernetes token as Authorization: Bearer TOKEN, and specifies \
            its namespace in the URL: /mcp?namespace=checkout.
            """)

    @Option(help: ArgumentHelp("The agent's AgentConfig. If omitted, each request must specify it.", valueName: "name"))
    var agent: String?

    @Option(
        help: ArgumentHelp(
            "Address on which to serve HTTP, at the path /mcp. Default: standard input and output.",
            valueName: "host:port"))
    var listen: String?

    @Option(
        help: ArgumentHelp(
            "How much detail the list of tools has. It always names every tool.",
            discussion:
                "all adds the schemas of checks, limits and results. Over HTTP, a client can select it with ?tools=all."
        ))
    var tools: ToolSet = .small

    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await connection.withSession { session in
            if let listen {
                let (host, port) = try ListenAddress.read(listen, of: "--listen")
                let server = MCPEndpoint(connection: try connection.clientConfiguration(), agent: agent, toolSet: tools)
                    .server(host: host, port: port)
                let address = try await server.start()
                Terminal.writeError("interlock: listening on http://\(address.host):\(address.port)/mcp")
                await InterruptSignal.wait()
                await server.shutdown()
            } else {
                await MCPStreams(server: AgentTools(session: session, agent: agent, toolSet: tools).server).run()
            }
        }
    }
}

extension ToolSet: ExpressibleByArgument {}
