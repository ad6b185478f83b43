import ArgumentParser

struct PolicyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "policy",
        abstract: "Draft, test and explain policies.",
        subcommands: [PolicySuggestCommand.self, PolicyTestCommand.self, PolicyExplainCommand.self])
}
