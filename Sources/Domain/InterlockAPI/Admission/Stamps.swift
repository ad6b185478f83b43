import JSON
import KubeCore

/// The annotations that name the author of a write: requester, editor, and the groups of an approver.
///
/// `manifests/admission/mutating/stamps.yaml` computes the same in CEL. Nothing relies on either: the validating policies
/// refuse every wrong value.
public struct Stamps: Sendable, Hashable {
    private static let requesterKeys = [InterlockKey.requestedBy, InterlockKey.requestedByGroups]
    private static let editorKeys = [
        InterlockKey.changedBy, InterlockKey.changedByGroups, InterlockKey.changedGeneration,
        InterlockKey.alsoChangedBy,
    ]
    /// The validating policies refuse objects with more.
    private static let maximumAnnotations = 512

    private let user: String
    /// One per line.
    private let groups: JSONValue

    /// - Parameter groups: in the order in which the API server has them.
    public init(user: String, groups: [String]) {
        self.user = user
        self.groups = .string(groups.joined(separator: "\n"))
    }

    /// The annotations that a write needs besides its own, as in a merge patch: null removes one.
    ///
    /// - Parameters:
    ///   - object: a task, pool, AgentConfig or ScheduledTask as it would be stored.
    ///   - old: the stored object; nil for a new one.
    public func changes(to object: JSONValue, replacing old: JSONValue?) -> JSONObject {
        let (before, after) = (Self.annotations(of: old), Self.annotations(of: object))
        guard after.count <= Self.maximumAnnotations else { return [:] }
        var changes = Self.approverChanges(from: before, to: after)
        if object["kind"]?.stringValue == AgentTask.kind.kind {
            // A name that the user wrote stays, so that a false one is refused instead of corrected.
            for key in Self.requesterKeys + Self.editorKeys where after[key] == nil { changes[key] = before[key] }
            if old == nil, after[InterlockKey.requestedBy] == nil { changes[InterlockKey.requestedBy] = .string(user) }
            if old == nil, after[InterlockKey.requestedByGroups] == nil {
                changes[InterlockKey.requestedByGroups] = groups
            }
        } else {
            for key in Self.requesterKeys where after[key] == nil { changes[key] = before[key] }
            if old == nil { for key in Self.copiedKeys(of: object) { changes[key] = .null } }
            // Exported manifests contain old values, so these are replaced.
            if old == nil || object["spec"] != old?["spec"] {
                for (key, value) in editor(replacing: old) { changes[key] = value }
            } else {
                for key in Self.editorKeys { changes[key] = before[key] }
            }
        }
        for (key, answer) in after where old != nil && before[key] != answer {
            guard let approver = key.suffix(after: InterlockKey.approvalPrefix) else { continue }
            let stamp = InterlockKey.approverGroupsPrefix + approver
            if after[stamp] == nil || after[stamp] == before[stamp] { changes[stamp] = groups }
        }
        changes.removeAll { (after[$0.key] ?? .null) == $0.value }
        return changes
    }

    /// A new object with its annotations.
    public func stamped(new object: JSONValue) -> JSONValue {
        object.merging(patch: ["metadata": ["annotations": .object(changes(to: object, replacing: nil))]])
    }

    /// A merge patch for `stored` with the annotations that it needs.
    public func stamped(patch: JSONValue, of stored: JSONValue) -> JSONValue {
        let changes = changes(to: stored.merging(patch: patch), replacing: stored)
        guard !changes.isEmpty else { return patch }
        var annotations = Self.annotations(of: patch)
        for (key, value) in changes { annotations[key] = value }
        var metadata = patch["metadata"]?.objectValue ?? [:]
        metadata["annotations"] = .object(annotations)
        var stamped = patch
        stamped["metadata"] = .object(metadata)
        return stamped
    }

    /// The annotations of an exported or restored object that are about the original. A new object may not have them.
    private static func copiedKeys(of object: JSONValue) -> [String] {
        let annotations = annotations(of: object)
        guard annotations[InterlockKey.plan] != nil || object[path: "metadata", "labels", RestoreKey.veleroLabel] != nil
        else { return [] }
        return annotations.map(\.key).filter { $0 == InterlockKey.task || $0 == InterlockKey.plan || isAnswer($0) }
    }

    /// Whether an annotation is part of an approval or a denial.
    package static func isAnswer(_ key: String) -> Bool {
        [
            InterlockKey.approvalPrefix, InterlockKey.approverGroupsPrefix, InterlockKey.approverPrefix,
            InterlockKey.signaturePrefix,
        ].contains { key.hasPrefix($0) }
    }

    /// The groups and the name of an approver stay as long as the approval does.
    private static func approverChanges(from before: JSONObject, to after: JSONObject) -> JSONObject {
        var changes = JSONObject()
        for (key, value) in before {
            let ofGroups = key.suffix(after: InterlockKey.approverGroupsPrefix)
            guard let approver = ofGroups ?? key.suffix(after: InterlockKey.approverPrefix) else { continue }
            if after[InterlockKey.approvalPrefix + approver] == nil {
                if after[key] == value { changes[key] = .null }
            } else if ofGroups != nil, after[key] == nil {
                changes[key] = value
            }
        }
        return changes
    }

    private func editor(replacing old: JSONValue?) -> JSONObject {
        let generation = old?[path: "metadata", "generation"]?.integerValue ?? 0
        let others = old.map { otherEditors(of: $0, generation: generation) } ?? []
        return [
            InterlockKey.changedBy: .string(user), InterlockKey.changedByGroups: groups,
            InterlockKey.changedGeneration: .string(String(generation &+ 1)),
            InterlockKey.alsoChangedBy: others.isEmpty ? .null : .string(others.joined(separator: "\n")),
        ]
    }

    /// Who else changed the spec since its last admission. Names are compared as bytes, as the API server does it.
    private func otherEditors(of old: JSONValue, generation: Int64) -> [String] {
        guard old[path: "status", "admittedBy", "generation"]?.integerValue != generation else { return [] }
        let before = Self.annotations(of: old)
        func bytes(_ key: String) -> [UInt8] { Array((before[key]?.stringValue ?? "").utf8) }
        var names = bytes(InterlockKey.alsoChangedBy).split(separator: UInt8(ascii: "\n")).map(Array.init)
        func insert(_ name: [UInt8]) {
            names =
                names.filter { $0.lexicographicallyPrecedes(name) } + [name]
                + names.filter { name.lexicographicallyPrecedes($0) }
        }
        insert(bytes(InterlockKey.changedBy))
        // A write to the scale subresource has no annotations.
        if before[InterlockKey.changedGeneration] != .string(String(generation)) { insert([UInt8(ascii: "*")]) }
        return names.filter { !$0.isEmpty && !$0.elementsEqual(user.utf8) }.map { String(decoding: $0, as: UTF8.self) }
    }

    private static func annotations(of object: JSONValue?) -> JSONObject {
        object?[path: "metadata", "annotations"]?.objectValue ?? [:]
    }
}

extension String {
    fileprivate func suffix(after prefix: String) -> String? {
        hasPrefix(prefix) ? String(dropFirst(prefix.count)) : nil
    }
}
