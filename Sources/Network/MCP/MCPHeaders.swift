import JSON
import Text

/// The headers of a request over HTTP, with lowercase names.
///
/// Proxies decide by these headers, so they must say the same as the message. Earlier revisions need none of them, but
/// one that is there must be true, too.
public enum MCPHeaders {
    static let version = "mcp-protocol-version"

    /// What is wrong with the headers of a message or a batch; nil if nothing is.
    public static func problem(_ headers: (String) -> String?, of message: JSONValue) -> MCPError? {
        if let problem = revisionProblem(headers(version), of: message) { return problem }
        for message in message.arrayValue ?? [message] {
            let isRequired = MCPRequest.revision(of: message) != nil && message["id"] != nil
            for (name, value) in mirrored(in: message) where isRequired || headers(name) != nil {
                if headers(name).flatMap(decoded) != value { return difference(name, from: value) }
            }
        }
        return nil
    }

    private static func revisionProblem(_ header: String?, of message: JSONValue) -> MCPError? {
        if let named = MCPRequest.revision(of: message) {
            return header == named ? nil : difference(version, from: named)
        }
        guard let header else { return nil }
        let known = MCPServer.revisions + MCPServer.earlierRevisions
        guard known.contains(header) else { return .unsupported(header, supported: known) }
        if message.arrayValue != nil, header != MCPServer.batchRevision {
            return MCPError(.invalidRequest, "revision \(header) has no batches; send each message separately")
        }
        guard MCPServer.revisions.contains(header), message["id"] != nil else { return nil }
        return MCPError(.invalidParameters, "_meta needs \(MCPRequest.versionKey)")
    }

    private static func mirrored(in message: JSONValue) -> [(name: String, value: String)] {
        let method = message["method"]?.stringValue ?? ""
        guard let member = ["tools/call": "name", "prompts/get": "name", "resources/read": "uri"][method] else {
            return [("mcp-method", method)]
        }
        return [("mcp-method", method), ("mcp-name", message[path: "params", member]?.stringValue ?? "")]
    }

    /// Clients encode values that a header cannot hold. Nil if the encoding is broken.
    private static func decoded(_ value: String) -> String? {
        let (opening, closing) = ("=?base64?", "?=")
        guard value.hasPrefix(opening), value.hasSuffix(closing) else { return value }
        return Base64.decode(value.utf8.dropFirst(opening.count).dropLast(closing.count))
            .map { String(decoding: $0, as: UTF8.self) }
    }

    private static func difference(_ name: String, from value: String) -> MCPError {
        MCPError(.differentHeader, "header \(name) must be \(value.prefix(80)), as in the message")
    }
}
