import ArgumentParser
import Controllers
import InterlockAPI
import InterlockClient
import InterlockReports

struct PromoteCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Promote a paused rollout to its next step.",
        discussion: "The rollout's metrics must still be within their limits before the next step starts.")

    @OptionGroup var agent: AgentArgument
    @OptionGroup var confirmation: UnneededConfirmation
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
