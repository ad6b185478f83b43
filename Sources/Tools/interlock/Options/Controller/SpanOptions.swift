import ArgumentParser
import Controllers
import InterlockClient
import KubeCore
import Text

/// Options for the spans that agents send.
struct SpanOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Address on which to receive OpenTelemetry spans from agents, to count their model and tool calls.",
            discussion: "For example 0.0.0.0:4318. Agents then set OTEL_EXPORTER_OTLP_ENDPOINT.",
            valueName: "host:port"))
    var otlpListen: String?

    @Option(
        help: ArgumentHelp(
            "File with a token for --otlp-listen. Agents send it in OTEL_EXPORTER_OTLP_HEADERS, such as authorization=Bearer%20TOKEN.",
            discussion:
                "If the file has one NAMESPACE/AGENT TOKEN line per agent, an agent cannot report calls for another agent.",
            valueName: "file"),
        completion: .file())
    var otlpTokenFile: String?

    func validate() throws {
        guard otlpTokenFile == nil || otlpListen != nil else {
            throw ValidationError("--otlp-token-file requires --otlp-listen")
        }
    }

    /// Nil if agents send no spans.
    func settings() throws -> SpanSettings? {
        guard let otlpListen else { return nil }
        let (host, port) = try ListenAddress.read(otlpListen, of: "--otlp-listen")
        guard let file = otlpTokenFile else { return SpanSettings(host: host, port: port) }
        let text = try UserFile.text(of: file).withoutOuterSpace
        guard !text.isEmpty else { throw CommandExit.error("\(printable(file)) is empty; write a token into it") }
        let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
            .map { $0.split(whereSeparator: \.isWhitespace) }
        if lines.count == 1, Self.agent(in: lines[0]) == nil {
            return SpanSettings(host: host, port: port, token: text)
        }
        var agents: [String: ObjectKey] = [:]
        for (index, words) in lines.enumerated() where !words.isEmpty {
            guard let agent = Self.agent(in: words), agents.updateValue(agent, forKey: String(words[1])) == nil else {
                throw CommandExit.error(
                    "\(printable(file)):\(index + 1) must be NAMESPACE/AGENT TOKEN, with a unique token"
                )
            }
        }
        return SpanSettings(host: host, port: port, agents: agents)
    }

    /// Nil unless the words are `NAMESPACE/AGENT` and a token.
    private static func agent(in words: [Substring]) -> ObjectKey? {
        let names = words.first?.split(separator: "/") ?? []
        guard words.count == 2, names.count == 2 else { return nil }
        return ObjectKey(namespace: String(names[0]), name: String(names[1]))
    }
}
