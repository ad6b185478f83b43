import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// Reads at the API server what the GPUs of workloads depend on. For pods without devices it reads only the autoscalers.
public struct WorkloadReader: Sendable {
    private let client: ReadingClient
    private let namespace: String

    init(_ client: ReadingClient, in namespace: String) {
        self.client = client
        self.namespace = namespace
    }

    public init(client: any ClusterClient, in namespace: String) { self.init(ReadingClient(client), in: namespace) }

    /// The change with the claims of its pods, and with the maximum of its autoscalers.
    func described(_ change: TargetChange, scaler: JSONValue? = nil) async throws -> TargetChange {
        let isScalable = WorkloadShape.hasReplicas(change.kind) && change.through == nil
        guard !change.devices.isEmpty else {
            // Without devices, the autoscalers only decide whether an approval depends on the replicas.
            guard isScalable, change.before != nil else { return change }
            return NamespaceObjects(try await unlessForbidden { try await list(.horizontalPodAutoscaler) } ?? [])
                .described(change)
        }
        let scalers = isScalable ? try await list(.horizontalPodAutoscaler) + [scaler].compactMap(\.self) : []
        return NamespaceObjects(scalers + (try await claims(of: [change]))).described(change)
    }

    /// The Deployments and StatefulSets whose pods have devices.
    func neighbours() async throws -> [TargetChange] {
        var objects: [JSONValue] = []
        for kind in WorkloadShape.servingKinds { objects += try await list(Self.resource(of: kind)) }
        return NamespaceObjects(try await withDependencies(objects)).neighbours
    }

    /// A workload as it is now; nil if it is gone, or has ended.
    func live(_ entry: CountedWorkload) async throws -> (change: TargetChange, startedAt: Timestamp?)? {
        let target = ChangeTarget(apiVersion: entry.apiVersion, kind: entry.kind.name, name: entry.name)
        guard let object = try await object(target), !Self.hasEnded(object, entry.kind) else { return nil }
        var scaler: JSONValue?
        if let named = entry.scaler {
            scaler = try await self.object(
                ChangeTarget(apiVersion: named.apiVersion, kind: named.kind, name: named.name))
        }
        let start = object[path: "status", "startTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
        return (try await described(TargetChange(unchanged: object), scaler: scaler), start)
    }

    /// The targets of a task's changes that may have pods, those that they act on, and what all of them depend on. What the user
    /// may not read is left out.
    public func objects(for changes: [TaskChange]) async throws -> [JSONValue] {
        var objects: [JSONValue] = []
        var planned: [TargetChange] = []
        for change in changes where !change.target.kind.isOwn && change.target.kind != .configMap {
            let direct = change.operation == .run ? nil : try await unlessForbidden { try await object(change.target) }
            var target = TargetChange(change, live: nil, after: change.spec.map(JSONValue.object))
            target.before = direct?["spec"]
            planned.append(target)
            objects += [direct].compactMap(\.self)
            for acted in ActedTarget.all(of: target) where acted.protection(from: target) == nil {
                objects += [try await unlessForbidden { try await object(acted.target) }].compactMap(\.self)
            }
        }
        guard !(planned + objects.map(TargetChange.init(unchanged:))).allSatisfy(\.devices.isEmpty) else {
            return objects
        }
        for kind in WorkloadShape.servingKinds {
            objects += try await unlessForbidden { try await list(Self.resource(of: kind)) } ?? []
        }
        let all = try await unlessForbidden { [objects] in try await withDependencies(objects) } ?? objects
        return all + (try await claims(of: planned))
    }

    private static func resource(of kind: TargetKind) -> ResourceKind {
        ResourceKind(group: kind.group, version: "v1", kind: kind.name, plural: kind.name.lowercased() + "s")
    }

    private func withDependencies(_ workloads: [JSONValue]) async throws -> [JSONValue] {
        workloads + (try await list(.horizontalPodAutoscaler))
            + (try await claims(of: workloads.map(TargetChange.init(unchanged:))))
    }

    /// A claim that is missing here is unknown to the gate, which says so.
    private func claims(of changes: [TargetChange]) async throws -> [JSONValue] {
        var objects: [JSONValue] = []
        for claim in Set(changes.flatMap(\.devices).flatMap(\.claims)) {
            for kind in claim.kinds {
                let reference = ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: claim.name))
                guard let object = try await unlessForbidden({ try await client.find(reference) }) else { continue }
                objects.append(object)
                break
            }
        }
        return objects
    }

    private func object(_ target: ChangeTarget) async throws -> JSONValue? {
        guard ObjectName.isPossible(target.name),
            let kind = try await client.resourceKind(target.kind.name, apiVersion: target.apiVersion ?? "v1")
        else { return nil }
        return try await client.find(
            ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: target.name)))
    }

    /// The items of a list do not name their kind.
    private func list(_ kind: ResourceKind) async throws -> [JSONValue] {
        do {
            return try await client.list(kind, in: namespace, labelled: nil).map { item in
                var object = item
                object["apiVersion"] = .string(kind.apiVersion)
                object["kind"] = .string(kind.kind)
                return object
            }
        } catch let status as Status where status.hasCode(.notFound) {
            return []
        }
    }

    private func unlessForbidden<Value>(_ read: () async throws -> Value?) async throws -> Value? {
        do { return try await read() } catch let status as Status where status.hasCode(.forbidden) { return nil }
    }

    private static func hasEnded(_ object: JSONValue, _ kind: TargetKind) -> Bool {
        kind == .job ? object.jobEnd != nil : kind.name == "Pod" && object.hasPodEnded
    }
}
