import JSON

/// Why a message has no result.
public struct MCPError: Error, Sendable, Hashable {
    public enum Code: Int64, Sendable {
        case invalidJSON = -32_700
        case invalidRequest = -32_600
        case unknownMethod = -32_601
        case invalidParameters = -32_602
        case differentHeader = -32_020
        case unsupportedRevision = -32_022
    }

    public let code: Code
    public let message: String
    let data: JSONValue?

    public init(_ code: Code, _ message: String, data: JSONValue? = nil) {
        self.code = code
        self.message = message
        self.data = data
    }

    static func unsupported(_ revision: String, supported: [String]) -> MCPError {
        MCPError(
            .unsupportedRevision, "revision \(revision.prefix(40)) is not supported",
            data: ["supported": .array(supported.map(JSONValue.string)), "requested": .string(revision)])
    }

    /// For bytes that are no message.
    public init(_ error: JSONError) { self.init(.invalidJSON, "the message is not valid JSON: \(error)") }

    var json: JSONValue {
        var error: JSONObject = ["code": .integer(code.rawValue), "message": .string(message)]
        error["data"] = data
        return .object(error)
    }
}
