import ArgumentParser
import InterlockClient
import InterlockReports
import KubeCore
import KubeRuntime

struct SessionConfigCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "config",
        abstract: "Show which revision and features a session gets, and why.",
        discussion: """
              interlock agent config checkout-assistant --session 4711 -n shop
              interlock agent config checkout-assistant --session 4711 --started 2026-12-28T09:00:00Z
              interlock agent config checkout-assistant --session 4711 -o json     # with the whole configuration
            """)

    @OptionGroup var agent: AgentArgument

    @Option(help: ArgumentHelp("The session ID that the agent's runtime uses.", valueName: "id"))
    var session: String

    @Option(
        help: ArgumentHelp("When the session started, such as 2026-12-28T09:00:00Z. Default: now.", valueName: "time"))
    var started: TimeArgument?

    @OptionGroup var connection: ConnectionOptions
    @OptionGroup var output: OutputOptions

    func run() async throws {
        let now = Timestamp.systemNow()
        try await connection.withObject(agent.address) { cluster, _ in
            let found = try await cluster.configuration(
                of: agent.name, session: session, started: started?.time ?? now, now: now)
            switch output.output {
            case .json, .yaml: output.write(found.json)
            case .text: found.lines.forEach { output.terminal.line($0) }
            }
        }
    }
}
