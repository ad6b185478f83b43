import ArgumentParser
import Controllers
import InterlockAPI
import InterlockClient
import InterlockReports

struct RetryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "retry", abstract: "Retry a rollout that was rolled back.",
        discussion:
            "The revision must pass its evaluations and metrics again. If an evaluation failed, sign a new result first."
    )

    @OptionGroup var agent: AgentArgument
    @OptionGroup var confirmation: UnneededConfirmation
    @OptionGroup var connection: ConnectionOptions

    func run() async throws {
        try await connection.withObject(agent.address) { session, _ in
            let command = try await session.command(.retry, agent.name) { rollout in
                rollout.phase == .rolledBack ? nil : "was not rolled back"
            }
            Terminal.standardOutput(environment: ConnectionOptions.environment)
                .line("The rollout of \(printable(command.revision)) is restarting.")
        }
    }
}
