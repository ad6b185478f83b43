import ArgumentParser
import HTTPServer
import InterlockAgentTools
import InterlockReports

struct MCPCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "mcp",
        abstract: "Let an agent ask for changes over the Model Context Protocol.",
        discussion: """
            The agent sees objects, prices, budgets and rules, learns what a change would cost and whether it would pass, asks for \
            it, waits for the answer, and can withdraw or renew its own tasks. It uses the credentials of the kubeconfig, and can do nothing that they do not allow.

              interlock mcp --kubeconfig agent.kubeconfig --agent slo-keeper -n checkout
              interlock mcp --listen 127.0.0.1:8090

            With --listen, each client sends its own Kubernetes token as Authorization: Bearer TOKEN, and names its \
            namespace in the address: /mcp?namespace=checkout.
            """)

    @Option(help: ArgumentHelp("The AgentConfig of the agent. Otherwise, each request names it.", valueName: "name"))
    var agent: String?

    @Option(
        help: ArgumentHelp(
            "Address for clients over HTTP, at the path /mcp. Default: standard input and output.",
            valueName: "host:port"))
    var listen: String?

    @Option(
        help: ArgumentHelp(
            "Which tools to list. Clients can call all of them in either case.",
            discussion:
                "all adds prices, budgets, leases, checks and the schemas of results. Over HTTP, a client can ask with ?tools=all."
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
                Terminal.writeError("interlock: listens at http://\(address.host):\(address.port)/mcp")
                await InterruptSignal.wait()
                await server.shutdown()
            } else {
                await MCPStreams(server: AgentTools(session: session, agent: agent, toolSet: tools).server).run()
            }
        }
    }
}

extension ToolSet: ExpressibleByArgument {}
