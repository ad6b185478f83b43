import Gate
import InterlockAPI
import JSON
import KubeCore

/// Objects on which the pods of a workload depend: autoscalers, claims, and what its definition refers to.
package struct NamespaceObjects: Sendable {
    private var objects: [TargetKind: [String: JSONValue]] = [:]
    /// By the kind and the name of the workload that they scale.
    private var scalers: [TargetKind: [String: [(object: JSONValue, replicas: ClosedRange<Int>)]]] = [:]

    /// - Parameter all: each with its `apiVersion` and `kind`. Of two with one name, the first counts.
    package init(_ all: [JSONValue], _ kinds: WorkloadKinds) {
        for object in all {
            let target = Self.target(of: object)
            guard objects[target.kind]?[target.name] == nil else { continue }
            objects[target.kind, default: [:]][target.name] = object
            guard let (scaled, replicas) = kinds.scaling(by: object) else { continue }
            scalers[scaled.kind, default: [:]][scaled.name, default: []].append((object, replicas))
        }
    }

    package func object(_ target: ChangeTarget) -> JSONValue? { objects[target.kind]?[target.name] }

    package func all(of kind: TargetKind) -> [JSONValue] {
        (objects[kind] ?? [:]).sorted { $0.key < $1.key }.map(\.value)
    }

    /// The change with its references, the claims of its pods, and the range of its autoscalers.
    package func described(_ change: TargetChange, _ kinds: WorkloadKinds) -> TargetChange {
        var change = change
        for reference in kinds.references(of: change) {
            change.state.references[reference.referenceKey] = object(reference)
        }
        for claim in kinds.claims(of: change) {
            guard let kind = claim.kinds.first else { continue }
            let target = ChangeTarget(apiVersion: kind.apiVersion, kind: kind.kind, name: claim.name)
            change.claims[claim.title] = object(target).map(claim.requests(in:))
        }
        if change.mayGetDefaults(kinds) {
            change.state.containerDefaults = ContainerDefaults(of: all(of: ContainerDefaults.source))
        }
        return scaled(change, kinds)
    }

    /// The change with the replica range of its autoscalers. An indirect change already has its own range.
    package func scaled(_ change: TargetChange, _ kinds: WorkloadKinds) -> TargetChange {
        guard change.through == nil, change.mayHaveAutoscaler(kinds) else { return change }
        let ranges = (scalers[change.kind]?[change.target] ?? []).map(\.replicas)
        var change = change
        change.mostReplicas = ranges.map(\.upperBound).max()
        change.state.minReplicasBefore = ranges.map(\.lowerBound).max()
        change.state.minReplicasAfter = change.state.minReplicasBefore
        return change
    }

    package func autoscalers(of change: TargetChange) -> [JSONValue] {
        (scalers[change.kind]?[change.target] ?? []).map(\.object)
    }

    package static func target(of object: JSONValue) -> ChangeTarget {
        ChangeTarget(
            apiVersion: object["apiVersion"]?.stringValue ?? "v1", kind: object["kind"]?.stringValue ?? "",
            name: object[path: "metadata", "name"]?.stringValue ?? "")
    }
}

extension TargetChange {
    package init(unchanged object: JSONValue) {
        let target = NamespaceObjects.target(of: object)
        var labels: [String: String] = [:]
        for (key, value) in object[path: "metadata", "labels"]?.objectValue ?? [:] { labels[key] = value.stringValue }
        self.init(
            name: target.name, kind: target.kind, target: target.name, labels: labels, before: object["spec"],
            after: object["spec"])
        apiVersion = target.apiVersion
        state = WorkloadState(of: object)
    }

    package func mayHaveAutoscaler(_ kinds: WorkloadKinds) -> Bool {
        kinds.mayRunPods(kind) && kinds[kind]?.hasReplicas == true
    }

    /// Whether a LimitRange can still add to its pods.
    package func mayGetDefaults(_ kinds: WorkloadKinds) -> Bool {
        kinds.mayRunPods(kind) && !kinds.autoscalerKinds.contains(kind) && (kind != .pod || before == nil)
    }
}
