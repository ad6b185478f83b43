import InterlockAPI
import JSON
import KubeCore

/// What runs in a cluster and what may still come, kept up to date one object at a time. See
/// `docs/contributing/decisions/0023`.
///
/// Each method that changes it returns whether a total may have changed.
package struct ClusterWorkloads: Sendable {
    private var namespaces: [String: NamespaceWorkloads] = [:]
    private var nodes: [String: KnownNode] = [:]
    private var nodePools: [String: ClusterNodePool] = [:]
    /// By the names of nodes that may be autoscaled, including unknown ones.
    private var tenants: [String: NodeTenants] = [:]
    private var unused: UnusedNodes = UnusedNodes()
    private var forgottenBefore: Timestamp?
    private var unpriced: UnpricedPods = UnpricedPods()
    package var nodeLoads: NodeLoadIndex = NodeLoadIndex()
    package private(set) var queues: Queues = Queues()
    package private(set) var unread: [UnreadWorkloads] = []
    /// The time from which every readable pod was seen; nil before their first list.
    package var podsWatchedSince: Timestamp? {
        didSet { current = nil }
    }
    /// The kinds of objects that own something which may cost.
    package private(set) var ownerKinds: Set<TargetKind> = []
    /// Whether something that may cost is in a queue of Kueue.
    package private(set) var hasQueuedWork: Bool = false

    // The parts of the last inventory that are still valid.
    private var sections: [String: WorkloadInventory.Section] = [:]
    private var outdated: Set<String> = []
    private var machines: ClusterMachines?
    private var current: WorkloadInventory?

    package init() {}

    /// A snapshot for decisions. It shares the sums of all namespaces that have not changed with the previous one.
    package mutating func inventory() -> WorkloadInventory {
        if let current { return current }
        for name in outdated {
            sections[name] = namespaces[name].flatMap { $0.mayCost ? WorkloadInventory.Section(name, $0) : nil }
        }
        outdated = []
        let machines =
            machines
            ?? ClusterMachines(nodes.values.filter { $0.deletedAt == nil }.map(\.node), Array(nodePools.values))
        let inventory = WorkloadInventory(
            sections: sections, nodes: nodes, machines: machines, queues: queues, unread: unread,
            podsWatchedSince: podsWatchedSince, tenants: tenants, unused: unused,
            tenantsSince: [forgottenBefore, podsWatchedSince.map { $0 + .seconds(-3_600) }].compactMap(\.self).max())
        self.machines = machines
        current = inventory
        return inventory
    }

    /// The pods, workloads or autoscalers of a kind.
    package func keys(of kind: TargetKind) -> Set<ObjectKey> {
        var keys: Set<ObjectKey> =
            kind == .pod ? Set(nodeLoads.nodesOfPods.keys).union(unpriced.nodes.keys).union(unused.pending.keys) : []
        for (namespace, workloads) in namespaces {
            let ids: [WorkloadID] = Array(workloads.objects.keys) + workloads.scalers.keys
            let names: [String] =
                ids.filter { $0.kind == kind }.map(\.name) + (kind == .pod ? Array(workloads.pods.keys) : [])
            for name in names { keys.insert(ObjectKey(namespace: namespace, name: name)) }
        }
        return keys
    }

    package func hasPod(_ key: ObjectKey) -> Bool { namespaces[key.namespace]?.pods[key.name] != nil }

    /// False if a pod without devices certainly costs nothing there.
    package func mayBeShared(node name: String) -> Bool { nodes[name]?.mayBeAutoscaled ?? true }

    package var nodeKeys: Set<ObjectKey> { Set(nodes.keys.map { ObjectKey(name: $0) }) }

    package var nodePoolKeys: Set<ObjectKey> { Set(nodePools.keys.map { ObjectKey(name: $0) }) }

    /// - Parameter record: nil if the object was deleted.
    @discardableResult
    package mutating func set(_ record: WorkloadRecord?, for id: WorkloadID, in namespace: String) -> Bool {
        hasQueuedWork = hasQueuedWork || record?.shape?.queue != nil
        let hasChanged = update(namespace) { $0.set(record, for: id) }
        if hasChanged { noteKinds(from: record?.owner, in: namespace) }
        return hasChanged
    }

    @discardableResult
    package mutating func set(_ pod: PodRecord, for key: ObjectKey, at now: Timestamp) -> Bool {
        hasQueuedWork = hasQueuedWork || pod.queue != nil
        noteWaiting(pod, for: key, at: now)
        let old: PodRecord? = namespaces[key.namespace]?.pods[key.name]
        guard update(key.namespace, { $0.set(pod, named: key.name, at: now) }) else { return false }
        noteKinds(from: pod.owner, in: key.namespace)
        if old?.uid != pod.uid { noteTenant(old, in: key.namespace, endedAt: now) }
        noteTenant(namespaces[key.namespace]?.pods[key.name], in: key.namespace)
        return true
    }

    /// For a pod without devices, which counts only on an autoscaled accelerator node.
    ///
    /// - Parameter pod: nil if it neither keeps a node nor waits for one.
    package mutating func set(
        withoutDevices pod: PodRecord?, for key: ObjectKey, at now: Timestamp, lastSeen: Timestamp?
    ) -> Bool {
        if let pod, nodes[pod.node ?? ""]?.mayBeShared == true { return set(pod, for: key, at: now) }
        // It can have replaced a pod with devices while no watch was running.
        let hasChanged: Bool = hasPod(key) && delete(pod: key, at: now, lastSeen: lastSeen)
        unpriced.set(pod, for: key)
        // A pod that has found a node without accelerators has launched none with them.
        if pod?.waitsSince == nil, unused.pending[key] != nil { unused.pending[key] = nil }
        noteWaiting(pod, for: key, at: now)
        return hasChanged
    }

    /// - Parameter pod: nil if it was deleted.
    private mutating func noteWaiting(_ pod: PodRecord?, for key: ObjectKey, at now: Timestamp) {
        func chain(ownedBy owner: WorkloadID?) -> [WorkloadID] {
            (namespaces[key.namespace] ?? NamespaceWorkloads()).chain(from: WorkloadID(.pod, key.name), ownedBy: owner)
            { _ in false }
        }
        if let pod, let from = pod.waitsSince {
            guard unused.pending[key]?.from != from else { return }
            unused.pending[key] = UnusedNodes.Waiter(
                namespace: key.namespace, chain: chain(ownedBy: pod.owner), template: pod.template, from: from)
        } else if var waiter = unused.pending[key] {
            unused.pending[key] = nil
            // A pod on a newer node has got the one that it launched.
            if let node = pod?.node, nodes[node]?.node.createdAt ?? now >= waiter.from { return }
            // Its owners can be read after it, and be deleted before it.
            let later: [WorkloadID] = chain(ownedBy: waiter.chain.dropFirst().first)
            (waiter.chain, waiter.until) = (later.count > waiter.chain.count ? later : waiter.chain, now)
            unused.add(waiter)
            current = nil
        }
    }

    private mutating func noteTenant(_ pod: PodRecord?, in namespace: String, endedAt: Timestamp? = nil) {
        guard let pod, let node = pod.node, let from = pod.from, mayBeShared(node: node) else { return }
        unused.present[node] = nil
        tenants[node, default: NodeTenants()].pods[pod.uid] = NodeTenants.Tenant(
            namespace: namespace, template: pod.template, from: from, until: pod.until ?? endedAt)
        guard nodes[node]?.emptyTime != nil else { return }
        for tenant in tenants[node]?.pods ?? [:] { outdate(tenant.value.namespace) }
    }

    /// - Parameter lastSeen: nil if the deletion itself was observed.
    @discardableResult
    package mutating func delete(pod key: ObjectKey, at now: Timestamp, lastSeen: Timestamp? = nil) -> Bool {
        unpriced.set(nil, for: key)
        noteWaiting(nil, for: key, at: now)
        noteTenant(namespaces[key.namespace]?.pods[key.name], in: key.namespace, endedAt: now)
        return update(key.namespace) { workloads in
            workloads.delete(pod: key.name, at: now, lastSeen: lastSeen)
                || workloads.set(nil, for: WorkloadID(.pod, key.name))
        }
    }

    /// - Parameter scaling: nil if the autoscaler was deleted, or scales nothing.
    @discardableResult
    package mutating func set(
        _ scaling: (target: ChangeTarget, replicas: ClosedRange<Int>)?, of scaler: WorkloadID, in namespace: String
    ) -> Bool {
        let scaling = scaling.map {
            NamespaceWorkloads.Scaling(target: WorkloadID($0.target.kind, $0.target.name), replicas: $0.replicas)
        }
        return update(namespace) { $0.set(scaling, of: scaler) }
    }

    /// - Parameter node: nil if it was deleted.
    @discardableResult
    package mutating func set(_ node: ClusterNode?, named name: String, at now: Timestamp) -> Bool {
        let new = node.map { KnownNode($0, nodePools, after: nodes[name]) } ?? nodes[name].map { $0.deleted(at: now) }
        guard new != nodes[name] else { return false }
        let wasFixed: Bool = !mayBeShared(node: name)
        if let new { noteUse(of: new) }
        nodes[name] = new
        if new?.mayBeAutoscaled != true {
            tenants[name] = nil
            _ = unpriced.remove(on: name)
        } else if new?.mayBeShared == true {
            for (key, pod) in unpriced.remove(on: name) {
                set(nil, for: WorkloadID(.pod, key.name), in: key.namespace)
                set(pod, for: key, at: now)
            }
        }
        if wasFixed, mayBeShared(node: name) {
            for (namespace, workloads) in namespaces where workloads.nodes.contains(name) {
                for pod in workloads.pods.values where pod.node == name { noteTenant(pod, in: namespace) }
            }
        }
        outdateNamespaces(on: name)
        forgetMachines()
        return true
    }

    private mutating func noteUse(of known: KnownNode) {
        let name: String = known.node.name
        guard known.deletedAt == nil else { return unused.remove(known) }
        // The pods of a node that was known before can have been forgotten.
        let isNew: Bool = nodes[name].map { !$0.mayBeShared || $0.deletedAt != nil } ?? true
        if isNew || unused.present[name] != nil, known.mayBeShared, tenants[name] == nil {
            unused.present[name] = known
        }
    }

    /// - Parameter object: a NodePool of Karpenter; nil if it was deleted.
    @discardableResult
    package mutating func set(nodePool object: JSONValue?, named name: String) -> Bool {
        let new: ClusterNodePool? = object.map(ClusterNodePool.init)
        guard nodePools[name]?.template != new?.template else { return false }
        let emptyTime: Duration? = nodePools[name]?.template.emptyTime
        nodePools[name] = new
        if new != nil { unused.present = unused.present.mapValues { KnownNode($0.node, nodePools, after: $0) } }
        // The nodes of a deleted NodePool cost the same until they are gone.
        if let new, new.template.emptyTime != emptyTime {
            for (node, known) in nodes where known.node.origin.source == .nodePool(name) {
                nodes[node]?.emptyTime = new.template.emptyTime
                outdateNamespaces(on: node)
            }
        }
        forgetMachines()
        return true
    }

    @discardableResult
    package mutating func set(_ queues: Queues) -> Bool {
        guard queues != self.queues else { return false }
        self.queues = queues
        current = nil
        return true
    }

    @discardableResult
    package mutating func set(_ unread: [UnreadWorkloads]) -> Bool {
        guard unread != self.unread else { return false }
        self.unread = unread
        current = nil
        return true
    }

    private mutating func forgetMachines() {
        machines = nil
        current = nil
    }

    /// Drops the deleted pods and nodes that every ledger has counted.
    package mutating func forget(endedBefore time: Timestamp) {
        forgottenBefore = time
        unused.forget(endedBefore: time)
        // The last pods of a node pay for it while it is empty, and a later pod must not pass for its first one.
        for (name, old) in tenants where old.pods.values.contains(where: { $0.until != nil }) {
            let node: KnownNode? = nodes[name].flatMap { $0.deletedAt.map { $0 <= time } == true ? nil : $0 }
            let kept: Duration = node?.emptyTime.map { max($0, NodeTenants.launchTime) } ?? .zero
            let rest: [Int: NodeTenants.Tenant] = old.pods.filter { $0.value.until.map { $0 + kept > time } ?? true }
            if rest.count != old.pods.count { tenants[name] = rest.isEmpty ? nil : NodeTenants(pods: rest) }
        }
        for name in Array(namespaces.keys) {
            _ = update(name) { [tenants] workloads in
                let before = workloads.deletedPods.count
                workloads.forget(endedBefore: time) { tenants[$0.node ?? ""]?.pods[$0.uid] != nil }
                return workloads.deletedPods.count != before
            }
        }
        // Kubernetes deletes the pods of a deleted node with a delay, and until then they need its time of deletion.
        let grace: Duration = .seconds(600)
        for (name, known) in nodes where known.deletedAt.map({ $0 + grace <= time }) == true {
            nodes[name] = nil
            outdateNamespaces(on: name)
            current = nil
        }
    }

    /// A node prices the pods on it. `MachineReads` notices what it changes for all other pods.
    private mutating func outdateNamespaces(on node: String) {
        for (name, workloads) in namespaces where workloads.nodes.contains(node) { outdate(name) }
    }

    private mutating func outdate(_ namespace: String) {
        outdated.insert(namespace)
        sections[namespace] = nil
        current = nil
    }

    private mutating func update(_ namespace: String, _ change: (inout NamespaceWorkloads) -> Bool) -> Bool {
        let hasChanged = change(&namespaces[namespace, default: NamespaceWorkloads()])
        if namespaces[namespace]?.isEmpty == true { namespaces[namespace] = nil }
        if hasChanged { outdate(namespace) }
        return hasChanged
    }

    private mutating func noteKinds(from owner: WorkloadID?, in namespace: String) {
        guard let owner, let workloads = namespaces[namespace] else { return }
        for id in workloads.chain(from: owner, ownedBy: workloads.owner(of: owner), isTop: { _ in false }) {
            // Users write owner references, and can invent any number of kinds.
            if ownerKinds.count < 256 || WorkloadKinds.definitions[id.kind] != nil { ownerKinds.insert(id.kind) }
        }
    }
}
