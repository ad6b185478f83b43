import ArgumentParser

struct PricesCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "prices",
        abstract: "Show pool prices and import price lists.",
        subcommands: [PricesShowCommand.self, PricesImportCommand.self],
        defaultSubcommand: PricesShowCommand.self)
}
