import InterlockAPI
import JSON

/// How the request for a Helm command says that it includes the rollback after a failure.
package enum HelmRollback {
    package static let objectiveSuffix: String = ", and its rollback if it fails"
    /// Begins the name of a write that Helm makes only if the command fails. Its task succeeds without it.
    ///
    /// An update starts from the present object, so its plan shows how the rollback's result differs from today.
    package static let writePrefix: String = "only-in-rollback-"
    /// Begins the name of a write whose rollback deletes a volume. The digest of a plan includes the name, and its summary says so.
    package static let volumePrefix: String = "adds-volume-"

    fileprivate static func includes(_ verb: WriteVerb?, named name: String) -> Bool {
        [.create, .update, .delete].contains(verb) && name.hasPrefix(writePrefix)
    }
}

extension RequestedWrite {
    package var isOnlyInRollback: Bool { HelmRollback.includes(verb, named: name) }

    /// Whether Helm deletes the present object of that name first.
    package var createsInRollback: Bool { verb == .create && isOnlyInRollback }
}

extension PlannedChange {
    package var isOnlyInRollback: Bool { HelmRollback.includes(verb, named: name) }
}

extension PlanStatus {
    /// The step of an autoscaler that can have added all the pods which a rollback removes, by a scale-down or with their workload.
    package func scaler(addingPodsRemovedBy removal: TargetChange) -> String? {
        guard let old = removal.before?["replicas"].podCount else { return nil }
        let scaling: PlannedChange? = changes.first { planned in
            let range: FieldDifference? = planned.differences.first { $0.path == "/spec/replicas" }
            let kept: Int? = planned.uid == nil ? 0 : range?.from.podCount
            return planned.name.contains("/") && !planned.name.hasPrefix(HelmRollback.writePrefix)
                && planned.kind == removal.kind && planned.target == removal.target
                && kept ?? .max <= removal.after?["replicas"].podCount ?? 0 && old <= range?.to.podCount ?? 0
        }
        return scaling?.stepName
    }
}

extension TargetChange {
    /// Whether a direct write changes nothing but the replicas.
    package var isOnlyScale: Bool {
        direct?.otherFields.isEmpty == true
            && before?.merging(patch: ["replicas": after?["replicas"] ?? .null]) == after
    }

    var isOnlyInRollback: Bool { HelmRollback.includes(direct?.verb, named: name) }

    /// Whether it creates a hook that Helm runs only after the other writes of an uninstall.
    package func isDeferredHook(amongWrites count: @autoclosure () -> Int) -> Bool {
        createsHook && state.annotations[WrittenContent.hookAnnotation] == "post-delete" && count() > 1
    }
}

extension ChangeRequest {
    /// Whether a change creates a hook that this Helm command runs before its other writes. The objective names the command.
    func runsFirst(_ change: TargetChange) -> Bool {
        guard change.createsHook, !change.isOnlyInRollback,
            let command = task?[path: "spec", "objective"]?.stringValue?.split(separator: " ").dropFirst().first
        else { return false }
        return change.state.annotations[WrittenContent.hookAnnotation]?.contains("pre-\(command)") == true
    }

    /// Whether a change counts toward limits only when it is written. A rollback runs after all other writes, or never. The last hooks
    /// of an uninstall run when its deletions have made room, and must not take that of its first hooks, which are judged separately.
    func defers(_ change: TargetChange) -> Bool {
        let isRollback: Bool =
            change.name.hasPrefix(HelmRollback.writePrefix)
            && changes.contains { $0.name == change.stepName && $0.isOnlyInRollback }
        func writes() -> Int { changes.count { $0.through == nil } }
        return (isRollback && writes() > 1) || change.isDeferredHook(amongWrites: writes())
    }

    /// Whether it is a rollback's change of a workload that the totals count already, with its size after the other writes.
    func restores(_ change: TargetChange) -> Bool { change.before != nil && defers(change) }
}
