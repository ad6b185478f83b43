import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging

/// Writes the reduced objects of one kind into the `WorkloadCache`.
struct WorkloadRecorder {
    private let watched: WatchedKind
    private let context: ControllerContext
    private let memory: WorkloadReader.Memory = WorkloadReader.Memory()
    /// By a pod with only the reduced spec, and its namespace if it has claims.
    private var templates: [JSONValue: PodTemplate] = [:]
    /// The objects whose size may become known when another object is created.
    private(set) var incomplete: Set<ObjectKey> = []

    init(_ watched: WatchedKind, _ context: ControllerContext) {
        self.watched = watched
        self.context = context
    }

    /// Reads claims and referenced objects again the next time that they are needed.
    mutating func forgetDependencies() {
        memory.forget()
        templates = templates.filter { $0.key[path: "spec", "resourceClaims"] == nil }
    }

    mutating func record(_ object: PackedJSON, as key: ObjectKey) async {
        let id = WorkloadID(watched.kind, key.name)
        incomplete.remove(key)
        switch watched.role {
        case .nodes: update(key) { [now = context.now()] in $0.set(ClusterNode(object), named: key.name, at: now) }
        case .nodePools:
            let value: JSONValue = ["metadata": ["name": .string(key.name)], "spec": object["spec"]?.value ?? [:]]
            update(key) { $0.set(nodePool: value, named: key.name) }
        case .queues: set(queue: object["spec"]?.value ?? [:], for: key)
        case .autoscalers:
            let scaling = context.cluster.policySetNow.workloadKinds.scaling(by: object.value)
            update(key) { $0.set(scaling, of: id, in: key.namespace) }
        case .pods where object["spec"] != nil:
            let pod = await pod(object, key)
            update(key) { [now = context.now()] in $0.set(pod, for: key, at: now) }
        case .workloads where object["spec"] != nil:
            let change = await withDependencies(object.value, key)
            let kinds = context.cluster.policySetNow.workloadKinds
            let record = WorkloadRecord(change, selectedBy: watched.labels, kinds)
            if record.shape?.lacksDependencies == true { incomplete.insert(key) }
            update(key) { $0.set(record, for: id, in: key.namespace) }
        case .pods, .workloads, .owners:
            let record = WorkloadRecord(owner: Self.owner(of: object), labels: Self.labels(of: object))
            update(key) { $0.set(record, for: id, in: key.namespace) }
        }
    }

    /// - Parameter lastSeen: nil if the deletion itself was observed.
    mutating func delete(_ key: ObjectKey, lastSeen: Timestamp? = nil) {
        let (id, now) = (WorkloadID(watched.kind, key.name), context.now())
        incomplete.remove(key)
        switch watched.role {
        case .nodes: update(key) { $0.set(nil, named: key.name, at: now) }
        case .nodePools: update(key) { $0.set(nodePool: nil, named: key.name) }
        case .queues: set(queue: nil, for: key)
        case .autoscalers: update(key) { $0.set(nil, of: id, in: key.namespace) }
        case .pods: update(key) { $0.delete(pod: key, at: now, lastSeen: lastSeen) }
        case .workloads, .owners: update(key) { $0.set(nil, for: id, in: key.namespace) }
        }
    }

    private func update(_ key: ObjectKey, _ change: (inout ClusterWorkloads) -> Bool) {
        context.cluster.workloads.update((watched.kind, key), change)
    }

    private func set(queue spec: JSONValue?, for key: ObjectKey) {
        update(key) { workloads in
            var queues = workloads.queues
            queues.set(spec, for: key, of: watched.kind)
            return workloads.set(queues)
        }
    }

    private mutating func pod(_ object: PackedJSON, _ key: ObjectKey) async -> PodRecord {
        let now = context.now()
        // A clock that is ahead must not postpone the cost.
        func time(_ field: String) -> Timestamp? {
            object.string(at: "status", field).map { min(Timestamp(parsing: $0) ?? now, now) }
        }
        var pod = PodRecord(
            uid: object.string(at: "metadata", "uid") ?? "", owner: Self.owner(of: object),
            template: await template(of: object, key))
        pod.labels = Self.labels(of: object)
        pod.queue = object.string(at: "status", "queue")
        pod.node = object.string(at: "status", "node")
        pod.from = pod.node == nil ? nil : time("from") ?? now
        pod.until = time("until")
        if pod.until == nil, pod.template.lacksClaims { incomplete.insert(key) }
        return pod
    }

    private mutating func template(of object: PackedJSON, _ key: ObjectKey) async -> PodTemplate {
        let spec: JSONValue = object["spec"]?.value ?? [:]
        let annotations = PodDevices.annotations(of: object)
        let hasClaims = spec["resourceClaims"] != nil
        let pod: JSONValue = [
            "apiVersion": "v1", "kind": "Pod", "spec": spec,
            "metadata": ["namespace": .string(hasClaims ? key.namespace : ""), "annotations": annotations ?? [:]],
        ]
        if let known = templates[pod] { return known }
        let template = PodTemplate(
            pod: spec, annotations: annotations, claims: hasClaims ? await withDependencies(pod, key).claims : [:])
        if templates.count >= 4_096 { templates.removeAll() }
        templates[pod] = template
        return template
    }

    /// If the API server does not answer, the object has an unknown size until the next attempt.
    private func withDependencies(_ object: JSONValue, _ key: ObjectKey) async -> TargetChange {
        let change = TargetChange(unchanged: object)
        do {
            return try await WorkloadReader(context, in: key.namespace, remembering: memory).withDependencies(change)
        } catch {
            context.logger.warning(
                "cannot read what a workload depends on", metadata: ["object": "\(key)", "error": "\(error)"])
            return change
        }
    }

    private static func owner(of object: PackedJSON) -> WorkloadID? {
        WorkloadState.controller(in: object["metadata"]?["ownerReferences"]?.value).flatMap {
            WorkloadID(owner: $0.kind, $0.name)
        }
    }

    private static func labels(of object: PackedJSON) -> [String: String] {
        var labels: [String: String] = [:]
        for (key, value) in object["metadata"]?["labels"]?.value.objectValue ?? [:] { labels[key] = value.stringValue }
        return labels
    }
}
