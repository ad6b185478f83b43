import InterlockAPI
import JSON

/// Charts often put a timestamp or a random suffix into the name of a hook, so it has another name when an approved command is
/// repeated. As with `generateName`, the approval is then for its content.
extension ObjectWrite {
    /// The one of these changes that it is. A change with its name takes precedence, so that equal hooks keep their own steps.
    package func planned(among changes: [PlannedChange]) -> PlannedChange? {
        if let exact = changes.first(where: isPlanned) { return exact }
        guard verb == .create else { return nil }
        return changes.first { planned in
            planned.kind == target.kind && renamed(toHook: planned.target)?.isPlanned(as: planned) == true
        }
    }

    /// Whether it deletes the hook that an admitted write has created under another name.
    package func deletesRenamedHook(of write: RequestedWrite, admitted: AdmittedTarget) -> Bool {
        verb == .delete && write.verb == .create && write.target.kind == target.kind
            && renamed(toHook: write.target.name) != nil
            && Self.progress(of: write, admitted: admitted, live: stored) == .written
    }

    /// Nil unless it is about a hook that runs pods, and one template can have made both names.
    private func renamed(toHook name: String) -> ObjectWrite? {
        func stem(_ name: String) -> Substring { name.prefix { $0 != "-" } }
        guard [.job, .pod].contains(target.kind), (stored ?? after)?.isHelmHook == true,
            name.count == target.name.count, stem(name) == stem(target.name)
        else { return nil }
        var renamed: ChangeTarget = target
        renamed.name = name
        return ObjectWrite(verb, renamed, stored: stored, after: after)
    }
}

extension PlanStatus {
    /// Whether the approver of a hook has read that Helm deletes this volume: the earlier one, or the new one after its run.
    package func showsDeletion(ofHook write: ObjectWrite, in step: StepStatus, hasFailed: Bool) -> Bool {
        guard write.target.kind == .claim else { return false }
        let showsLoss: Bool = changes.contains { $0.name == step.name && $0.effects.contains { $0.type == .dataLost } }
        guard step.attempts > 0 else { return showsLoss }
        let policy: String =
            write.stored?[path: "metadata", "annotations", "helm.sh/hook-delete-policy"]?.stringValue ?? ""
        return policy.contains("hook-succeeded") || (hasFailed && (showsLoss || policy.contains("hook-failed")))
    }
}
