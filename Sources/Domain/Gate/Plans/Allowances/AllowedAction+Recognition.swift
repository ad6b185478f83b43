import InterlockAPI
import JSON

extension AllowedAction {
    typealias Found = (action: Self, fields: [FieldDifference])

    /// The kinds that replace a deleted pod with an equal one. A Job would count the deletion as a failure.
    static let replacingOwners: Set<TargetKind> = Set(
        ["ReplicaSet", "StatefulSet", "DaemonSet"].map { TargetKind(group: "apps", name: $0) }
            + [TargetKind(group: "", name: "ReplicationController")])

    /// The actions that a change contains, each with its fields. `SetValue`, `Revert` and `Any` are not among them,
    /// because they depend on an allowance or on the requester.
    ///
    /// - Parameter taints: of the pool that a Job names.
    static func all(in decoded: DecodedChange, taints: [Taint] = [], under policies: PolicySet) -> [Found] {
        let change = decoded.change
        var found: [Found] = operations(in: decoded, policies.workloadKinds)
        guard change.through == nil, change.operation != .delete else { return found }
        if ExecCommand(change) != nil { return [(.exec, decoded.differences)] }
        if change.before == nil {
            return [(.create, UnderstoodFields.ofCreation(decoded, taints: taints, policies))]
        }
        let taken = Set(found.flatMap(\.fields).map(\.path))
        let rest: [FieldDifference] = decoded.contentDifferences.filter { !taken.contains($0.path) }
        found.append((.reconfigure, UnderstoodFields.ofConfiguration(decoded, among: rest)))
        found.append((.label, UnderstoodFields.ofMetadata(decoded, policies).filter { !taken.contains($0.path) }))
        return found.filter { !$0.fields.isEmpty }
    }

    /// The actions that have a command of their own in kubectl, in the order of `allCases`.
    private static func operations(in decoded: DecodedChange, _ kinds: WorkloadKinds) -> [Found] {
        let change = decoded.change
        guard change.before != nil, change.through == nil, change.kind != .configMap else { return [] }
        guard change.operation != .delete else {
            // A forced deletion can leave two pods with one identity.
            let isPlain = change.direct?.otherFields.isEmpty ?? true
            return change.kind == .pod && isPlain && change.state.owner.map(replacingOwners.contains) == true
                ? [(.deletePod, [])] : []
        }
        let sizes = HarmlessObjects.sizes(of: change.kind, kinds)
        var groups = Dictionary(grouping: decoded.contentDifferences) { operation(of: $0, in: change, sizes: sizes) }
        groups[.undoRollout]? += change.restoredAnnotations
        return allCases.compactMap { operation in groups[operation].map { (operation, $0) } }
    }

    private static func operation(of difference: FieldDifference, in change: TargetChange, sizes: [HarmlessField])
        -> Self?
    {
        let path = FieldPath(difference.path)
        let isOn = difference.to == true
        if change.kind == .node { return path.steps == ["spec", "unschedulable"] ? (isOn ? .cordon : .uncordon) : nil }
        if change.state.isUndo, path.steps.starts(with: ["spec", "template"]) { return .undoRollout }
        switch path.steps.dropFirst() {
        case ["template", "metadata", "annotations", WrittenContent.restartAnnotation]: return .restart
        case ["paused"]: return isOn ? .pauseRollout : .resumeRollout
        case ["suspend"], ["runPolicy", "suspend"]: return isOn ? .suspend : .resume
        default: break
        }
        if let steps = path.inContainer {
            if steps == ["image"] { return difference.from != nil && difference.to != nil ? .setImage : nil }
            // Device resources, such as GPUs, are excluded.
            let isResource =
                steps.count == 3 && steps[0] == "resources" && ["limits", "requests"].contains(steps[1])
                && ["cpu", "memory", "ephemeral-storage"].contains(steps[2])
            return isResource ? .setResources : nil
        }
        let isNumber = difference.from?.integerValue != nil && difference.to?.integerValue != nil
        return isNumber && sizes.unlisted(among: [difference]).isEmpty ? .scale : nil
    }
}

extension DecodedChange {
    /// The action that is all of the change; nil if it has several, or other fields, too.
    var onlyAction: AllowedAction? {
        if change.operation == .delete { return actions.first?.action }
        guard actions.count == 1, let (action, fields) = actions.first else { return nil }
        return fields.count == differences.count ? action : nil
    }
}

extension RoutineOperation {
    /// Begins the sentence of a change: `Undo the rollout of`.
    var verb: String {
        switch self {
        case .restart, .scale, .suspend, .resume, .cordon, .uncordon: rawValue
        case .setImage: "Set the image of"
        case .setResources: "Set the resources of"
        case .deletePod: "Delete"
        case .undoRollout: "Undo the rollout of"
        case .pauseRollout: "Pause the rollout of"
        case .resumeRollout: "Resume the rollout of"
        }
    }
}
