import Controllers
import JSON
import KubeCore
import Providers

/// Creates NodeClaims and Nodes for NodePools, as Karpenter 1.13 does:
///
/// - Lower limits remove no node that pods need. A deleted NodeClaim is drained, and a pod that cannot be evicted keeps it.
/// - A node of an earlier template is replaced, and its replacement starts first.
/// - The limit for nodes is checked once before all machines of a step, and the limits for resources before each.
///
/// Unlike Karpenter, it keeps a deleted NodePool until its last node is gone, and no grace period ever ends.
public struct KarpenterSimulation: MachineSimulation {
    public static let kinds: [ResourceKind] = [.nodePool, .nodeClaim, .pod, .podDisruptionBudget]

    /// Keyed by NodePool, oldest first.
    private var claims: [String: [SimulatedClaim]] = [:]
    private var seen: [String: SimulatedNodePool] = [:]
    private var count = 0

    public init() {}

    public mutating func act(on object: JSONValue, _ world: SimulatedWorld) async throws {
        if object["kind"]?.stringValue == ResourceKind.nodeClaim.kind,
            object[path: "metadata", "deletionTimestamp"] != nil,
            let name = object[path: "metadata", "labels", KarpenterKey.nodePool]?.stringValue
        {
            // Its NodePool may be gone.
            return try await drain(name, world)
        }
        guard let nodePool = SimulatedNodePool(object) else { return }
        try await drain(nodePool.name, world)
        if object[path: "metadata", "deletionTimestamp"] != nil {
            try await shrink(nodePool, to: 0, isForced: true, world)
            if claims[nodePool.name, default: []].isEmpty { try await world.release(nodePool.reference) }
            return
        }
        guard try await isMarked(nodePool, world) else { return }
        let earlier = seen.updateValue(nodePool, forKey: nodePool.name) ?? nodePool
        // Karpenter reads limits and template from one object, so it never pairs old limits with a new template.
        let limits = world.supply.limitsLag && earlier.template == nodePool.template ? earlier.limits : nodePool.limits
        let wanted = nodePool.replicas ?? world.supply.demand
        try await shrink(nodePool, to: wanted, isForced: nodePool.replicas != nil, world)
        for limits in [limits, nodePool.limits] { try await grow(nodePool, to: wanted, within: limits, world) }
        try await replace(nodePool, world)
        try await report(nodePool, world)
    }

    public mutating func end(_ objects: [JSONValue], _ world: SimulatedWorld) async throws {
        for claim in claims.values.joined() { try await claim.remove(world) }
        for nodePool in objects.compactMap(SimulatedNodePool.init) { try await world.release(nodePool.reference) }
    }

    /// The claims with a machine that does not drain. Only these count against limits.
    private func staying(in name: String) -> [SimulatedClaim] {
        claims[name, default: []].filter { $0.isLaunched && !$0.isDraining }
    }

    private mutating func update(_ claim: SimulatedClaim, in name: String) {
        claims[name] = claims[name]?.map { $0.name == claim.name ? claim : $0 }
    }

    // MARK: More machines

    /// How many machines the limits allow in one step, beside these.
    private func room(
        in nodePool: SimulatedNodePool, within limits: [String: Int], beside others: [SimulatedClaim],
        _ supply: SimulatedSupply
    ) -> Int {
        let nodes = limits["nodes"].map { max(0, $0 - others.count) } ?? .max
        let next = SimulatedClaim(named: "", of: nodePool, supply)
        guard nodes > 0, nodePool.replicas == nil, next.resources != nil else { return nodes }
        let rooms = next.capacity.compactMap { resource, each -> Int? in
            guard let most = limits[resource], each > 0 else { return nil }
            return max(0, most - others.reduce(0) { $0 + ($1.capacity[resource] ?? 0) }) / each
        }
        return rooms.min() ?? .max
    }

    /// Keeps one claim without a machine, with the reason, while the cloud has too few.
    private mutating func grow(
        _ nodePool: SimulatedNodePool, to wanted: Int, within limits: [String: Int], _ world: SimulatedWorld
    ) async throws {
        let name = nodePool.name
        // A static NodePool counts its draining nodes, too.
        let counted = nodePool.replicas == nil ? staying(in: name) : claims[name, default: []].filter(\.isLaunched)
        let allowed = min(
            wanted - staying(in: name).count, room(in: nodePool, within: limits, beside: counted, world.supply))
        let given = min(allowed, world.supply.machines.map { $0 - staying(in: name).count } ?? allowed)
        for _ in 0..<max(0, given) { try await launch(in: nodePool, world) }
        try await join(name, world)
        let pending = claims[name]?.first { !$0.isLaunched }
        if max(0, given) < allowed, pending == nil {
            try await addClaim(to: nodePool, isLaunched: false, world)
        } else if max(0, given) >= allowed, let pending {
            try await pending.remove(world)
            claims[name]?.removeAll { $0.name == pending.name }
        }
    }

    private mutating func launch(in nodePool: SimulatedNodePool, _ world: SimulatedWorld) async throws {
        guard var claim = claims[nodePool.name]?.first(where: { !$0.isLaunched && !$0.isDraining }) else {
            return try await addClaim(to: nodePool, isLaunched: true, world)
        }
        claim.isLaunched = true
        try await claim.report(world)
        update(claim, in: nodePool.name)
    }

