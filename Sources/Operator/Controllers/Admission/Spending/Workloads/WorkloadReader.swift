import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Planning
import Providers
import Synchronization

/// Reads at the API server what the pods of workloads depend on.
package struct WorkloadReader: Sendable {
    /// A cache of objects already read, because many workloads name the same claim or runtime.
    final class Memory: Sendable {
        fileprivate let objects: Mutex<[String: JSONValue?]> = Mutex([:])

        func forget() { objects.withLock { $0 = [:] } }
    }

    let client: ReadingClient
    let namespace: String
    private var memory: Memory?
    /// LimitRanges are remembered only within one minute.
    private var minute: Int64 = 0
    /// A client only previews, so it does without the LimitRanges that its user may not list.
    private var isClient: Bool = false
    let kinds: WorkloadKinds
    /// What the requests of the last moments do to pods.
    private(set) var recent: [PodTransition] = []
    /// The kinds of autoscalers that it lists besides HorizontalPodAutoscalers.
    private let otherScalers: [TargetKind]

    init(_ context: ControllerContext, in namespace: String, remembering memory: Memory? = nil) {
        (client, self.namespace, self.memory) = (context.client, namespace, memory)
        minute = context.now().microseconds / 60_000_000
        recent = context.recentTransitions.all(in: namespace, at: context.now())
        let policies = context.cluster.policySetNow
        kinds = policies.workloadKinds
        // Each kind costs two requests, so it is listed only where a policy uses it. An active ScaledObject has a
        // HorizontalPodAutoscaler anyway, and agents can resume a paused one only if a policy names its kind.
        otherScalers = kinds.autoscalerKinds.filter { kind in
            kind != .horizontalPodAutoscaler
                && policies.policies.contains { policy in
                    policy.namedKinds.contains(kind)
                        || policy.spec?.workloadKinds.contains { $0.kind == kind } == true
                }
        }
    }

    package init(client: any ClusterClient, in namespace: String, _ kinds: WorkloadKinds) {
        (self.client, self.namespace, self.kinds) = (ReadingClient(client), namespace, kinds)
        isClient = true
        otherScalers = kinds.autoscalerKinds.filter { $0 != .horizontalPodAutoscaler }
    }

    /// The change with its references, the claims of its pods, and the range of its autoscalers.
    ///
    /// - Parameters:
    ///   - scaler: an autoscaler of another kind than HorizontalPodAutoscaler.
    ///   - isForApproval: false if nobody will approve the digest of the plan.
    func described(_ change: TargetChange, scaler: JSONValue? = nil, isForApproval: Bool = true) async throws
        -> TargetChange
    {
        let change = try await withDependencies(change)
        guard change.through == nil, change.mayHaveAutoscaler(kinds) else { return change }
        let (before, after) = kinds.shapes(of: change)
        // For pods without a cost, the autoscalers only determine whether an approval covers the replica count, so they
        // are read only when needed and a missing permission is tolerated.
        let scalers =
            before?.mayCost == true || after?.mayCost == true
            ? try await allAutoscalers(orNone: !isForApproval && change.onlyRemovesReplicas)
            : change.before == nil || !isForApproval ? [] : try await unlessForbidden(allAutoscalers) ?? []
        return NamespaceObjects(scalers + [scaler].compactMap(\.self), kinds).scaled(change, kinds)
    }

    /// The change with its references and the claims of its pods. The gate reports anything missing here as unknown.
    func withDependencies(_ change: TargetChange) async throws -> TargetChange {
        var change = change
        for reference in kinds.references(of: change) {
            change.state.references[reference.referenceKey] = try await remembered(reference.referenceKey) {
                // An agent writes the reference, and must not make the controller read a Secret.
                guard ProtectedKinds.reason(reference.kind) == nil else { return .null }
                do { return try await object(reference) } catch let status as Status where status.hasCode(.forbidden) {
                    return .null
                }
            }
        }
        for claim in kinds.claims(of: change) {
            change.claims[claim.title] = try await object(of: claim).map(claim.requests(in:))
        }
        if change.mayGetDefaults(kinds) || change.replacedPod != nil {
            change.state.containerDefaults = try await containerDefaults(for: change)
        }
        if let queue = change.queue, kinds.shapes(of: change).after?.mayCost == true {
            let found: [JSONValue]? = try await remembered("LocalQueue/\(queue)") {
                // Stopping must not wait for a queue.
                do { return try await unlessForbidden { JSONValue.array(try await flavors(ofQueue: queue)) } } catch
                    where change.onlyRemovesReplicas || change.onlySuspends
                { return nil }
            }?.arrayValue
            // A queue that is unreadable, or is created later, can have a flavor that tolerates any taint.
            let isUnknown: Bool = found == nil || (found == [] && change.kind != .cronJob)
            change.state.flavors = isUnknown ? [["tolerations": [["operator": "Exists"]]]] : found ?? []
        }
        return change
    }

    private func containerDefaults(for change: TargetChange) async throws -> ContainerDefaults {
        var defaults = ContainerDefaults(of: try await limitRanges(for: change))
        if let pod = change.replacedPod {
            defaults.compare(with: [pod])
            return defaults.isNew ? defaults : ContainerDefaults(of: [])
        }
        if defaults.hasDevices, let query = change.replaceablePods {
            switch try await answer(to: query) {
            case .found(let pods): defaults.compare(with: pods.map(PodView.init).filter(\.isActive))
            case .forbidden: defaults.isNew = true
            }
        }
        return defaults
    }

    private func limitRanges(for change: TargetChange) async throws -> [JSONValue] {
        let read: @Sendable () async throws -> [JSONValue]? = {
            try await remembered("LimitRange/\(minute)") {
                .array(try await list(ContainerDefaults.source.inVersion1))
            }?.arrayValue
        }
        // Stopping must not wait for them. They would only show that it saves more.
        if change.onlyRemovesReplicas || change.onlySuspends {
            return await Waiting.atMost(.seconds(3)) { (try? await read()) ?? [] } ?? []
        }
        return (isClient ? try await unlessForbidden(read) : try await read()) ?? []
    }

    /// The specs of the ResourceFlavors for accelerators; empty without Kueue, or without that LocalQueue.
    private func flavors(ofQueue name: String) async throws -> [JSONValue] {
        for version in ["v1beta2", "v1beta1", "v1"] {
            func spec(_ kind: String, _ name: JSONValue?) async throws -> JSONValue? {
                try await object(
                    ChangeTarget(apiVersion: "kueue.x-k8s.io/\(version)", kind: kind, name: name?.stringValue ?? ""))?[
                        "spec"]
            }
            guard let local = try await spec("LocalQueue", .string(name)) else { continue }
            var found: [JSONValue] = []
            for group in try await spec("ClusterQueue", local["clusterQueue"])?["resourceGroups"]?.arrayValue ?? []
            where group["coveredResources"]?.arrayValue?.contains(where: { $0.stringValue?.contains("/") == true })
                == true
            {
                for flavor in group["flavors"]?.arrayValue ?? [] {
                    found.append(try await spec("ResourceFlavor", flavor["name"]) ?? [:])
                }
            }
            return found
        }
        return []
    }

    /// A workload as it is now; nil if it is gone.
    func live(_ entry: CountedWorkload) async throws -> (change: TargetChange, startedAt: Timestamp?)? {
        let target = ChangeTarget(apiVersion: entry.apiVersion, kind: entry.kind.name, name: entry.name)
        guard let object = try await object(target) else { return nil }
        var scaler: JSONValue?
        if let named = entry.scaler {
            scaler = try await self.object(
                ChangeTarget(apiVersion: named.apiVersion, kind: named.kind, name: named.name))
        }
        var change = TargetChange(unchanged: object)
        // A suspended Job still counts, because its task is waiting for it to run.
        if entry.kind == .job { change.operation = .run }
        change.targetUID = object[path: "metadata", "uid"]?.stringValue
        let start = object[path: "status", "startTime"]?.stringValue.flatMap(Timestamp.init(parsing:))
        // The account that reads the workloads of a removed agent may list neither LimitRanges nor autoscalers.
        return (try await Impersonation.$current.withValue(nil) { try await described(change, scaler: scaler) }, start)
    }

    /// For checks in the client: the targets of changes, those that they act on, and what all of them depend on. What the user may
    /// not read is left out.
    package func objects(for changes: [TaskChange]) async throws -> [JSONValue] {
        var objects: [JSONValue] = []
        var planned: [TargetChange] = []
        for change in changes where !change.target.kind.isOwn && change.target.kind != .configMap {
            let direct = change.operation == .run ? nil : try await unlessForbidden { try await object(change.target) }
            var target = TargetChange(
                change, live: nil, after: change.spec.map { (direct?["spec"] ?? [:]).applying(.object($0)) })
            target.before = direct?["spec"]
            planned.append(target)
            objects += [direct].compactMap(\.self)
            for acted in ActedTarget.all(of: target, kinds) where acted.protection(from: target) == nil {
                objects += [try await unlessForbidden { try await object(acted.target) }].compactMap(\.self)
            }
        }
        planned += objects.map(TargetChange.init(unchanged:))
        if planned.contains(where: { $0.mayHaveAutoscaler(kinds) }) {
            objects += try await unlessForbidden(allAutoscalers) ?? []
        }
        var reader = self
        reader.memory = Memory()
        if let change = planned.first(where: { $0.mayGetDefaults(kinds) }) {
            objects += try await reader.limitRanges(for: change)
        }
        for change in planned {
            let change = try await reader.withDependencies(change)
            objects += change.state.references.values.filter { !$0.isNull }
            for claim in kinds.claims(of: change) { objects += [try await reader.object(of: claim)].compactMap(\.self) }
        }
        return objects
    }

    /// Nil if the object does not exist, or may not be read.
    func readable(_ reference: ResourceReference) async throws -> JSONValue? {
        try await unlessForbidden { try await client.find(reference) }
    }

    private func remembered(_ title: String, _ read: () async throws -> JSONValue?) async throws -> JSONValue? {
        let key = "\(namespace)/\(title)"
        if let known = memory?.objects.withLock({ $0[key] }) { return known }
        let object = try await read()
        memory?.objects.withLock { objects in
            if objects.count >= 1_000 { objects.removeAll() }
            objects[key] = .some(object)
        }
        return object
    }

    private func object(of claim: DeviceClaim) async throws -> JSONValue? {
        try await remembered(claim.title) {
            for kind in claim.kinds {
                let reference = ResourceReference(kind: kind, key: ObjectKey(namespace: namespace, name: claim.name))
                if let object = try await readable(reference) { return object }
            }
            return nil
        }
    }

    private func object(_ target: ChangeTarget) async throws -> JSONValue? {
        guard ObjectName.isPossible(target.name),
            let kind = try await client.resourceKind(target.kind.name, apiVersion: target.apiVersion ?? "v1")
        else { return nil }
        let key = ObjectKey(namespace: kind.isNamespaced ? namespace : "", name: target.name)
        return try await client.find(ResourceReference(kind: kind, key: key))
    }

    /// The HorizontalPodAutoscalers of the namespace.
    func autoscalers() async throws -> [JSONValue] { try await list(.horizontalPodAutoscaler) }

    /// With the autoscalers of other kinds that the cluster has and that may be listed. A paused ScaledObject has no
    /// HorizontalPodAutoscaler.
    private func allAutoscalers() async throws -> [JSONValue] {
        var scalers = try await autoscalers()
        for kind in otherScalers {
            guard let version = kinds[kind]?.listedVersion else { continue }
            let found: [JSONValue]? = try await unlessForbidden {
                guard let resource = try await client.resourceKind(kind.name, apiVersion: version) else { return nil }
                return try await list(resource)
            }
            scalers += found ?? []
        }
        return scalers
    }

    /// - Parameter orNone: for a decrease, which must not wait for them. They would only show that it saves less.
    private func allAutoscalers(orNone: Bool) async throws -> [JSONValue] {
        guard orNone else { return try await allAutoscalers() }
        return await Waiting.atMost(.seconds(3)) { (try? await allAutoscalers()) ?? [] } ?? []
    }

    /// The items of a list do not name their kind, so this adds it.
    private func list(_ kind: ResourceKind) async throws -> [JSONValue] {
        do {
            return try await client.list(kind, in: namespace, labelled: nil).map {
                $0.merging(patch: ["apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind)])
            }
        } catch let status as Status where status.hasCode(.notFound) {
            return []
        }
    }

    private func unlessForbidden<Value>(_ read: () async throws -> Value?) async throws -> Value? {
        do { return try await read() } catch let status as Status where status.hasCode(.forbidden) { return nil }
    }
}

extension TargetChange {
    fileprivate var onlySuspends: Bool { before != after && before?.merging(patch: ["suspend": true]) == after }

    fileprivate var onlyRemovesReplicas: Bool {
        if operation == .delete { return true }
        guard let old = before?["replicas"]?.integerValue, let new = after?["replicas"]?.integerValue else {
            return false
        }
        return new < old && before?.merging(patch: ["replicas": .integer(new)]) == after
    }
}
