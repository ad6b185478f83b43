import ArgumentParser

/// Measures Interlock. This is a benchmark, not a test: no result is a failure.
@main
struct InterlockBench: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "interlock-bench",
        abstract: "Measure JSON, the gate, caches, complete tasks, and the controller under load.",
        discussion: """
            Each section runs in its own process, and so does the API server. On a shared machine, absolute values are unreliable: \
            compare them with each other and with earlier runs.
            `interlock-bench help run` lists the options.
            """,
        subcommands: [
            RunCommand.self, PeerCommand.self, MeasureCommand.self, BesideCommand.self, ServerCommand.self,
            CacheCommand.self,
        ],
        defaultSubcommand: RunCommand.self)
}
