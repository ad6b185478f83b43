import ArgumentParser
import Controllers
import InterlockAPI
import InterlockClient
import InterlockReports

struct PromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "End the pause of a rollout.",
        discussion: "The metrics of the rollout still have to be within their limits before the next step.")

    @OptionGroup var agent: AgentArgument
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await connection.withObject(agent.address) { session, _ in
            let command = try await session.command(.promote, agent.name) { rollout in
                rollout.phase == .progressing || rollout.phase == .paused
                    ? nil : "has no rollout in progress"
            }
            Terminal.standardOutput(environment: ConnectionOptions.environment)
                .line("The rollout of \(printable(command.revision)) continues.")
        }
    }
}
