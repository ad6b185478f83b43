import Gate
import InterlockAPI
import JSON
import KubeCore

/// The owners of fields that a server-side apply may not change.
package struct OwnershipConflict: Sendable, Hashable {
    package struct Owner: Sendable, Hashable {
        package var manager: String
        /// For example `spec.replicas`.
        package var field: String
        /// Whether a user wrote the field by hand, with `kubectl scale` or `kubectl edit`. No manifest writes it again.
        package var isManual = false

        fileprivate var isTask: Bool { manager.hasPrefix(TaskFieldManager.prefix) }
        fileprivate var isInterlockAnnotation: Bool { field.contains("annotations.\(InterlockGroup.name)/") }
    }

    package var owners: [Owner]

    /// Predicts from `managedFields` that a change would take a field from a manifest, for a user who may not make a dry
    /// run. Nil if no manifest owns a field that the change gives another value.
    package init?(foreseenFor change: TaskChange, on live: JSONValue) {
        let managers = ObjectManagers(of: live)
        let changed = JSONDifference.between(
            before: live["spec"], after: live["spec"]?.applying(.object(change.spec ?? [:])))
        owners = changed.map { "/spec" + $0.path }.flatMap { path in
            managers.managers(of: path, in: live).filter { !$0.isManual }
                .map { Owner(manager: $0.name, field: PlanPath(path).text) }
        }
        if owners.isEmpty { return nil }
    }

    package init(owners: [Owner]) { self.owners = owners }

    /// Nil if the status is not an ownership conflict.
    package init?(_ status: Status) {
        guard status.hasCode(.conflict) else { return nil }
        let causes = status.details?.causes.filter(\.isFieldConflict) ?? []
        guard !causes.isEmpty else { return nil }
        owners = causes.map { cause in
            let (manager, rest) = Self.manager(in: cause.message)
            return Owner(
                manager: manager, field: cause.field.hasPrefix(".") ? String(cause.field.dropFirst()) : cause.field,
                isManual: Self.isManual(manager, rest))
        }
    }

    /// The conflict without fields that a task may take over: those of ended tasks, Interlock's annotations, and
    /// admitted manual edits. Nil if no other field is left.
    ///
    /// - Parameters:
    ///   - isActive: whether a field manager belongs to another task that has not ended.
    ///   - isAdmitted: whether the whole spec is admitted.
    package func remaining(isActive: (String) -> Bool, isAdmitted: Bool) -> OwnershipConflict? {
        var conflict = self
        conflict.owners = owners.filter { owner in
            isActive(owner.manager)
                || !(owner.isTask || owner.isInterlockAnnotation || (owner.isManual && isAdmitted))
        }
        return conflict.owners.isEmpty ? nil : conflict
    }

    /// The conflict with other tasks that have not ended; nil if there is none.
    package func ofTasks(isActive: (String) -> Bool) -> OwnershipConflict? {
        var conflict = self
        conflict.owners = owners.filter { isActive($0.manager) }
        return conflict.owners.isEmpty ? nil : conflict
    }

    /// Whether every owner is a task. The conflict then ends with these tasks.
    var isBetweenTasks: Bool { owners.allSatisfy(\.isTask) }

    package func message(target: String) -> String {
        let fields = owners.filter { !$0.isInterlockAnnotation }
        let parts = (fields.isEmpty ? owners.prefix(1) : fields[...]).map { owner in
            fields.isEmpty
                ? "\"\(owner.manager)\" is changing \(target)"
                : "\(owner.field) of \(target) is managed by \"\(owner.manager)\""
        }
        return parts.joined(separator: ", ") + "; " + advice
    }

    /// The advice must not suggest removing the field: without `replicas`, a pool immediately scales to its minimum
    /// size.
    private var advice: String {
        if isBetweenTasks { return "wait until that task has finished, or delete it" }
        let isOfNodes = owners.allSatisfy { $0.isInterlockAnnotation || $0.field == "spec.replicas" }
        return isOfNodes ? "change it there, or add nodes for a limited time with spec.lease" : "change it there"
    }

    /// Fields that kubectl applied come from a manifest. The API server then names no version, or the manager has its
    /// own name.
    private static func isManual(_ manager: String, _ rest: Substring) -> Bool {
        rest.contains(" using ") && FieldManager.isManual(manager)
    }

    /// The quoted name in `conflict with "name" using v1 at …`, and the text after it.
    private static func manager(in message: String) -> (name: String, rest: Substring) {
        guard let start = message.unicodeScalars.firstIndex(of: "\"") else { return (message, "") }
        var rest = message.unicodeScalars[start...].dropFirst()
        var name = ""
        var isEscaped = false
        while let character = rest.popFirst() {
            if isEscaped {
                name.unicodeScalars.append(character)
                isEscaped = false
            } else if character == "\\" {
                isEscaped = true
            } else if character == "\"" {
                return (name, Substring(rest))
            } else {
                name.unicodeScalars.append(character)
            }
        }
        return (name, "")
    }
}
