import ArgumentParser
import InterlockClient
import InterlockReports
import JSON

/// The output formats of most commands.
enum OutputFormat: String, ExpressibleByArgument, CaseIterable {
    case text
    case json
    case yaml
}

struct OutputOptions: ParsableArguments {
    @Option(name: [.customShort("o"), .long], help: "Output format.")
    var output = OutputFormat.text

    var terminal: Terminal { .standardOutput(environment: ConnectionOptions.environment) }

    /// For messages to the user. They go to standard error if standard output has a document.
    var messages: Terminal {
        output == .text ? terminal : .standardError(environment: ConnectionOptions.environment)
    }

    /// The document in the chosen format.
    func text(of document: JSONValue) -> String {
        output == .yaml ? DocumentText.yaml(of: document) : DocumentText.of(document)
    }

    func write(_ document: JSONValue) {
        print(text(of: document))
    }

    func write(_ document: ListDocument) { document.write(asYAML: output == .yaml, to: terminal) }

    var listForm: ListForm { output == .text ? .text : .document }

    /// Shows what the user waits for, on a terminal only.
    func whileShowing<Value>(_ activity: String, _ body: () async throws -> Value) async rethrows -> Value {
        let errors = Terminal.standardError(environment: ConnectionOptions.environment)
        errors.progress(activity)
        defer { errors.clearProgress() }
        return try await body()
    }
}
