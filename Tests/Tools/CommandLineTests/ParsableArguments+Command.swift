import ArgumentParser

private struct Command<Options: ParsableArguments>: AsyncParsableCommand {
    @OptionGroup var options: Options
}

extension ParsableArguments {
    /// Parses them as part of an asynchronous command. In a debug build, `parse` ends the process if they have an asynchronous
    /// completion.
    static func parseInCommand(_ words: [String]) throws -> Self { try Command<Self>.parse(words).options }
}
