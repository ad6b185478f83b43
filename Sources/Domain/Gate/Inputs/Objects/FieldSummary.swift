import InterlockAPI
import JSON
import KubeCore
import Text

/// The fields of a plan in a form that fits into a status: long values by their beginning and digest, and a limited
/// number.
///
/// The digest of the plan covers the whole content. Readers get the rest from the task and the target, and check it against
/// the digests that are written here.
package enum FieldSummary {
    /// The most fields that one plan lists, for all its changes together.
    static let maximumFields = 400
    /// Longer values are shortened. In bytes.
    package static let maximumBytes = 256
    /// How much of a shortened value stays. In scalars.
    package static let beginningLength = 80

    /// What `PlannedChange.digest` is for this change.
    static func digest(of change: TargetChange, as planned: PlannedChange) -> String {
        let content = digest(
            before: change.before, after: change.operation == .delete ? nil : change.after, of: planned)
        return change.direct.map { ContentDigest.sha256([.string(content), $0.otherFields.json]) } ?? content
    }

    /// The same for a change that has nothing but its content.
    package static func digest(before: JSONValue?, after: JSONValue?, of planned: PlannedChange) -> String {
        ContentDigest.sha256(.array([before, after].map { digested($0, isAutoscaled: planned.isAutoscaled == true) }))
    }

    /// The content of a target without the replica count that its autoscaler controls.
    static func digested(_ content: JSONValue?, isAutoscaled: Bool) -> JSONValue {
        guard isAutoscaled, var members = content?.objectValue else { return content ?? .null }
        members["replicas"] = nil
        return .object(members)
    }

    /// The spec or data of a change, the patch of a write, or the spec of a check's Job, as the task has it.
    package static func requestedContent(of name: String, in taskSpec: JSONValue?) -> JSONValue? {
        if let write = taskSpec?["writes"]?.arrayValue?.first(where: { $0["name"] == .string(name) }) {
            return write["patch"]
        }
        let changes = taskSpec?["changes"]?.arrayValue ?? []
        if let change = changes.first(where: { $0["name"] == .string(name) }) {
            return change["spec"] ?? change["data"]
        }
        let checks = (changes + [taskSpec ?? .null]).flatMap { $0["verify"]?.arrayValue ?? [] }
        return checks.first { $0["name"] == .string(name) && $0["job"] != nil }?[path: "job", "spec"]
    }

    /// Every value of this content by its path, as a plan would list it for a new object.
    package static func leaves(of content: JSONValue, kind: TargetKind) -> [FieldDifference] {
        JSONDifference.between(before: nil, after: content).map {
            FieldDifference(path: "/" + kind.contentField + $0.path, from: nil, to: $0.to)
        }
    }

    /// The first of these paths. If there are more, the last entry has their number.
    static func named(_ paths: [String]) -> [String] {
        let first = paths.prefix(12).map { String(String.UnicodeScalarView($0.unicodeScalars.prefix(maximumBytes))) }
        return first + (paths.count > first.count ? ["… and \(paths.count - first.count) more"] : [])
    }

    /// The shortened form of a long value; nil if the value is listed in full.
    package static func shortened(_ value: JSONValue) -> (value: JSONValue, digest: String)? {
        let text: String
        switch value {
        case .null, .bool, .integer, .double: return nil
        case .string(let string): text = string
        case .array, .object: text = value.text()
        }
        guard text.utf8.count > maximumBytes else { return nil }
        let digest = ContentDigest.sha256(value)
        // The warning comes first, because reports truncate long values. Lengths are in Unicode scalars, because one
        // character can contain any number of them.
        let warning = VisibleText.warning(about: VisibleText.pieces(of: text)).map { $0 + " " } ?? ""
        let beginning = String(text.unicodeScalars.prefix(beginningLength))
        return (.string("\(warning)\(beginning)… (\(text.utf8.count) bytes, \(digest))"), digest)
    }
}
