import InterlockAPI
import JSON
import KubeCore

/// Replaces the values of a change that can be secret, and keeps which of its fields differ.
///
/// More users can read a record than its targets. A digest would confirm a guess at a value, so a placeholder says only
/// whether the value is the one that the same field had before.
struct SampleMask {
    static let hidden: String = HiddenValues.placeholder
    static let changed: String = "(changed)"

    /// Those that the gate reads, and that name no more than a duration, a user or an application.
    static let openAnnotations: Set<String> = [InterlockKey.lease, InterlockKey.keep, "argocd.argoproj.io/tracking-id"]

    /// An expression must mention one of these names to read a hidden value.
    private(set) var hiddenNames: Set<String> = []
    private let kind: TargetKind
    private let policies: PolicySet

    init(for kind: TargetKind, under policies: PolicySet) {
        self.kind = kind
        self.policies = policies
    }

    mutating func apply(to change: inout TargetChange) {
        let root: [String] = [kind.contentField]
        let before: JSONValue? = change.before
        change.before = before.map { mask($0, at: root, from: nil) }
        change.after = change.after.map { mask($0, at: root, from: before) }
        let isCommandOpen: Bool = ExecCommand(change).map(isOpen) ?? false
        let program: String? = ExecCommand(change).map { String($0.summary.prefix { $0 != " " }) }
        let others: [FieldDifference] = (change.direct?.otherFields ?? []).map { field in
            if isCommandOpen, field.path.hasPrefix("/exec/command/") { return field }
            if field.path == "/exec/command/0", let program, field.to == .string(program) { return field }
            let path: [String] = FieldPath(field.path).steps
            return FieldDifference(
                path: field.path, from: field.from.map { mask($0, at: path, from: nil) },
                to: field.to.map { mask($0, at: path, from: field.from) })
        }
        change.direct?.otherFields = others
        for key in change.labels.keys where Self.isGenerated(key) { change.labels[key] = Self.hidden }
    }

    /// Whether the summary of the write or a policy shows the whole command anyway.
    private func isOpen(_ command: ExecCommand) -> Bool {
        let text: String = command.words.joined(separator: " ")
        return command.summary == text
            || policies.policies.contains { $0.allowances.entries.contains { $0.allowance.commands.contains(text) } }
    }

    private mutating func mask(_ value: JSONValue, at path: [String], from old: JSONValue?) -> JSONValue {
        switch value {
        case .object(let members):
            return .object(
                JSONObject(members.map { ($0.key, mask($0.value, at: path + [$0.key], from: old?[$0.key])) }))
        case .array(let elements):
            let earlier: [JSONValue] = old?.arrayValue ?? []
            let named = Dictionary(earlier.map { ($0["name"], $0) }) { first, _ in first }
            let isNamed: Bool = named[nil] == nil && named.count == earlier.count
            return .array(
                elements.enumerated().map { index, element in
                    mask(element, at: path + ["*"], from: isNamed ? named[element["name"]] : old?[index])
                })
        case .null, .bool: return value
        case .integer, .double, .string:
            if isOpen(value, at: path) { return value }
            hiddenNames.insert(name(ofHidden: path))
            return .string(old == nil || old == value ? Self.hidden : Self.changed)
        }
    }

    private func isOpen(_ value: JSONValue, at path: [String]) -> Bool {
        guard let last = path.last, !Self.isGenerated(last) else { return false }
        if OpenFields.contain(written: path, of: kind) || path.suffix(2) == ["*", "name"] { return true }
        if path.dropLast() == ["metadata", "annotations"] { return Self.openAnnotations.contains(last) }
        guard path.first == "spec", policies.workloadKinds[kind] != nil else { return false }
        // Each operator has its own place for sizes and pod templates.
        let start: Int? = path.lastIndex { ["template", "containers", "resources", "nodeSelector"].contains($0) }
        return value.stringValue == nil
            ? UnderstoodFields.podPlaces[kind] != nil || OpenFields.contain([last], of: kind)
            : start.map { OpenFields.contain(path[$0...], of: kind) } ?? false
    }

    /// These differ between the repeats of a change. A UID is also a part of the key that encrypts a requested write.
    private static func isGenerated(_ name: String) -> Bool {
        name == "uid" || name == WrittenContent.restartAnnotation
            || ["controller-uid", "job-name"].contains(where: name.hasSuffix)
    }

    private func name(ofHidden path: [String]) -> String {
        guard path.first == "spec" else { return path.first == "metadata" ? path.last ?? "" : path.first ?? "" }
        return path.dropFirst().first { !OpenFields.contain([$0], of: kind) } ?? path.last ?? ""
    }

    /// A task without its checks and without the content that it writes to other kinds, because a record outlasts the task.
    static func mask(task: JSONValue, noting names: inout Set<String>) -> JSONValue {
        var task: JSONValue = task
        if task["spec"]?["verify"] != nil { names.insert("verify") }
        task["spec"]?["verify"] = nil
        for list in ["changes", "writes"] {
            guard let changes = task["spec"]?[list]?.arrayValue else { continue }
            task["spec"]?[list] = .array(
                changes.map { change in
                    let kind: String? = change["target"]?["kind"]?.stringValue
                    let isOwn: Bool =
                        [GPUNodePool.kind.kind, AgentConfig.kind.kind].contains(kind)
                        && change["target"]?["apiVersion"]?.stringValue?.hasPrefix(InterlockGroup.name + "/") != false
                    var members: JSONObject = change.objectValue ?? [:]
                    members.removeAll {
                        isOwn ? $0.key == "verify" : !["name", "target", "operation", "verb"].contains($0.key)
                    }
                    if JSONValue.object(members) != change { names.insert("spec.\(list)") }
                    return .object(members)
                })
        }
        return task
    }
}
