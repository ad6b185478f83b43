import InterlockAPI
import KubeCore

/// The pods of one namespace, the objects that own them, and their autoscalers.
struct NamespaceWorkloads: Sendable {
    /// No operator nests its objects more deeply. Users write owner references, so a chain can be endless.
    static let longestChain: Int = 8

    private(set) var objects: [WorkloadID: WorkloadRecord] = [:]
    private(set) var pods: [String: PodRecord] = [:]
    /// Deleted pods, until every ledger has counted them.
    private(set) var deletedPods: [(name: String, pod: PodRecord)] = []
    /// By the autoscaler.
    private(set) var scalers: [WorkloadID: Scaling] = [:]
    /// The direct and indirect owners of everything that may cost.
    private(set) var owners: Set<WorkloadID> = []
    /// The nodes on which its pods run or ran.
    private(set) var nodes: Set<String> = []
    /// Deleted objects that are kept only because they are among the `owners`.
    private var deletedOwners: Set<WorkloadID> = []

    struct Scaling: Sendable, Hashable {
        let target: WorkloadID
        let replicas: ClosedRange<Int>
    }

    var isEmpty: Bool { objects.isEmpty && pods.isEmpty && deletedPods.isEmpty && scalers.isEmpty }

    var mayCost: Bool { !pods.isEmpty || !deletedPods.isEmpty || objects.values.contains { $0.shape != nil } }

    var hasQueuedWork: Bool {
        pods.values.contains { $0.queue != nil } || objects.values.contains { $0.shape?.queue != nil }
    }

    func owner(of id: WorkloadID) -> WorkloadID? {
        if id.kind == .pod, let owner = pods[id.name]?.owner { return owner }
        if let object = objects[id] { return object.owner }
        // Each kind has its own watch. Pods that arrive before their ReplicaSet must not count beside their Deployment.
        return Self.deployment(named: id).flatMap { objects[$0] == nil ? nil : $0 }
    }

    /// The ReplicaSet that has the pods of a Deployment, if they have arrived before both objects.
    func standIn(for id: WorkloadID) -> WorkloadID? {
        guard id.kind == .deployment, objects[id] == nil, !owners.contains(id) else { return nil }
        return owners.filter { objects[$0] == nil && Self.deployment(named: $0) == id }.min()
    }

    /// The Deployment after which a ReplicaSet is named.
    static func deployment(named set: WorkloadID) -> WorkloadID? {
        guard set.kind == .replicaSet else { return nil }
        return set.name.lastIndex(of: "-").map { WorkloadID(.deployment, String(set.name[..<$0])) }
    }

    /// The objects and unfinished pods that an object owns directly and that may cost, sorted.
    func dependents(of id: WorkloadID) -> [WorkloadID] {
        let owned = objects.filter { $0.value.owner == id && ($0.value.shape != nil || owners.contains($0.key)) }
        let running = pods.filter { $0.value.owner == id && $0.value.until == nil }
        return (owned.keys + running.keys.map { WorkloadID(.pod, $0) }).sorted()
    }

    /// The object, followed by its owners up to the top one. It has no owners if their chain does not end.
    ///
    /// - Parameter isTop: whether an object counts by itself, whatever owns it.
    func chain(from id: WorkloadID, ownedBy first: WorkloadID?, isTop: (WorkloadID) -> Bool) -> [WorkloadID] {
        var chain: [WorkloadID] = [id]
        var next: WorkloadID? = isTop(id) ? nil : first
        while let current = next {
            guard chain.count < Self.longestChain else { return [id] }
            chain.append(current)
            next = isTop(current) ? nil : owner(of: current)
        }
        return chain
    }

    /// The pods that a growing workload has beyond its size. They go by themselves, so they do not count toward a denial.
    struct SurplusPods: Sendable {
        let count: Int
        /// All pods of the workload.
        let all: Int
        /// Those among `count` that can run beside the new pods for longer than a moment: terminating ones, and those of a rollout.
        var slow: Int = 0
        var surge: Int = 0
    }

    /// Nil if there are none.
    func surplusPods(of id: WorkloadID, growingFrom old: Int, to new: Int) -> SurplusPods? {
        let own: [PodRecord] = pods.values.filter {
            $0.until == nil && ($0.owner == id || $0.owner.flatMap(owner) == id)
        }
        // A StatefulSet has one pod for each ordinal.
        if id.kind == .statefulSet {
            return own.count > old
                ? SurplusPods(count: own.count - old, all: own.count, slow: max(0, own.count - max(old, new))) : nil
        }
        let periods: [Int32] = own.compactMap(\.stopsWithin)
        let surge: Int = id.kind == .deployment ? max(0, own.count - periods.count - old) : 0
        guard periods.count + surge > 0 else { return nil }
        // Without a bound, an agent that scales down and up in a loop could pile them up.
        let brief: Int = min(new, periods.count { $0 <= RolloutProgress.briefGrace })
        return SurplusPods(count: periods.count + surge, all: own.count, slow: periods.count - brief, surge: surge)
    }

