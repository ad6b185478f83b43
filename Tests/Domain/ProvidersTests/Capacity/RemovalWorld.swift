import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Providers

/// A pool beside an autoscaler, with the decisions of the controller and none of its requests.
struct RemovalWorld {
    struct Pod {
        var name: String
        var kind: String
        var owner: String
        var gpus: Int
        var started: Timestamp
        var isProtected: Bool
        /// When it was told, and for how long it must then keep running.
        var notice: (since: Timestamp, length: Duration, wasSeen: Bool)?

        var json: JSONValue {
            let annotations: JSONValue = isProtected ? [KarpenterKey.doNotDisrupt: "true"] : [:]
            let reference: JSONValue = ["kind": kind.json, "name": owner.json, "uid": owner.json, "controller": true]
            let metadata: JSONValue = [
                "name": name.json, "namespace": "ml", "annotations": annotations, "labels": ["app": owner.json],
                "ownerReferences": kind == "Pod" ? [] : [reference],
            ]
            return [
                "metadata": metadata,
                "spec": ["containers": [["resources": ["limits": ["nvidia.com/gpu": gpus.json]]]]],
                "status": ["phase": "Running", "startTime": .string(started.description)],
            ]
        }
    }

    struct Node {
        var machine: Fleet.Machine
        var pods: [Pod]
        /// The lease that was running when it started, if the pool had no room for it without leases.
        var lease: String?
    }

    enum Outcome: CaseIterable {
        case approved, noticed, leased, deleted, closedByBudget, ranWithoutPrice
        case unseenAfterApproval, jobOnSeveralNodes, heldByDisruptionBudget, paused, staticShrink
    }

