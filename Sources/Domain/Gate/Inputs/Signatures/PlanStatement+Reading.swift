import InterlockAPI
import JSON
import KubeCore

extension PlanStatement {
    private static let fields = [
        "apiVersion", "decision", "digest", "expires", "justification", "kind", "principal", "task", "time",
    ]

    /// Parses a statement. The text must equal what writing the statement gives, byte by byte.
    public init(_ text: String) throws(StatementError) {
        guard text.utf8.count <= Self.maximumText else {
            throw StatementError(.form, "is longer than \(Self.maximumText) bytes")
        }
        let (members, clusters) = try Self.members(of: text)
        func value(_ name: String) -> String { members[name] ?? "" }
        guard value("apiVersion") == Self.apiVersion, value("kind") == Self.kind else {
            throw StatementError(.form, "is not of kind \(Self.kind) in \(Self.apiVersion)")
        }
        guard let answer = ApprovalAnswer(rawValue: value("decision")) else {
            throw StatementError(.form, "has a decision other than Approve or Deny")
        }
        try self.init(
            answer: answer, digest: value("digest"), principal: value("principal"),
            justification: value("justification"), task: value("task"),
            time: try Self.time(value("time"), "time"), expires: try Self.time(value("expires"), "expires"),
            clusters: clusters)
        guard self.text.utf8.elementsEqual(text.utf8) else {
            throw StatementError(
                .form,
                """
                is not in canonical form (RFC 8785: one line, sorted members, no whitespace); interlock statement \
                prints it
                """
            )
        }
    }

    /// The fields of a statement, and no others.
    private static func members(of text: String) throws(StatementError) -> ([String: String], clusters: [String]) {
        let json: JSONValue
        do throws(JSONError) {
            json = try JSONValue(parsing: text, limits: JSONLimits(maximumDepth: 4))
        } catch {
            throw StatementError(.form, "does not begin with a JSON statement (\(error.message))")
        }
        guard case .object(let object) = json else {
            throw StatementError(.form, "does not begin with a JSON object")
        }
        var members: [String: String] = [:]
        for field in fields {
            guard case .string(let value)? = object[field] else {
                throw StatementError(.form, "is missing the field \(field), or its value is not a string")
            }
            members[field] = value
        }
        guard object.count == fields.count + (object["clusters"] == nil ? 0 : 1) else {
            throw StatementError(.form, "has fields other than \(fields.joined(separator: ", ")) and clusters")
        }
        // Anything but a list of names fails the comparison with the canonical text.
        return (members, (object["clusters"]?.arrayValue ?? []).compactMap(\.stringValue))
    }

    /// In UTC with `Z` and whole seconds, so that each time has one text.
    private static func time(_ text: String, _ field: String) throws(StatementError) -> Timestamp {
        guard let time = Timestamp(parsing: text), time.description.utf8.elementsEqual(text.utf8) else {
            throw StatementError(.form, "has a \(field) that is not in the format 2026-12-28T00:00:00Z")
        }
        return time
    }
}
