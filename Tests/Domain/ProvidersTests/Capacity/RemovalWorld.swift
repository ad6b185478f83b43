import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Providers

/// A pool beside an autoscaler, with the decisions of the controller and none of its requests.
struct RemovalWorld {
    struct Node {
        var machine: Fleet.Machine
        var pod: JSONValue?
        /// The lease that was running when it started, if the pool had no room for it without leases.
        var lease: String?
        /// When its pod was told, and for how long it must then keep running.
        var notice: (since: Timestamp, length: Duration)?
    }

    enum Outcome: CaseIterable { case approved, noticed, leased, deleted, closedByBudget, ranWithoutPrice }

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
    var lastReconcile = Timestamp(seconds: 0)
    var outcomes: [Outcome: Int] = [:]
    var money = RemovalBudget()
    /// For how many more steps no controller runs.
    var downSteps = 0
    var isDeleted = false
    /// When the pods of a deleted pool were told.
    var noticeOfAll: Timestamp?

    static let step = Duration.seconds(30)
    /// A notice, and the reconciles that count, close, start it and end it.
    static let removalTime = GPUNodePoolSpec.defaultNotice + step * 4

    init(seed: UInt64) {
        random = SeededGenerator(seed: seed)
        let spec = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = .limits
            $0.floor = 0
        }.spec
        status.admittedBy = AdmittedBy()
        status.admit(spec, broughtBy: nil, at: now)
        money.ledger.through = now
        money.limit = Money(Int64.random(in: 200...900, using: &random))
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
        if nodes.count >= size { money.excuse(nodes: 1, for: Self.removalTime) }
        let isLeased = nodes.count >= status.withoutLeases?.desiredReplicas ?? 0
        nodes.append(Node(machine: machine, pod: newPod(), lease: isLeased ? status.activeLeases.last?.taskUID : nil))
    }

    /// What people, agents, pods and the provider do in one step.
    mutating func disturb() {
        let tainted = Set(status.leaving.filter(\.isChosen).map(\.name))
        for index in nodes.indices {
            if nodes[index].pod != nil, chance(1) {
                (nodes[index].pod, nodes[index].notice) = (nil, nil)
            } else if nodes[index].pod == nil, !isDeleted, !tainted.contains(nodes[index].machine.name), chance(30) {
                nodes[index].pod = newPod()
            }
        }
        if downSteps > 0 { downSteps -= 1 } else if chance(1) { downSteps = Int.random(in: 1...20, using: &random) }
        // A sync can raise the provider's limit for a moment.
        if !isDeleted, nodes.count < size ? chance(50) : chance(1) && chance(30) { launch() }
        if chance(isHalted ? 5 : 1) { toggleHalt() }
        if chance(1) { editBudget() }
        if chance(money.isListed ? 1 : 5) { editPrices() }
        guard !isHalted, !isDeleted, downSteps == 0 else { return }
        if chance(1), chance(10) {
            (isDeleted, status.isDeletionApproved) = (true, chance(50))
            if status.isDeletionApproved == true { approved.formUnion(nodes.map(\.machine.name)) }
            for index in nodes.indices { nodes[index].notice = nil }
            return
        }
        if chance(2) { resize() }
        if chance(3), status.activeLeases.isEmpty { lease() }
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
        let closing = isDeleted ? nil : try followBudget(seed)
        var removal = RemovalTerms(of: status)
        removal.foreseen = [status.endOfLeases(at: now), closing].compactMap(\.self)
            .min { ($0.at, $0.size) < ($1.at, $1.size) }
        removal.halt = isHalted ? "halted" : nil
        if isDeleted { return try delete(removal.removingAll(of: status, isDeleted: true), seed) }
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

    /// The provider's object takes all nodes with it.
    mutating func delete(_ terms: RemovalTerms, _ seed: Comment) throws {
        var empty = try #require(status.admitted)
        empty.replicas = 0
        guard
            let shrink = DelayedShrink(of: nodes.map(\.machine), admitted: empty, written: .max, terms: terms, at: now)
        else { return }
        let step = shrink.step(with: pods, after: status.leaving)
        status.leaving = step.leaving
        let isAnnounced = step.leaving.contains { $0.noticeUntil != nil }
        noticeOfAll = isAnnounced ? noticeOfAll ?? now : nil
        guard step.size == 0 else { return }
        for node in nodes where node.pod != nil {
            #expect(!isHalted, "a halt pauses drains; \(seed)")
            let hadNotice = now - (noticeOfAll ?? now) >= GPUNodePoolSpec.defaultNotice
            #expect(hadNotice || approved.contains(node.machine.name), "no approval and no full notice; \(seed)")
            outcomes[.deleted, default: 0] += 1
        }
        nodes = []
    }

    mutating func check(drainOf node: Node, _ seed: Comment) throws {
        guard let pod = node.pod else { return }
        #expect(!isHalted, "a halt pauses drains; \(seed)")
        #expect(NodePod(pod, budgets: [], at: now)?.obstacle == nil, "a protected pod keeps its node; \(seed)")
        let notice = try #require(node.notice, seed)
        if now - notice.since >= notice.length {
            outcomes[.noticed, default: 0] += 1
        } else {
            #expect(approved.contains(node.machine.name), "no approval and no full notice; \(seed)")
            outcomes[.approved, default: 0] += 1
        }
        guard let start = status.scaling.first?.leasedSince else { return }
        outcomes[.leased, default: 0] += 1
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
        defer { lastReconcile = now }
        if now - lastReconcile > Self.step { surplusSince = nil }
        let isBlocked = isHalted || status.leaving.contains { $0.heldBy != nil }
        let changed = status.scaling.first?.at == now || nodes.last?.machine.created == now
        guard nodes.count > size, !isBlocked else { return surplusSince = nil }
        if changed || hasDeleted || surplusSince == nil { surplusSince = now }
        #expect(now - (surplusSince ?? now) <= GPUNodePoolSpec.defaultNotice + Self.step * 2, "overshoot; \(seed)")
    }
}
