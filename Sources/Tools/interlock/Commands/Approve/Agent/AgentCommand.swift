import ArgumentParser
import InterlockClient

struct AgentCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "agent",
        abstract: "Onboard an agent, see what it writes, and release its revisions.",
        subcommands: [
            OnboardCommand.self, KubeconfigCommand.self, InstructionsCommand.self, WritesCommand.self,

            SessionConfigCommand.self, PromoteCommand.self, RetryCommand.self, EvaluationCommand.self,
            RetireCommand.self,
        ])
}

/// The name of an AgentConfig.
struct AgentArgument: ParsableArguments {
    @Argument(
        help: ArgumentHelp("NAME, agent/NAME or agent/NAMESPACE/NAME.", valueName: "agent"),
        transform: { try ObjectAddress(argument: $0, accepting: [.agent]) })
    var address: ObjectAddress

    var name: String { address.name }
}
