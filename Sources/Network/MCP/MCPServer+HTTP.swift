import JSON

extension MCPServer {
    /// What a POST gets.
    public struct Reply: Sendable, Hashable {
        public var status: Int
        /// Nil for a reply without a body.
        public var message: JSONValue?
    }

    /// Answers the body of a POST.
    ///
    /// - Parameter headers: gives the value of a header by its lowercase name.
    public func reply(to body: [UInt8], headers: (String) -> String?) async -> Reply {
        let message: JSONValue
        do throws(JSONError) {
            message = try JSONValue(parsing: body)
        } catch {
            return Reply(status: 400, message: Self.message(.null, error: MCPError(error)))
        }
        if let problem = MCPHeaders.problem(headers, of: message) {
            return Reply(status: 400, message: Self.message(MCPRequest.id(of: message), error: problem))
        }
        guard let answer = await answer(message) else { return Reply(status: 202) }
        return Reply(status: Self.status(of: answer, to: message), message: answer)
    }

    /// Clients of earlier revisions take any other status than 200 for a broken connection, and 404 for an ended session.
    private static func status(of answer: JSONValue, to message: JSONValue) -> Int {
        guard let code = answer[path: "error", "code"]?.integerValue.flatMap(MCPError.Code.init) else { return 200 }
        guard MCPRequest.revision(of: message) != nil else { return code == .invalidRequest ? 400 : 200 }
        return code == .unknownMethod ? 404 : 400
    }
}
