import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Providers

/// A pool beside an autoscaler, with the decisions of the controller and none of its requests.
private struct RemovalWorld {
    struct Node {
        var machine: Fleet.Machine
        var pod: JSONValue?
        /// The lease that was running when it started, if the pool had no room for it without leases.
        var lease: String?
        /// When its pod was told, and for how long it must then keep running.
        var notice: (since: Timestamp, length: Duration)?
    }

    var random: SeededGenerator
    var now = Timestamp(seconds: 1_000_000)
    var status = GPUNodePoolStatus()
    var nodes: [Node] = []
    var isHalted = false
    /// Since when the pool has been too large, without a halt or a blocking pod.
    var surplusSince: Timestamp?
    var terms: [String: LeaseTerm] = [:]
    /// Every node that an approver has been shown.
    var approved: Set<String> = []
    var counter = 0
    var drains = (approved: 0, noticed: 0, leased: 0)

    static let step = Duration.seconds(30)

    init(seed: UInt64) {
        random = SeededGenerator(seed: seed)
        let spec = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = .limits
            $0.floor = 0
        }.spec
        status.admittedBy = AdmittedBy()
        status.admit(spec, broughtBy: nil, at: now)
    }

    var size: Int { status.admitted?.desiredReplicas ?? 0 }

    var pods: [String: NodePods] {
        Dictionary(
            uniqueKeysWithValues: nodes.map { node in
                (node.machine.name, .known([node.pod.flatMap { NodePod($0, budgets: [], at: now) }].compactMap(\.self)))
            })
    }

    mutating func chance(_ percent: Int) -> Bool { Int.random(in: 0..<100, using: &random) < percent }

    mutating func name(_ prefix: String) -> String {
        counter += 1
        return "\(prefix)-\(1_000 + counter)"
    }

    mutating func newPod() -> JSONValue {
        let gpus = Int.random(in: 1...8, using: &random)
        let annotations: JSONValue = chance(5) ? [KarpenterKey.doNotDisrupt: "true"] : [:]
        return [
            "metadata": ["name": .string(name("pod")), "namespace": "ml", "annotations": annotations],
            "spec": ["containers": [["resources": ["limits": ["nvidia.com/gpu": gpus.json]]]]],
            "status": ["phase": "Running", "startTime": .string(now.description)],
        ]
    }

    mutating func launch() {
        let name = name("node")
        let machine = Fleet.Machine(
            reference: ResourceReference(kind: .nodeClaim, key: ObjectKey(name: name)), uid: name, node: name,
            created: now, isReady: true, state: .current)
        let isLeased = nodes.count >= status.withoutLeases?.desiredReplicas ?? 0
        nodes.append(Node(machine: machine, pod: newPod(), lease: isLeased ? status.activeLeases.last?.taskUID : nil))
    }

    /// What people, agents, pods and the provider do in one step.
    mutating func disturb() {
        let tainted = Set(status.leaving.filter(\.isChosen).map(\.name))
        for index in nodes.indices {
            if nodes[index].pod != nil, chance(1) {
                (nodes[index].pod, nodes[index].notice) = (nil, nil)
            } else if nodes[index].pod == nil, !tainted.contains(nodes[index].machine.name), chance(30) {
                nodes[index].pod = newPod()
            }
        }
        // A sync can raise the provider's limit for a moment.
        if nodes.count < size ? chance(50) : chance(1) && chance(30) { launch() }
        if chance(isHalted ? 5 : 1) { isHalted.toggle() }
        if chance(1) { toggleClosure() }
        guard !isHalted else { return }
        if chance(2) { resize() }
        if chance(3), status.activeLeases.isEmpty { lease() }
    }

    mutating func toggleClosure() {
        guard status.closure(by: "guard") == nil else { return status = status.opened(from: "guard", at: now) }
        var closure = ScaleDown()
        (closure.reason, closure.policy, closure.until) = (.budgetExhausted, "guard", now + .seconds(86_400))
        status = status.closed(by: closure, at: now)
    }

    mutating func resize() {
        guard let before = status.withoutLeases else { return }
        var after = before
        after.replicas = Int.random(in: 0...5, using: &random)
        let shown = EvictionSurvey(from: before, to: after, of: status)?
            .evictions(among: nodes.map(\.machine), with: pods, at: now)
        status.admittedBy?.at = now
        let isApproved = chance(50)
        status.admittedBy?.drains = isApproved ? shown?.nodeNames ?? [] : []
        status.admit(after, broughtBy: nil, at: now)
    }

    mutating func lease() {
        var lease = ActiveLease()
        lease.taskUID = name("task")
        lease.task = "ml/\(lease.taskUID)"
        lease.replicas = size + Int.random(in: 1...3, using: &random)
        (lease.from, lease.until) = (now, now + .seconds(Int.random(in: 2...60, using: &random) * 60))
        terms[lease.taskUID] = lease.term
        status.take(lease, at: now)
    }

    /// One reconcile. It remembers nothing but the status, as after a restart.
    mutating func reconcile(_ seed: Comment) throws {
        status = try GPUNodePoolStatus(json: status.json)
        _ = status.endLeases(at: now)
        var removal = RemovalTerms(of: status)
        removal.foreseen = status.endOfLeases(at: now)
        removal.halt = isHalted ? "halted" : nil
        let departures = Departures(
            of: Fleet(machines: nodes.map(\.machine), removesSurplus: true), admitted: try #require(status.admitted),
            terms: removal, isTemplateWritten: true, after: status.leaving, at: now)
        let read = departures.nodesToRead
        let due = Set(status.leaving.filter { $0.drainAt.map { $0 <= now } ?? false }.map(\.uid))
        status.leaving = departures.leaving(with: pods.filter { read.contains($0.key) })
        for index in nodes.indices {
            guard status.leaving.first(where: { $0.uid == nodes[index].machine.uid })?.noticeUntil != nil else {
                nodes[index].notice = nil
                continue
            }
            // The notice of a node that started during a lease is the last tenth of that lease.
            let term = status.activeLeases.compactMap(\.term).first { $0.from <= nodes[index].machine.created }
            let length = term.map { $0.until - $0.warning } ?? GPUNodePoolSpec.defaultNotice
            nodes[index].notice = nodes[index].notice ?? (now, length)
        }
        let deleted = status.leaving.filter { due.contains($0.uid) && $0.drainAt.map { $0 <= now } ?? false }
        for node in nodes where deleted.contains(where: { $0.uid == node.machine.uid }) {
            try check(drainOf: node, seed)
        }
        nodes.removeAll { node in deleted.contains { $0.uid == node.machine.uid } }
        #expect(deleted.isEmpty || nodes.count >= size, "only the surplus is removed; \(seed)")
        checkOvershoot(hasDeleted: !deleted.isEmpty, seed)
    }

    mutating func check(drainOf node: Node, _ seed: Comment) throws {
        guard let pod = node.pod else { return }
        #expect(!isHalted, "a halt pauses drains; \(seed)")
        #expect(NodePod(pod, budgets: [], at: now)?.obstacle == nil, "a protected pod keeps its node; \(seed)")
        let notice = try #require(node.notice, seed)
        if now - notice.since >= notice.length {
            drains.noticed += 1
        } else {
            #expect(approved.contains(node.machine.name), "no approval and no full notice; \(seed)")
            drains.approved += 1
        }
        guard let start = status.scaling.first?.leasedSince else { return }
        drains.leased += 1
        let staying = nodes.filter { other in !status.leaving.contains { $0.uid == other.machine.uid } }
        let brought = staying.filter { $0.lease.flatMap { terms[$0] }?.from == start }
        let isOlder = node.machine.created < start && notice.since > start && !hasShrunk(since: start)
        #expect(!isOlder || brought.isEmpty, "\(node.machine.name) ran before the lease; \(seed)")
    }

    /// Whether something other than the end of a lease has lowered the pool, too.
    func hasShrunk(since start: Timestamp) -> Bool {
        status.scaling.contains { $0.at ?? now >= start && $0.leasedSince == nil && $0.to < $0.from }
            || status.admittedBy?.at ?? start > start
    }

    /// A surplus costs for one notice, and for the two reconciles that start it and end it.
    mutating func checkOvershoot(hasDeleted: Bool, _ seed: Comment) {
        let isBlocked = isHalted || status.leaving.contains { $0.heldBy != nil }
        let changed = status.scaling.first?.at == now || nodes.last?.machine.created == now
        guard nodes.count > size, !isBlocked else { return surplusSince = nil }
        if changed || hasDeleted || surplusSince == nil { surplusSince = now }
        #expect(now - (surplusSince ?? now) <= GPUNodePoolSpec.defaultNotice + Self.step * 2, "overshoot; \(seed)")
    }
}

@Suite("Node removal under random changes")
struct RemovalPropertyTests {
    @Test("no busy node is drained without an approval or a full notice, and a lease takes back its own nodes")
    func sequences() throws {
        var total = (approved: 0, noticed: 0, leased: 0)
        // The fixed seeds have rare cases: two notices that overlap, and a lease that keeps the nodes of an earlier one.
        for start in [480_960_570, 409_343_321] + (0..<28).map({ _ in SeededGenerator().seed }) {
            var world = RemovalWorld(seed: start)
            let seed: Comment = "seed \(world.random.seed)"
            for _ in 0..<400 {
                world.now = world.now + RemovalWorld.step
                world.disturb()
                world.approved.formUnion(world.status.admittedBy?.drains ?? [])
                try world.reconcile(seed)
            }
            total.approved += world.drains.approved
            total.noticed += world.drains.noticed
            total.leased += world.drains.leased
        }
        #expect(total.approved > 0 && total.noticed > 0 && total.leased > 0, "each kind of drain happened: \(total)")
    }
}
