import ArgumentParser

struct PolicyCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "policy",
        abstract: "Test and explain policies.",
        subcommands: [PolicyTestCommand.self, PolicyExplainCommand.self])
}
