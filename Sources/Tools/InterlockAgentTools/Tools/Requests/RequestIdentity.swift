import Cryptography
import InterlockAPI
import InterlockClient
import JSON
import KubeCore
import Text

/// What makes two requests the same one.
///
/// It decides the name of the task, so that the API server lets only one of two equal requests create it, whichever server
/// they reach. The label and the annotations are the agent's own words, and permit nothing.
struct RequestIdentity: Sendable {
    static let argument = "key"
    static let schema: JSONValue = [
        "type": ["string", "null"],
        "description": """
        Your own name for this request, such as inc-4211-nodes. A retry with the same key returns the first task and \
        creates none. Use a new key for each new request. Maximum: 200 characters.
        """,
    ]

    let key: String?
    let user: String
    let content: String
    private let spec: AgentTaskSpec

    init(key given: JSONValue?, spec: AgentTaskSpec, user: String) throws(ClientError) {
        guard given?.isNull != false || given?.stringValue.map({ $0.unicodeScalars.count <= 200 }) == true else {
            throw ClientError(.invalid, "key must be a string of at most 200 characters")
        }
        key = given?.stringValue.flatMap { $0.isEmpty ? nil : $0 }
        (self.user, self.spec) = (user, spec)
        content = Self.digest([.string(user), spec.json], bytes: 16)
    }

    /// Selects the tasks that were asked for with the same content.
    var selector: String { "\(TaskOrigin.contentLabel)=\(content)" }

    /// - Parameter earlier: without a key, the latest task with the same content, which is too old to be repeated.
    func name(after earlier: AgentTask?) -> String {
        let source: JSONValue =
            key.map { [.string(user), .string($0)] } ?? [
                .string(content), "after", .string(earlier?.metadata.uid ?? ""),
            ]
        let parts = [
            Self.slug(spec.agent), Self.slug(key ?? spec.changes.first?.target.name ?? ""),
            Self.digest(source, bytes: 5),
        ]
        return parts.filter { !$0.isEmpty }.joined(separator: "-")
    }

    /// The task with its name and marks.
    func marked(_ task: RequestedTask, name: String) -> RequestedTask {
        var metadata: JSONObject = [
            "generateName": .null, "name": .string(name), "labels": [TaskOrigin.contentLabel: .string(content)],
        ]
        if let key { metadata["annotations"] = [TaskOrigin.keyAnnotation: .string(key)] }
        var task = task
        task.json = task.json.merging(patch: ["metadata": .object(metadata)])
        return task
    }

    /// Whether a request without a key repeats the one that made this task.
    static func isRepetition(of task: AgentTask, now: Timestamp) -> Bool {
        !task.hasEnded || task.createdAt.map { now - $0 < TaskOrigin.repetitionTime } ?? true
    }

    /// Throws unless the task that has the name of this request was made by it.
    func confirm(_ task: AgentTask) throws(ClientError) {
        let name = task.metadata.name
        guard task.isRequested(by: user) else {
            throw ClientError(.conflict, "task \(name) belongs to another user; retry with a new key")
        }
        guard task.metadata.labels[TaskOrigin.contentLabel] == content else {
            throw ClientError(
                .conflict,
                "this key belongs to task \(name), which requests something else; use a new key for a new request")
        }
    }

    private static func digest(_ value: JSONValue, bytes: Int) -> String {
        Hexadecimal.text(Digest.sha256(value.canonicalBytes()).prefix(bytes))
    }

    /// At most 25 characters that a name can have.
    private static func slug(_ text: String) -> String {
        let words = text.lowercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
        return words.joined(separator: "-").prefix(25).split(separator: "-").joined(separator: "-")
    }
}