    /// The shape of each object under the widest range of its autoscalers.
    var shapes: [WorkloadID: WorkloadShape] {
        var ranges: [WorkloadID: ClosedRange<Int>] = [:]
        for scaling in scalers.values {
            let (one, other) = (scaling.replicas, ranges[scaling.target] ?? scaling.replicas)
            ranges[scaling.target] = max(one.lowerBound, other.lowerBound)...max(one.upperBound, other.upperBound)
        }
        var shapes: [WorkloadID: WorkloadShape] = objects.compactMapValues(\.shape)
        // An operator that creates its own autoscaler already has the replica range in the workload's spec.
        for (id, range) in ranges where shapes[id]?.replicas != nil {
            shapes[id] = shapes[id]?.scaled(least: range.lowerBound, most: range.upperBound)
        }
        return shapes
    }

    // MARK: Changes

    /// - Parameter record: nil if the object was deleted.
    /// - Returns: whether a total may have changed.
    mutating func set(_ record: WorkloadRecord?, for id: WorkloadID) -> Bool {
        let old = objects[id]
        let isOwner = owners.contains(id)
        let new = record ?? (isOwner ? old?.withoutShape : nil)
        if record == nil, new != nil { deletedOwners.insert(id) } else { deletedOwners.remove(id) }
        guard new != old else { return false }
        objects[id] = new
        guard isOwner || old?.shape != nil || new?.shape != nil else { return false }
        noteOwners(from: new?.owner)
        return true
    }

    /// - Returns: whether a total may have changed.
    mutating func set(_ pod: PodRecord, named name: String, at now: Timestamp) -> Bool {
        var pod = pod
        if let old = pods[name], old.uid == pod.uid {
            // Later events must not move a time that the ledgers have already counted with.
            pod.from = old.from ?? pod.from
            pod.until = old.until ?? pod.until
            // The annotations that request a part of a GPU can be edited, but the pod keeps what it was given.
            if old.node != nil, !old.template.lacksClaims { pod.template = old.template }
            guard pod != old else { return false }
        } else {
            _ = delete(pod: name, at: now, lastSeen: nil)
        }
        pods[name] = pod
        if let node = pod.node { nodes.insert(node) }
        noteOwners(from: pod.owner)
        return true
    }

    /// - Parameter lastSeen: nil if the deletion itself was observed.
    mutating func delete(pod name: String, at now: Timestamp, lastSeen: Timestamp?) -> Bool {
        guard var pod = pods.removeValue(forKey: name) else { return false }
        let id = WorkloadID(.pod, name)
        if owners.contains(id) {
            objects[id] = WorkloadRecord(owner: pod.owner, labels: pod.labels)
            deletedOwners.insert(id)
        }
        if pod.until == nil {
            pod.until = now
            pod.lastSeen = lastSeen
        }
        if pod.node != nil { deletedPods.append((name, pod)) }
        return true
    }

    mutating func set(_ scaling: Scaling?, of scaler: WorkloadID) -> Bool {
        guard scalers[scaler] != scaling else { return false }
        scalers[scaler] = scaling
        return true
    }

    /// For checks of files, in which a record has the range of its autoscalers already.
    mutating func replace(_ id: WorkloadID, by record: WorkloadRecord) {
        scalers = scalers.filter { $0.value.target != id }
        _ = set(record, for: id)
    }

    /// Drops the deleted pods that ended before a time, and the deleted objects that only they referred to.
    mutating func forget(endedBefore time: Timestamp, except isKept: (PodRecord) -> Bool) {
        deletedPods.removeAll { ($0.pod.until ?? time) <= time && !isKept($0.pod) }
        nodes = Set(pods.values.lazy.compactMap(\.node)).union(deletedPods.lazy.compactMap(\.pod.node))
        owners = []
        for pod in pods.values { noteOwners(from: pod.owner) }
        for (_, pod) in deletedPods { noteOwners(from: pod.owner) }
        for record in objects.values where record.shape != nil { noteOwners(from: record.owner) }
        for id in deletedOwners.subtracting(owners) {
            objects[id] = nil
            deletedOwners.remove(id)
        }
    }

    private mutating func noteOwners(from first: WorkloadID?) {
        var next = first
        while let current = next, owners.insert(current).inserted { next = owner(of: current) }
    }
}
