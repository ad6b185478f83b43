import JSON

/// A request with its revision.
struct MCPRequest {
    static let versionKey = "io.modelcontextprotocol/protocolVersion"

    var method: String
    var parameters: JSONObject
    /// Whether the request names the current revision itself.
    var isCurrent: Bool

    init(_ method: String, _ parameters: JSONValue?) throws(MCPError) {
        self.method = method
        self.parameters = try Self.object(parameters, named: "params")
        let meta = self.parameters["_meta"]
        guard let version = meta?[Self.versionKey]?.stringValue else {
            guard method != "server/discover" else {
                throw MCPError(.invalidParameters, "_meta needs \(Self.versionKey)")
            }
            isCurrent = false
            return
        }
        guard MCPServer.revisions.contains(version) else {
            throw MCPError.unsupported(version, supported: MCPServer.revisions)
        }
        guard meta?["io.modelcontextprotocol/clientCapabilities"]?.objectValue != nil else {
            throw MCPError(.invalidParameters, "_meta needs io.modelcontextprotocol/clientCapabilities")
        }
        isCurrent = true
    }

    /// The revision that a message names itself; nil for the earlier revisions.
    static func revision(of message: JSONValue) -> String? {
        message[path: "params", "_meta", versionKey]?.stringValue
    }

    /// The id for the answer; null if the message has no valid one.
    static func id(of message: JSONValue) -> JSONValue {
        guard let id = message["id"], id.stringValue != nil || id.integerValue != nil else { return .null }
        return id
    }

    /// A member that is an object if it is there.
    static func object(_ value: JSONValue?, named name: String) throws(MCPError) -> JSONObject {
        guard let value, !value.isNull else { return [:] }
        guard let object = value.objectValue else { throw MCPError(.invalidParameters, "\(name) must be an object") }
        return object
    }
}
