import Gate
import InterlockAPI
import JSON
import KubeCore
import Logging
import Planning
import Synchronization

/// Writes the objects of one kind into the `WorkloadCache`.
actor WorkloadRecorder {
    let watched: WatchedKind
    private let context: ControllerContext
    /// Recording can take requests, during which a retry must not overtake a newer version of its object.
    private let lock: AsyncLock = AsyncLock()
    private let memory: WorkloadReader.Memory = WorkloadReader.Memory()
    private var templates: [JSONValue: PodTemplate] = [:]
    /// The objects whose size may become known when another object is created.
    private var incomplete: [ObjectKey: (object: PackedJSON, resource: ResourceKind)] = [:]
    /// During a list: the recorded objects that it has not shown yet.
    private var unlisted: Set<ObjectKey> = []
    /// From the request for a list until one succeeds.
    private var isListing: Bool = true
    /// When the API server last confirmed all records.
    private var lastContact: Timestamp?
    private var silence: Duration = .zero
    /// Whether a new watch is enough to make the kind current again.
    private var isInterrupted: Bool = false
    /// The end of the last list, if no watch continues it. A mutex, because a decision must not queue behind the recording of pods.
    private let unwatchedSince: Mutex<Timestamp?> = Mutex(nil)

    init(_ watched: WatchedKind, _ context: ControllerContext) {
        self.watched = watched
        self.context = context
    }

    private var cache: WorkloadCache { context.cluster.workloads }

    // MARK: Lists

    func beginList() {
        isListing = true
        unlisted = cache.keys(of: watched)
    }

    func endList(in state: KindState) async {
        await lock.withLock {
            // A list does not say when the objects that it lacks were deleted. Those that it may not show are not gone.
            for key in unlisted where state.isKnown(in: key.namespace) || watched.mayBeForbidden {
                forget(key, lastSeen: lastContact)
            }
            unlisted = []
            isListing = false
            silence = .zero
            if state.isKnown(in: "") { lastContact = context.now() }
            report(state)
        }
    }

    func report(_ state: KindState) {
        isInterrupted = false
        cache.report(state, of: watched, at: context.now())
    }

    /// No change arrives until `resume`, or until a list ends.
    func interrupt(_ delay: KindState.Delay) {
        guard !Task.isCancelled else { return }
        report(.pending(delay))
        isInterrupted = true
    }

    /// A new watch begins with the changes that were missed.
    func resume() {
        if isInterrupted { report(.current) }
    }

    func noteContact() {
        guard !isListing else { return cache.noteProgress() }
        lastContact = context.now()
        silence = .zero
    }

    /// Notes that time has passed. A healthy watch can be as silent as a broken one, so only a list tells them apart.
    ///
    /// - Returns: whether to list again.
    func age(by time: Duration) -> Bool {
        let limit: Duration = context.cluster.staleAfter
        defer { silence += time }
        if isListing, lastContact != nil, silence > .zero, silence + time >= limit { report(.pending(.stale)) }
        guard !isListing, silence >= limit / 3 else { return false }
        // A second request would cancel the first before its list has begun, and the kind would never become stale.
        isListing = true
        return true
    }

    /// Marks the kind as pending unless the API server has confirmed it since `time`.
    ///
    /// - Returns: whether to list again.
    func doubt(unlessConfirmedSince time: Timestamp) -> Bool {
        guard let lastContact, lastContact < time else { return false }
        report(.pending(.listing))
        return !isListing
    }

    nonisolated func noteUnwatched() { unwatchedSince.withLock { $0 = context.now() } }

    /// Whether the records are from a list that no watch continues, and that is too old for a decision. True once for each list.
    nonisolated func takeOutdatedList() -> Bool {
        unwatchedSince.withLock { since in
            guard let time = since, context.now() - time > .seconds(2) else { return false }
            since = nil
            return true
        }
    }

    /// For a kind that is no longer watched in this role.
    func forgetAll() {
        for key in cache.keys(of: watched) { forget(key, lastSeen: nil) }
    }

    // MARK: Objects

    func record(_ objects: [PackedJSON], of resource: ResourceKind) async {
        await lock.withLock {
            for object in objects { await record(object, of: resource) }
            noteContact()
        }
    }

    func delete(_ object: PackedJSON) async {
        await lock.withLock { forget(Self.key(of: object), lastSeen: nil) }
        noteContact()
    }

    /// Creating a missing claim or runtime causes no event on the workload, so call this at intervals.
    func retryIncomplete() async {
        await lock.withLock {
            memory.forget()
            templates = templates.filter { $0.key[path: "spec", "resourceClaims"] == nil }
            for (object, resource) in incomplete.values.shuffled().prefix(100) { await record(object, of: resource) }
        }
    }

    private func record(_ object: PackedJSON, of resource: ResourceKind) async {
        let key = Self.key(of: object)
        let id = WorkloadID(watched.kind, key.name)
        unlisted.remove(key)
        incomplete[key] = nil
        switch watched.role {
        case .nodes:
            cache.updateNodeLoads { $0.set(node: object, named: key.name) }
            update(key) { [now = context.now()] in $0.set(ClusterNode(object), named: key.name, at: now) }
        case .nodePools:
            let metadata: JSONValue = [
                "name": .string(key.name), "annotations": object["metadata"]?["annotations"]?.value ?? [:],
            ]
            let value: JSONValue = ["metadata": metadata, "spec": object["spec"]?.value ?? [:]]
            update(key) { $0.set(nodePool: value, named: key.name) }
        case .priorityClasses: cache.updateNodeLoads { $0.set(priorityClass: object.value, named: key.name) }
        case .queues: set(queue: object["spec"]?.value ?? [:], for: key)
        case .autoscalers:
            let scaling = context.cluster.policySetNow.workloadKinds.scaling(by: Self.whole(object, of: resource))
            update(key) { $0.set(scaling, of: id, in: key.namespace) }
        case .pods:
            guard let template = object.podTemplate else {
                return await record(withoutDevices: object, as: key)
            }
            var pod = pod(object, await self.template(template, key))
            recordLoad(of: object, pod.template, as: key)
            // Karpenter launches a node for the pods that it evicts, although a Job may replace them only after that has left again.
            if let time = object.evictionTimeOfPod.flatMap(Timestamp.init(parsing:)) {
                pod.waitsSince = time + .seconds(-10)
            }
            if pod.until == nil, pod.template.lacksClaims { incomplete[key] = (object, resource) }
            update(key) { [now = context.now()] in $0.set(pod, for: key, at: now) }
        case .workloads where object.string(at: "metadata", "deletionTimestamp") == nil:
            let whole: JSONValue = Self.whole(object, of: resource)
            let described: TargetChange? = await withDependencies(whole, key)
            if described == nil { incomplete[key] = (object, resource) }
            let change: TargetChange = described ?? TargetChange(unchanged: whole)
            let record = WorkloadRecord(change, selectedBy: watched.labels, context.cluster.policySetNow.workloadKinds)
            guard let shape = record.shape else { return link(object, as: key) }
            if shape.lacksDependencies { incomplete[key] = (object, resource) }
            update(key) { $0.set(record, for: id, in: key.namespace) }
        case .workloads, .owners: link(object, as: key)
        }
    }

    private func record(withoutDevices object: PackedJSON, as key: ObjectKey) async {
        var record: PodRecord?
        if let node = object.nodeOfPod {
            let requests: PodTemplate = await template(object.requestsOfPod, key)
            recordLoad(of: object, requests, as: key)
            if cache.mayBeShared(node: node), object.keepsNode { record = pod(object, requests) }
        } else {
            // A list can show a pod that has replaced a bound one of the same name.
            cache.updateNodeLoads { $0.set(nil, for: key) }
            if object.unschedulableTimeOfPod != nil, object.keepsNode, let selection = object.selectionOfPod {
                record = pod(object, await template(selection, key))
            }
        }
        let (owner, labels) = (Self.owner(of: object), labels(of: object))
        // A pod can own other objects, as the leader of a LeaderWorkerSet does.
        let link: WorkloadRecord? = owner == nil && labels.isEmpty ? nil : WorkloadRecord(owner: owner, labels: labels)
        update(key) { [now = context.now(), lastContact] workloads in
            let hasChanged: Bool = workloads.set(withoutDevices: record, for: key, at: now, lastSeen: lastContact)
            return workloads.set(workloads.hasPod(key) ? nil : link, for: WorkloadID(.pod, key.name), in: key.namespace)
                || hasChanged
        }
    }

    private func recordLoad(of pod: PackedJSON, _ template: PodTemplate, as key: ObjectKey) {
        let owner: WorkloadID? = Self.owner(of: pod)
        let occupant: NodeLoads.Occupant? = (pod.isFinishedPod ? nil : pod.nodeOfPod).map {
            NodeLoads.Occupant(pod, on: $0, template, owner: owner)
        }
        cache.updateNodeLoads { $0.set(occupant, for: key) }
        if let owner { cache.noteReadiness(of: pod, owner: owner, in: key.namespace) }
    }

    /// Records an object that costs nothing itself, but may stand between pods and their top owner.
    private func link(_ object: PackedJSON, as key: ObjectKey) {
        let (owner, labels) = (Self.owner(of: object), labels(of: object))
        // A Deployment keeps up to ten ReplicaSets without pods.
        let isEmpty =
            watched.kind.name == "ReplicaSet" && object.integer(at: "spec", "replicas") == 0
            && object.integer(at: "status", "replicas") == 0
        guard !isEmpty, owner != nil || !labels.isEmpty else { return forget(key, lastSeen: nil) }
        update(key) {
            $0.set(
                WorkloadRecord(owner: owner, labels: labels), for: WorkloadID(watched.kind, key.name), in: key.namespace
            )
        }
    }

    /// - Parameter lastSeen: nil if the deletion itself was observed.
    private func forget(_ key: ObjectKey, lastSeen: Timestamp?) {
        let (id, now) = (WorkloadID(watched.kind, key.name), context.now())
        incomplete[key] = nil
        switch watched.role {
        case .nodes:
            cache.updateNodeLoads { $0.set(node: nil, named: key.name) }
            update(key) { $0.set(nil, named: key.name, at: now) }
        case .nodePools: update(key) { $0.set(nodePool: nil, named: key.name) }
        case .priorityClasses: cache.updateNodeLoads { $0.set(priorityClass: nil, named: key.name) }
        case .queues: set(queue: nil, for: key)
        case .autoscalers: update(key) { $0.set(nil, of: id, in: key.namespace) }
        case .pods:
            cache.updateNodeLoads { $0.set(nil, for: key) }
            update(key) { $0.delete(pod: key, at: now, lastSeen: lastSeen) }
        case .workloads, .owners: update(key) { $0.set(nil, for: id, in: key.namespace) }
        }
    }

    private func update(_ key: ObjectKey, _ change: (inout ClusterWorkloads) -> Bool) {
        cache.update((watched.kind, key), change)
    }

    private func set(queue spec: JSONValue?, for key: ObjectKey) {
        update(key) { workloads in
            var queues = workloads.queues
            queues.set(spec, for: key, of: watched.kind)
            return workloads.set(queues)
        }
    }

    private func pod(_ object: PackedJSON, _ template: PodTemplate) -> PodRecord {
        let now = context.now()
        // A clock that is ahead must not postpone the cost.
        func time(_ text: String?) -> Timestamp { min(text.flatMap(Timestamp.init(parsing:)) ?? now, now) }
        var pod = PodRecord(
            uid: object.string(at: "metadata", "uid") ?? "", owner: Self.owner(of: object), template: template)
        pod.labels = labels(of: object)
        pod.queue = object.queueOfPod
        pod.node = object.nodeOfPod
        if pod.node != nil { pod.from = time(object.bindingTimeOfPod) }
        pod.waitsSince = object.unschedulableTimeOfPod.map(time)
        pod.stopsWithin = object.integer(at: "metadata", "deletionGracePeriodSeconds").map { Int32(clamping: $0) }
        if object.isFinishedPod { pod.until = time(object.endTimeOfPod) }
        return pod
    }

    private func template(_ pod: JSONValue, _ key: ObjectKey) async -> PodTemplate {
        if let known = templates[pod] { return known }
        let spec: JSONValue = pod["spec"] ?? [:]
        let template = PodTemplate(
            pod: spec, annotations: pod[path: "metadata", "annotations"],
            claims: spec["resourceClaims"] == nil ? [:] : await withDependencies(pod, key)?.claims ?? [:])
        if templates.count >= 4_096 { templates.removeAll() }
        templates[pod] = template
        return template
    }

    /// Nil if the API server does not answer.
    private func withDependencies(_ object: JSONValue, _ key: ObjectKey) async -> TargetChange? {
        let change = TargetChange(unchanged: object)
        do {
            return try await WorkloadReader(context, in: key.namespace, remembering: memory).withDependencies(change)
        } catch {
            context.logger.warning(
                "cannot read what a workload depends on", metadata: ["object": "\(key)", "error": "\(error)"])
            return nil
        }
    }

    /// The items of a list do not name their kind.
    private static func whole(_ object: PackedJSON, of resource: ResourceKind) -> JSONValue {
        var whole = object.value
        whole["apiVersion"] = .string(resource.apiVersion)
        whole["kind"] = .string(resource.kind)
        return whole
    }

    private static func key(of object: PackedJSON) -> ObjectKey {
        ObjectKey(
            namespace: object.string(at: "metadata", "namespace") ?? "",
            name: object.string(at: "metadata", "name") ?? "")
    }

    private static func owner(of object: PackedJSON) -> WorkloadID? {
        WorkloadState.controller(in: object["metadata"]?["ownerReferences"]?.value).flatMap {
            WorkloadID(owner: $0.kind, $0.name)
        }
    }

    private func labels(of object: PackedJSON) -> [String: String] {
        var labels: [String: String] = [:]
        for key in watched.labels { labels[key] = object.string(at: "metadata", "labels", key) }
        return labels
    }
}
