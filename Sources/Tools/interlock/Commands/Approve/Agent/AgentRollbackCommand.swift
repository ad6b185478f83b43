import ArgumentParser

struct AgentRollbackCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollback",
        abstract: "Roll back an agent to its previous revision.",
        discussion: """
            Equivalent to interlock rollback agent/NAME. Sessions immediately get the previous model, prompt, tools and \
            indexes. The object keeps its spec, and no approval is required.

              interlock agent rollback checkout-assistant -n shop
            """)

    @OptionGroup var agent: AgentArgument

    @Flag(name: [.customShort("y"), .long], help: "Do not ask for confirmation.")
    var yes = false

    @OptionGroup var connection: ConnectionOptions

    func run() async throws { try await RollbackCommand.rollBack(agent.address, yes: yes, connection) }
}
