import Gate
import InterlockAPI
import JSON
import KubeCore

/// Objects of one namespace on which the GPUs of a workload depend: other workloads, autoscalers and claims.
public struct NamespaceObjects: Sendable {
    /// Each with its `apiVersion` and `kind`. Of two with one name, the first counts.
    public var objects: [JSONValue]

    public init(_ objects: [JSONValue] = []) { self.objects = objects }

    public func object(_ target: ChangeTarget) -> JSONValue? {
        objects.first { object in
            let other = Self.target(of: object)
            return other.kind == target.kind && other.name == target.name
        }
    }

    /// The change with the claims of its pods, and with the maximum of its autoscalers.
    func described(_ change: TargetChange) -> TargetChange {
        var change = change
        for claim in change.devices.flatMap(\.claims) {
            guard let kind = claim.kinds.first else { continue }
            let target = ChangeTarget(apiVersion: kind.apiVersion, kind: kind.kind, name: claim.name)
            change.claims[claim.title] = object(target).map(claim.requests(in:))
        }
        // An indirect change has the maximum in its replicas.
        if change.through == nil {
            change.mostReplicas = ActedTarget.mostReplicas(of: change.kind, named: change.target, by: objects)
        }
        return change
    }

    /// The Deployments and StatefulSets whose pods have devices.
    var neighbours: [TargetChange] {
        objects.map(TargetChange.init(unchanged:))
            .filter { WorkloadShape.servingKinds.contains($0.kind) && !$0.devices.isEmpty }.map(described)
    }

    fileprivate static func target(of object: JSONValue) -> ChangeTarget {
        ChangeTarget(
            apiVersion: object["apiVersion"]?.stringValue ?? "v1", kind: object["kind"]?.stringValue ?? "",
            name: object[path: "metadata", "name"]?.stringValue ?? "")
    }
}

extension TargetChange {
    init(unchanged object: JSONValue) {
        let target = NamespaceObjects.target(of: object)
        var labels: [String: String] = [:]
        for (key, value) in object[path: "metadata", "labels"]?.objectValue ?? [:] { labels[key] = value.stringValue }
        self.init(
            name: target.name, kind: target.kind, target: target.name, labels: labels, before: object["spec"],
            after: object["spec"])
        apiVersion = target.apiVersion
    }

    /// Of its pods before and after the change; empty if they have none.
    var devices: [PodDevices] {
        [before, after].compactMap { WorkloadShape(of: $0, kind: kind)?.devices }.filter { !$0.isEmpty }
    }
}
