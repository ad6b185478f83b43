import ArgumentParser
import InterlockClient

struct AgentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "agent",
        abstract: "Onboard agents, review their writes, and manage their rollouts.",
        subcommands: [
            OnboardCommand.self, KubeconfigCommand.self, InstructionsCommand.self, WritesCommand.self,
            SessionConfigCommand.self, PromoteCommand.self, AgentRollbackCommand.self, RetryCommand.self,
            EvaluationCommand.self,
            RetireCommand.self,
        ])
}

/// `--yes` for commands that never ask, so that scripts can pass it to every command that changes a rollout.
struct UnneededConfirmation: ParsableArguments {
    @Flag(name: [.customShort("y"), .long], help: "Has no effect, because this command does not ask for confirmation.")
    var yes = false
}

/// The name of an AgentConfig.
struct AgentArgument: ParsableArguments {
    @Argument(
        help: ArgumentHelp("NAME, agent/NAME or agent/NAMESPACE/NAME.", valueName: "agent"),
        transform: { try ObjectAddress(argument: $0, accepting: [.agent]) })
    var address: ObjectAddress

    var name: String { address.name }
}
