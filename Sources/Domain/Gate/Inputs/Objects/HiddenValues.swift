import InterlockAPI
import JSON

/// The values of a target that a task must not show.
///
/// The controller reads a target with its own permissions, and more users can read the task than the target. They may see
/// the `OpenFields`, and what the task itself contains.
package struct HiddenValues: Sendable {
    package static let placeholder = "(hidden)"
    /// Shorter strings are not redacted, because they can appear in messages by coincidence.
    private static let shortestText: Int = 4

    private let kind: TargetKind
    /// The values in the task.
    private let requested: Set<JSONValue>
    /// The values of the target outside of open fields.
    private var hiddenValues: [JSONValue]
    /// The values of a direct write do not come from a task that its requester wrote for others to read.
    private var isDirect: Bool = false

    /// - Parameters:
    ///   - content: the spec or data of the target.
    ///   - requested: what the task sets.
    package init(in content: JSONValue?, of kind: TargetKind, requested: JSONValue?) {
        self.kind = kind
        self.requested = Set(Self.leaves(of: requested ?? .null).map(\.value))
        hiddenValues =
            kind.isOwn
            ? [] : Self.leaves(of: content ?? .null).filter { !OpenFields.contain($0.path, of: kind) }.map(\.value)
    }

    init(of change: TargetChange, in request: ChangeRequest) {
        self.init(
            in: change.kind == .cloudResource ? nil : change.before, of: change.kind,
            requested: FieldSummary.requestedContent(of: change.name, in: request.task?["spec"]))
        guard let direct = change.direct else { return }
        isDirect = true
        let others = direct.otherFields.flatMap { field in
            [field.from, field.to].flatMap { Self.leaves(of: $0 ?? .null, at: OpenFields.allSteps(of: field.path)) }
        }
        hiddenValues += (Self.leaves(of: change.after ?? .null, at: [kind.contentField]) + others)
            .filter { !OpenFields.contain(written: $0.path, of: change.kind) }.map(\.value)
    }

    package var isEmpty: Bool { hiddenValues.isEmpty }

    /// A message without the hidden texts. Rules and the API server can quote them.
    package func redacting(_ message: String) -> String {
        let known = requested.compactMap(\.stringValue)
        // Values that the task itself contains are not redacted. Otherwise a requester could test guesses by looking
        // for the placeholder.
        let texts = hiddenValues.compactMap(\.stringValue).flatMap {
            [$0] + $0.split(whereSeparator: \.isNewline).map(String.init)
        }
        .filter { text in text.utf8.count >= Self.shortestText && !known.contains { $0.contains(text) } }
        return texts.sorted { $0.utf8.count > $1.utf8.count }.reduce(message) {
            $0.replacing($1, with: Self.placeholder)
        }
    }

    /// A field of the plan, with placeholders for hidden values.
    ///
    /// - Parameter whole: the same field, with nothing shortened.
    func hiding(_ listed: FieldDifference, whole: FieldDifference) -> FieldDifference {
        var field = listed
        let path = OpenFields.steps(of: listed.path)
        if let from = whole.from,
            Self.leaves(of: from, at: path).contains(where: { !OpenFields.contain($0.path, of: kind) })
        {
            field.from = .string(Self.placeholder)
            field.fromDigest = nil
            field.isFromHidden = true
        }
        if let to = whole.to, isDirect ? hides(written: to, at: listed.path) : hides(new: to, at: path) {
            field.to = .string(Self.placeholder)
            field.toDigest = nil
            field.isToHidden = true
        }
        return field
    }

    /// Approvers must see what is written, including API server defaults. A new value is therefore hidden only if it
    /// does not come from the task, and either a webhook put it in a field that can contain secrets or it moved within
    /// a list.
    func hides(new value: JSONValue, at path: [String]) -> Bool {
        Self.leaves(of: value, at: path).contains { path, value in
            guard !requested.contains(value), !OpenFields.contain(path, of: kind) else { return false }
            return kind == .configMap || path.contains("env") || path.first == "values"
                || (path.contains { Int($0) != nil } && value.stringValue != nil && hiddenValues.contains(value))
        }
    }

    private func hides(written value: JSONValue, at pointer: String) -> Bool {
        Self.leaves(of: value, at: OpenFields.allSteps(of: pointer)).contains { path, value in
            !requested.contains(value) && OpenFields.masking(value, at: path, of: kind) != value
        }
    }

    private static func leaves(of value: JSONValue, at path: [String] = []) -> [(path: [String], value: JSONValue)] {
        switch value {
        case .object(let members): members.flatMap { leaves(of: $0.value, at: path + [$0.key]) }
        case .array(let elements): elements.flatMap { leaves(of: $0, at: path + ["*"]) }
        case .null: []
        case .bool, .integer, .double, .string: [(path, value)]
        }
    }
}
