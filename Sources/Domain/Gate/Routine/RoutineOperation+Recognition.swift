import InterlockAPI
import JSON

extension RoutineOperation {
    /// The kinds that replace a deleted pod with an equal one. A Job would count the deletion as a failure.
    private static let replacingOwners: Set<TargetKind> = Set(
        ["ReplicaSet", "StatefulSet", "DaemonSet"].map { TargetKind(group: "apps", name: $0) }
            + [TargetKind(group: "", name: "ReplicationController")])

    /// The operations that a change of an existing object contains, each with its fields, in the order of `allCases`.
    static func all(in decoded: DecodedChange, _ kinds: WorkloadKinds) -> [(operation: Self, fields: [FieldDifference])]
    {
        let change = decoded.change
        guard change.before != nil, change.through == nil, change.kind != .configMap else { return [] }
        guard change.operation != .delete else {
            // A forced deletion can leave two pods with one identity.
            let isPlain = change.direct?.otherFields.isEmpty ?? true
            return change.kind == .pod && isPlain && change.state.owner.map(replacingOwners.contains) == true
                ? [(.deletePod, [])] : []
        }
        let sizes = HarmlessObjects.sizes(of: change.kind, kinds)
        let groups = Dictionary(grouping: decoded.contentDifferences) { operation(of: $0, in: change, sizes: sizes) }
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
