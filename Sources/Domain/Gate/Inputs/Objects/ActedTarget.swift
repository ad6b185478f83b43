import InterlockAPI
import JSON
import KubeCore

/// An object that another object acts on, such as the Deployment of an autoscaler. A change to the actor counts as a
/// change to this target.
public struct ActedTarget: Sendable, Hashable {
    public let target: ChangeTarget
    /// The replicas that the actor may give it, before and after the change; nil if it does not scale it, or no
    /// definition describes them.
    private var limitBefore: ClosedRange<Int>?
    private var limitAfter: ClosedRange<Int>?
    /// Whether the actor scales it, and the change may raise its replicas by an amount that no definition describes.
    package let mayGrowWithoutLimit: Bool
    /// Whether the actor names it only before the change.
    package let isReleased: Bool

    private struct Reference {
        let target: ChangeTarget
        let isScaled: Bool
        var limit: ClosedRange<Int>?
    }

    /// All that the object of a change acts on, before or after it.
    package static func all(of change: TargetChange, _ kinds: WorkloadKinds) -> [ActedTarget] {
        guard !change.kind.isOwn, change.kind != .configMap, change.operation != .run else { return [] }
        let old = change.withEarlierMetadata
        let before = references(of: old, spec: change.before, kinds)
        let after = references(of: change, spec: change.operation == .delete ? nil : change.after, kinds)
        // Annotations count, because they can set the replicas of any autoscaler, as they do for KEDA.
        var mayRaise: Bool {
            change.before == nil || old.state.annotations != change.state.annotations
                || !JSONDifference.between(before: change.before, after: change.after).allSatisfy(\.stopsOrShrinks)
        }
        return (before + after).map(\.target).withoutRepetition.map { target in
            let scaling = after.first { $0.target == target && $0.isScaled }
            return ActedTarget(
                target: target, limitBefore: before.first { $0.target == target }?.limit, limitAfter: scaling?.limit,
                mayGrowWithoutLimit: scaling != nil && scaling?.limit == nil && mayRaise,
                isReleased: !after.contains { $0.target == target })
        }
    }

    /// The change that the gate judges.
    ///
    /// - Parameter live: the target; nil if it is not known.
    public func change(by actor: TargetChange, live: JSONValue?) -> TargetChange {
        var before = live?[target.kind.contentField] ?? [:]
        // Uses the autoscaler's limit instead of the current replicas, because every autoscaling step would otherwise
        // invalidate the approvals.
        if let limit = limitBefore { before["replicas"] = limit.upperBound.json }
        var after = before
        if let limit = limitAfter { after["replicas"] = limit.upperBound.json }
        if mayGrowWithoutLimit { after["replicas"] = WorkloadKinds.anyReplicas.json }
        var labels: [String: String] = [:]
        for (key, value) in live?[path: "metadata", "labels"]?.objectValue ?? [:] { labels[key] = value.stringValue }
        var change = TargetChange(
            name: "\(actor.name)/\(target.kind.name)/\(target.name)", kind: target.kind, target: target.name,
            targetUID: live?[path: "metadata", "uid"]?.stringValue, labels: labels, before: before, after: after)
        change.apiVersion = target.apiVersion
        change.state = live.map(WorkloadState.init(of:)) ?? WorkloadState()
        let present = live?[path: "spec", "replicas"]?.integerValue.map { Int(clamping: $0) }
        let isScaled = limitAfter != nil || mayGrowWithoutLimit
        change.state.minReplicasBefore = limitBefore?.lowerBound ?? (isScaled ? present ?? 1 : nil)
        change.state.minReplicasAfter = limitAfter?.lowerBound ?? change.state.minReplicasBefore
        change.through = "\(actor.kind.name) \(actor.target)"
        return change
    }

    /// What the definition of its kind names comes first.
    private static func references(of change: TargetChange, spec: JSONValue?, _ kinds: WorkloadKinds) -> [Reference] {
        guard let spec else { return [] }
        let defined = kinds.definedScaling(by: change.object(with: spec), change.kind).map {
            Reference(target: $0.target, isScaled: true, limit: $0.replicas)
        }
        return [defined].compactMap(\.self) + references(in: spec)
    }

    /// Operators have no common type for such references, only a naming convention: `scaleTargetRef`, `targetRefs`,
    /// `workloadRef`.
    private static func references(in value: JSONValue) -> [Reference] {
        var found = (value.arrayValue ?? []).flatMap { references(in: $0) }
        for (key, member) in value.objectValue ?? [:] {
            let name = key.lowercased()
            let isScaled = name == "scaletargetref"
            let isActedOn = ["targetref", "targetrefs", "workloadref"].contains(where: name.hasSuffix)
            for reference in member.arrayValue ?? [member] {
                guard let target = ChangeTarget(reference: reference, isScaled: isScaled),
                    isActedOn || ProtectedKinds.providesNodes(target.kind)
                else { continue }
                found.append(Reference(target: target, isScaled: isScaled))
            }
            found += references(in: member)
        }
        return found
    }
}

extension ActedTarget {
    /// Why no task may act on this target, whatever policies say; nil if they decide.
    public func protection(from actor: TargetChange) -> String? {
        let kind = target.kind
        let reason =
            kind.isOwn
            ? "a change to a \(kind.name) requires its own plan; change it in a task" : ProtectedKinds.reason(kind)
        return reason.map { "\(actor.kind.name) \(actor.target) acts on \(kind.name) \(target.name): \($0)" }
    }
}

extension FieldChange {
    /// For workloads whose pods are unknown: whether the field only lowers a number of replicas, or suspends the workload.
    var stopsOrShrinks: Bool {
        let name = path.split(separator: "/").last?.lowercased() ?? ""
        if name == "suspend" { return to == true }
        guard name.hasSuffix("replicas") || name == "replicacount", let from = from?.integerValue,
            let to = to?.integerValue
        else { return false }
        // A maximum of zero means no maximum to several operators.
        return to < from && to >= (name.hasPrefix("max") ? 1 : 0)
    }
}
