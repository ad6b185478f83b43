import InterlockAPI
import JSON
import KubeCore

/// An object that another object acts on, such as the Deployment of an autoscaler. A change to the actor counts as a
/// change to this target.
public struct ActedTarget: Sendable, Hashable {
    public let target: ChangeTarget
    /// The replicas that the actor may give it, before and after the change; nil if it does not scale it.
    private var limitBefore: ClosedRange<Int>?
    private var limitAfter: ClosedRange<Int>?

    /// All that the object of a change acts on, before or after it.
    public static func all(of change: TargetChange) -> [ActedTarget] {
        guard !change.kind.isOwn, change.kind != .configMap, change.operation != .run else { return [] }
        let before = references(in: change.before ?? .null)
        let after = change.operation == .delete ? [] : references(in: change.after ?? .null)
        return (before + after).map(\.target).withoutRepetition.map { target in
            ActedTarget(
                target: target, limitBefore: before.first { $0.target == target }?.limit,
                limitAfter: after.first { $0.target == target }?.limit)
        }
    }

    /// The workload that an autoscaler scales, and the replicas that it may give it; nil for other objects.
    package static func scaling(by scaler: JSONValue) -> (target: ChangeTarget, replicas: ClosedRange<Int>)? {
        guard let spec = scaler["spec"], let reference = spec["scaleTargetRef"] else { return nil }
        return target(of: reference, orKind: "Deployment").map { ($0, replicas(in: spec)) }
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
        var labels: [String: String] = [:]
        for (key, value) in live?[path: "metadata", "labels"]?.objectValue ?? [:] { labels[key] = value.stringValue }
        var change = TargetChange(
            name: "\(actor.name)/\(target.kind.name)/\(target.name)", kind: target.kind, target: target.name,
            targetUID: live?[path: "metadata", "uid"]?.stringValue, labels: labels, before: before, after: after)
        change.apiVersion = target.apiVersion
        change.state = live.map(WorkloadState.init(of:)) ?? WorkloadState()
        let present = live?[path: "spec", "replicas"]?.integerValue.map { Int(clamping: $0) }
        change.state.minReplicasBefore = limitBefore?.lowerBound ?? (limitAfter == nil ? nil : present ?? 1)
        change.state.minReplicasAfter = limitAfter?.lowerBound ?? limitBefore?.lowerBound
        change.through = "\(actor.kind.name) \(actor.target)"
        return change
    }

    /// Operators have no common type for such references, only a naming convention: `scaleTargetRef`, `targetRefs`,
    /// `workloadRef`.
    private static func references(in value: JSONValue) -> [(target: ChangeTarget, limit: ClosedRange<Int>?)] {
        var found = (value.arrayValue ?? []).flatMap(references)
        for (key, member) in value.objectValue ?? [:] {
            let name = key.lowercased()
            let isScaled = name == "scaletargetref"
            let isActedOn = ["targetref", "targetrefs", "workloadref"].contains(where: name.hasSuffix)
            for reference in member.arrayValue ?? [member] {
                // KEDA scales a Deployment unless it is told otherwise.
                guard let target = target(of: reference, orKind: isScaled ? "Deployment" : nil),
                    isActedOn || ProtectedKinds.providesNodes(target.kind)
                else { continue }
                found.append((target, isScaled ? replicas(in: value) : nil))
            }
            found += references(in: member)
        }
        return found
    }

    /// With the defaults of a HorizontalPodAutoscaler and of KEDA.
    private static func replicas(in spec: JSONValue) -> ClosedRange<Int> {
        func count(_ field: String) -> Int? { spec[field]?.integerValue.map { max(0, Int(clamping: $0)) } }
        let least = count("minReplicas") ?? count("minReplicaCount") ?? (spec["maxReplicas"] == nil ? 0 : 1)
        let kedaDefaultMaximum: Int = 100
        return least...max(least, count("maxReplicas") ?? count("maxReplicaCount") ?? kedaDefaultMaximum)
    }

    private static func target(of reference: JSONValue, orKind usual: String?) -> ChangeTarget? {
        func text(_ key: String) -> String? { reference[key]?.stringValue.flatMap { $0.isEmpty ? nil : $0 } }
        guard let name = text("name"), let kind = text("kind") ?? usual else { return nil }
        let group = text("group") ?? text("apiGroup") ?? (usual == nil ? nil : "apps")
        return ChangeTarget(apiVersion: text("apiVersion") ?? group.map { "\($0)/v1" } ?? "v1", kind: kind, name: name)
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