    var random: SeededGenerator
    var now = Timestamp(seconds: 1_000_000)
    var status = GPUNodePoolStatus()
    var nodes: [Node] = []
    var isHalted = false
    /// Since when the pool has been too large, without a halt or a blocking pod.
    var surplusSince: Timestamp?
    var terms: [String: LeaseTerm] = [:]
    /// The GPUs of each owner that an approver has seen, by node.
    var seen: [String: [String: Int]] = [:]
    var waiting: WaitingResize?
    /// The busy nodes of the plan that was admitted in this step, if nothing else removes nodes.
    var planned: Set<String>?
    let isStatic: Bool
    var staticReplicas = 0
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
        isStatic = seed % 3 == 0
        let spec = CapacityFixture.karpenter {
            $0.provider.karpenter?.sizing = seed % 3 == 0 ? .fixed : .limits
            $0.floor = 0
        }.spec
        status.admittedBy = AdmittedBy()
        status.admit(spec, broughtBy: nil, at: now)
        money.ledger.through = now
        money.limit = Money(Int64.random(in: 200...900, using: &random))
    }

    var size: Int { status.admitted?.desiredReplicas ?? 0 }

    /// It allows one eviction among the replicas in each step.
    static let disruptionBudget: JSONValue = [
        "metadata": ["name": "web"], "spec": ["selector": ["matchLabels": ["app": "web"]]],
        "status": ["disruptionsAllowed": 1],
    ]

    var pods: [String: NodePods] {
        let found = nodes.map { node in
            let pods = node.pods.compactMap { NodePod($0.json, budgets: [Self.disruptionBudget], at: now) }
            return (node.machine.name, NodePods.known(pods))
        }
        return Dictionary(uniqueKeysWithValues: found).completingGroups(with: [])
    }

    mutating func chance(_ percent: Int) -> Bool { Int.random(in: 0..<100, using: &random) < percent }

    mutating func name(_ prefix: String) -> String {
        counter += 1
        return "\(prefix)-\(1_000 + counter)"
    }

    mutating func launch() {
        let name = name("node")
        let machine = Fleet.Machine(
            reference: ResourceReference(kind: .nodeClaim, key: ObjectKey(name: name)), uid: name, node: name,
            created: now, isReady: true, state: .current)
        if nodes.count >= size { money.excuse(nodes: 1, for: Self.removalTime) }
        let isLeased = nodes.count >= status.withoutLeases?.desiredReplicas ?? 0
        let pod = newPod()
        nodes.append(Node(machine: machine, pods: [pod], lease: isLeased ? status.activeLeases.last?.taskUID : nil))
    }

    mutating func forgetNotices() {
        for index in nodes.indices { for place in nodes[index].pods.indices { nodes[index].pods[place].notice = nil } }
    }

    /// One reconcile. It remembers nothing but the status, as after a restart.
    mutating func reconcile(_ seed: Comment) throws {
        defer { planned = nil }
        status = try GPUNodePoolStatus(json: status.json)
        _ = status.endLeases(at: now)
        // After an outage, the pool can be reconciled before the ledger has seen an edit of the budget.
        let isLedgerLate = now - lastReconcile > Self.step
        let closing = isDeleted || isStatic || isLedgerLate ? nil : try followBudget(seed)
        var removal = RemovalTerms(of: status, in: "ml")
        let foreseen =
            isLedgerLate ? status.end(by: money.ledger.closings, of: money.policy, in: "ml", at: now) : closing
        removal.foreseen = [status.endOfLeases(at: now), foreseen].compactMap(\.self)
            .min { ($0.at, $0.size) < ($1.at, $1.size) }
        removal.halt = isHalted ? "halted" : nil
        removal.request = waiting.map { KeepRequest("an edit", size: $0.after.desiredReplicas) }
        if isHalted { status.endDrainApproval() }
        if isDeleted { return try delete(removal.removingAll(isDeleted: true), seed) }
        let (spec, fleet) = (try #require(status.admitted), Fleet(machines: nodes.map(\.machine), removesSurplus: true))
        func departures(after earlier: [LeavingNode]) -> Departures {
            Departures(of: fleet, admitted: spec, terms: removal, isTemplateWritten: true, after: earlier, at: now)
        }
        let first = departures(after: status.leaving)
        let read = pods.filter { [names = first.nodesToRead] in names.contains($0.key) }
        let due = Set(status.leaving.filter { $0.drainAt.map { $0 <= now } ?? false }.map(\.uid))
        status.leaving = first.leaving(with: read)
        if !first.hasNodesToRemove { status.endDrainApproval() }
        if let planned, removal.foreseen == nil, status.scaleDowns.isEmpty {
            let busy = Set(status.leaving.filter { $0.podCount != nil }.map(\.name))
            #expect(busy == planned, "the nodes of the plan are removed; \(seed)")
        }
        recordNotices()
        let last = departures(after: status.leaving)
        let isInDoubt = status.hasOutdatedClosing(under: PolicySet([money.policy])) { _ in money.ledger.closings }
        var deleted: [Node] = []
        for node in nodes where due.contains(node.machine.uid) && !isInDoubt {
            let evicting = deleted.flatMap { $0.machine.pods(in: read).pods }
            switch last.objection(toDeleting: node.machine, with: read, beside: evicting) {
            case nil: deleted.append(node)
            case .blocked(let reason):
                if let index = status.leaving.firstIndex(where: { $0.uid == node.machine.uid }) {
                    status.leaving[index].heldBy = reason
                }
            case .notDue: break
            }
        }
        if status.leaving.contains(where: { $0.heldBy?.contains("Disruption") == true }) {
            count(.heldByDisruptionBudget)
        }
        if status.leaving.contains(where: { $0.pausedBy != nil }) { count(.paused) }
        #expect(deleted.flatMap(\.pods).count { $0.owner == "web" } <= 1, "the disruption budget holds; \(seed)")
        for node in deleted { try check(drainOf: node, seed) }
        nodes.removeAll { node in deleted.contains { $0.machine.uid == node.machine.uid } }
        #expect(deleted.isEmpty || nodes.count >= size, "only the surplus is removed; \(seed)")
        let isCorrected = money.ledger.closings.allSatisfy {
            !$0.isClosed || $0.amount.map { money.limit > $0 } != false
        }
        #expect(
            deleted.isEmpty || !isCorrected || nodes.count >= status.whenOpen?.desiredReplicas ?? 0,
            "a corrected budget drains nothing; \(seed)")
        let observed = CapacityObservation(
            capabilities: ProviderCapabilities(), target: ["spec": ["replicas": staticReplicas.json]],
            machines: nodes.map { _ in [:] }, nodes: [])
        staticReplicas = KarpenterProvider.staticReplicas(admitted: size, observed)
        checkOvershoot(hasDeleted: !deleted.isEmpty, seed)
    }

    mutating func count(_ outcome: Outcome) { outcomes[outcome, default: 0] += 1 }

    mutating func recordNotices() {
        for index in nodes.indices {
            let isTold = status.leaving.first { $0.uid == nodes[index].machine.uid }?.noticeUntil != nil
            // The notice of a node that started during a lease is the last tenth of that lease.
            let term = status.activeLeases.compactMap(\.term).first { $0.from <= nodes[index].machine.created }
            for (place, pod) in nodes[index].pods.enumerated() {
                let members = nodes.flatMap(\.pods).filter { pod.kind == "Job" && $0.owner == pod.owner }
                let own = term.flatMap { term in members.allSatisfy { $0.started >= term.from } ? term : nil }
                let length = own.map { $0.until - $0.warning } ?? GPUNodePoolSpec.defaultNotice
                nodes[index].pods[place].notice =
                    isTold ? pod.notice ?? (now, length, isSeen(pod, on: nodes[index])) : nil
            }
        }
    }

    func isSeen(_ pod: Pod, on node: Node) -> Bool {
        seen[node.machine.name]?[pod.owner] ?? 0 >= lostGPUs(of: pod, among: node.pods)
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
        for node in nodes where !node.pods.isEmpty {
            #expect(!isHalted, "a halt pauses drains; \(seed)")
            let hadNotice = now - (noticeOfAll ?? now) >= GPUNodePoolSpec.defaultNotice
            #expect(
                hadNotice || node.pods.allSatisfy { isSeen($0, on: node) }, "no approval and no full notice; \(seed)")
            outcomes[.deleted, default: 0] += 1
        }
        nodes = []
    }

    mutating func check(drainOf node: Node, _ seed: Comment) throws {
        guard let notice = node.pods.first?.notice else { return #expect(node.pods.isEmpty, "no notice; \(seed)") }
        #expect(!isHalted, "a halt pauses drains; \(seed)")
        if isStatic { count(.staticShrink) }
        for pod in node.pods {
            #expect(!pod.isProtected, "a protected pod keeps its node; \(seed)")
            let notice = try #require(pod.notice, seed)
            if lostGPUs(of: pod, among: node.pods) > node.pods.reduce(0, { $0 + $1.gpus }) { count(.jobOnSeveralNodes) }
            if now - notice.since >= notice.length {
                count(seen[node.machine.name] != nil && !notice.wasSeen ? .unseenAfterApproval : .noticed)
            } else {
                #expect(notice.wasSeen, "\(pod.name) had no approval and no full notice; \(seed)")
                count(.approved)
            }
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
        let isBlocked = isHalted || status.leaving.contains { $0.heldBy != nil || $0.pausedBy != nil }
        let changed = status.scaling.first?.at == now || nodes.last?.machine.created == now
        guard nodes.count > size, !isBlocked else { return surplusSince = nil }
        if changed || hasDeleted || surplusSince == nil { surplusSince = now }
        #expect(now - (surplusSince ?? now) <= GPUNodePoolSpec.defaultNotice + Self.step * 2, "overshoot; \(seed)")
    }
}
