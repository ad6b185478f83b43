import JSON
import KubeCore
import Text

/// One act on the record: who did what to which object.
public struct JournalEntry: Sendable, Hashable {
    /// `Planned`, `Admitted`, …
    public var act: String
    public var at: Timestamp
    /// The same for the same act, so that an act which is on record twice can be recognised.
    public var id: String
    public var object: JournalObject
    /// The user or approver; nil if Interlock did it, or the user is not known.
    public var by: String?
    /// One sentence for people.
    public var message: String
    /// The policies that took part.
    public var policies: [String]
    /// Digest of the plan that the act belongs to.
    public var digest: String?
    public var details: JSONObject

    public init(
        act: String, at: Timestamp, id: String, object: JournalObject, by: String? = nil, message: String = "",
        policies: [String] = [], digest: String? = nil, details: JSONObject = [:]
    ) {
        self.act = act
        self.at = at
        self.id = id
        self.object = object
        self.by = by
        self.message = message
        self.policies = policies
        self.digest = digest
        self.details = details
    }
}

/// The object of an act.
public struct JournalObject: Sendable, Hashable {
    public var kind: String
    /// Empty for objects of the cluster.
    public var namespace: String
    public var name: String
    /// Tells an object from a later one with the same name.
    public var uid: String

    public init(kind: String, namespace: String, name: String, uid: String) {
        self.kind = kind
        self.namespace = namespace
        self.name = name
        self.uid = uid
    }
}

extension JournalObject {
    /// The object of the acts about the journal itself.
    package static let journal: JournalObject = JournalObject(
        kind: "Journal", namespace: "", name: "interlock", uid: "journal")
}

extension JournalObject: CustomStringConvertible {
    public var description: String { kind + " " + (namespace.isEmpty ? name : "\(namespace)/\(name)") }
}

extension JournalEntry {
    /// Exactly one line for people. Line breaks in users' text become spaces, and control characters visible marks.
    public var summary: String { TerminalText.line(unescapedSummary) }

    var unescapedSummary: String {
        "\(at) \(act) \(object)" + (by.map { " by \($0)" } ?? "") + (message.isEmpty ? "" : ": \(message)")
    }

    /// The act without its place in a journal.
    public var json: JSONValue {
        var members = members(number: 0)
        _ = members.removeValue(forKey: "number")
        return .object(members)
    }

    /// In the order in which a line has them: what identifies the act comes first.
    func members(number: Int) -> JSONObject {
        var members: JSONObject = [
            "number": .integer(Int64(number)), "at": .string(at.microTime), "act": .string(act), "id": .string(id),
            "object": [
                "kind": .string(object.kind), "namespace": .string(object.namespace), "name": .string(object.name),
                "uid": .string(object.uid),
            ],
        ]
        if let by { members["by"] = .string(by) }
        members["message"] = .string(message)
        if !policies.isEmpty { members["policies"] = .array(policies.map(JSONValue.string)) }
        if let digest { members["digest"] = .string(digest) }
        if !details.isEmpty { members["details"] = .object(details) }
        return members
    }

    init(json: JSONValue) throws(DecodingFailure) {
        guard case .object(let members) = json else { throw DecodingFailure(field: "", message: "is not an object") }
        act = try members.decode("act")
        at = try members.decode("at")
        id = try members.decode("id")
        let object: JSONValue = members["object"] ?? .null
        self.object = JournalObject(
            kind: object["kind"]?.stringValue ?? "", namespace: object["namespace"]?.stringValue ?? "",
            name: object["name"]?.stringValue ?? "", uid: object["uid"]?.stringValue ?? "")
        by = try members.decodeIfPresent("by")
        message = try members.decode("message", default: "")
        policies = (members["policies"]?.arrayValue ?? []).compactMap(\.stringValue)
        digest = try members.decodeIfPresent("digest")
        details = members["details"]?.objectValue ?? [:]
    }
}