    private mutating func addClaim(
        to nodePool: SimulatedNodePool, isLaunched: Bool, _ world: SimulatedWorld
    ) async throws {
        count += 1
        var claim = SimulatedClaim(named: "\(nodePool.name)-\(count)", of: nodePool, world.supply)
        claim.isLaunched = isLaunched
        try await claim.create(world)
        claims[nodePool.name, default: []].append(claim)
    }

    private mutating func join(_ name: String, _ world: SimulatedWorld) async throws {
        let own = staying(in: name)
        for var claim in own.prefix(world.supply.nodes ?? own.count) where !claim.hasJoined {
            claim.hasJoined = true
            try await claim.createNode(world)
            try await claim.report(world)
            update(claim, in: name)
        }
    }

    /// Replaces one drifted node, by as many as its GPUs need, if the limits have room for them without it.
    private mutating func replace(_ nodePool: SimulatedNodePool, _ world: SimulatedWorld) async throws {
        let name = nodePool.name
        let own = staying(in: name)
        let isWithinLimits = nodePool.limits.allSatisfy { resource, most in
            own.reduce(0) { $0 + (resource == "nodes" ? 1 : $1.capacity[resource] ?? 0) } <= most
        }
        guard nodePool.allowsDisruption, isWithinLimits, own.count == claims[name]?.count, world.supply.machines == nil
        else { return }
        for var old in own where old.hash != nodePool.hash || !nodePool.accepts(old.labels) {
            let each = max(1, SimulatedClaim(named: "", of: nodePool, world.supply).resources?.gpus ?? 1)
            let needed = nodePool.replicas == nil ? ((old.resources?.gpus ?? 1) + each - 1) / each : 1
            let others = nodePool.replicas == nil ? own.filter { $0.name != old.name } : own
            guard room(in: nodePool, within: nodePool.limits, beside: others, world.supply) >= needed,
                try await old.pods(world).allSatisfy({ $0.obstacle == nil })
            else { continue }
            old.isBeingReplaced = true
            try await old.report(world)
            for _ in 0..<needed { try await launch(in: nodePool, world) }
            try await join(name, world)
            try await world.delete(old.reference)
            return try await drain(name, world)
        }
    }

    // MARK: Fewer machines

    /// - Parameter isForced: whether nodes with pods go, too. Otherwise this is the consolidation of empty nodes.
    private mutating func shrink(
        _ nodePool: SimulatedNodePool, to count: Int, isForced: Bool, _ world: SimulatedWorld
    ) async throws {
        let name = nodePool.name
        var surplus =
            world.supply.drains && (isForced || nodePool.allowsDisruption) ? staying(in: name).count - count : 0
        for claim in staying(in: name).reversed() where surplus > 0 {
            if !isForced, try await !claim.pods(world).isEmpty { continue }
            try await world.delete(claim.reference)
            surplus -= 1
        }
        for claim in claims[name, default: []] where count == 0 && !claim.isLaunched {
            try await world.delete(claim.reference)
        }
        try await drain(name, world)
    }

    /// Removes the deleted claims whose pods are gone.
    private mutating func drain(_ name: String, _ world: SimulatedWorld) async throws {
        guard claims[name]?.isEmpty == false else { return }
        let stored = try await world.access.list(.nodeClaim, in: "", labelled: "\(KarpenterKey.nodePool)=\(name)")
        let alive = stored.filter { $0[path: "metadata", "deletionTimestamp"] == nil }
        let names = Set(alive.compactMap { $0[path: "metadata", "name"]?.stringValue })
        for var claim in claims[name, default: []] where !names.contains(claim.name) {
            claim.isDraining = true
            update(claim, in: name)
            guard world.supply.drains || !claim.isLaunched, try await claim.evictPods(world) else { continue }
            try await claim.remove(world)
            claims[name]?.removeAll { $0.name == claim.name }
        }
    }

    // MARK: The NodePool

    /// Whether it has the finalizer and the hash of its template. Writing them starts the next step.
    private func isMarked(_ nodePool: SimulatedNodePool, _ world: SimulatedWorld) async throws -> Bool {
        let metadata = nodePool.json["metadata"]
        if metadata?["finalizers"]?.arrayValue?.isEmpty == false,
            metadata?[path: "annotations", KarpenterKey.templateHash]?.stringValue == nodePool.hash
        {
            return true
        }
        let patch: JSONValue = [
            "metadata": [
                "finalizers": [.string(SimulatedClaim.finalizer)],
                "annotations": [KarpenterKey.templateHash: .string(nodePool.hash)],
            ]
        ]
        _ = try await world.access.merge(nodePool.reference, patch, into: .object)
        return false
    }

    private func report(_ nodePool: SimulatedNodePool, _ world: SimulatedWorld) async throws {
        let status: JSONObject = [
            "nodes": .integer(Int64(staying(in: nodePool.name).count)),
            "conditions": .array(
                ["ValidationSucceeded", "NodeClassReady", "Ready"].map {
                    world.condition($0, true, of: nodePool.json)
                }),
        ]
        guard !JSONValue.object(status).isSameStatus(as: nodePool.json["status"]) else { return }
        try await world.setStatus(of: nodePool.reference, status)
    }
}
