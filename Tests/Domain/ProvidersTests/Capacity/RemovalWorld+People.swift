import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Gate
@testable import Providers

/// A resize that waits for its approver while pods come and go.
struct WaitingResize {
    var after: GPUNodePoolSpec
    var terms: PlanTerms?
    /// What the approver has read: the GPUs of each owner on each node. It is taken from the pods, and not from the plan.
    var read: [String: [String: Int]]?
}

/// What people, agents and pods do.
extension RemovalWorld {
    /// A single pod, a replica under a disruption budget, or a part of a Job, which can have pods on other nodes.
    mutating func newPod() -> Pod {
        let name = name("pod")
        let jobs = nodes.flatMap(\.pods).filter { $0.kind == "Job" }.map(\.owner)
        let kind = chance(25) ? "ReplicaSet" : chance(70) ? "Job" : "Pod"
        let job = (chance(50) ? jobs.randomElement(using: &random) : nil) ?? self.name("job")
        return Pod(
            name: name, kind: kind, owner: kind == "Job" ? job : kind == "Pod" ? name : "web",
            gpus: Int.random(in: 1...4, using: &random), started: now, isProtected: chance(4))
    }

    mutating func disturb() {
        let tainted = Set(status.leaving.filter(\.isChosen).map(\.name))
        for index in nodes.indices {
            if !nodes[index].pods.isEmpty, chance(waiting == nil ? 2 : 10) { nodes[index].pods.removeFirst() }
            let hasRoom = nodes[index].pods.isEmpty ? chance(30) : nodes[index].pods.count == 1 && chance(3)
            if hasRoom, !isDeleted, !tainted.contains(nodes[index].machine.name) {
                let pod = newPod()
                nodes[index].pods.append(pod)
            }
        }
        if downSteps > 0 { downSteps -= 1 } else if chance(1) { downSteps = Int.random(in: 1...40, using: &random) }
        if !isDeleted { provide() }
        if chance(isHalted ? 5 : 1) { toggleHalt() }
        // These edits need no controller.
        if !isStatic, chance(downSteps > 0 ? 5 : 1) { editBudget() }
        if chance(money.isListed ? 1 : 5) { editPrices() }
        if waiting == nil, !isDeleted, chance(status.leaving.isEmpty ? 2 : 4), var after = status.withoutLeases {
            after.replicas = Int.random(in: 0...5, using: &random)
            waiting = WaitingResize(after: after)
        }
        guard !isHalted, !isDeleted, downSteps == 0 else { return }
        if chance(1), chance(10) { return deletePool() }
        decide()
        if chance(3), status.activeLeases.isEmpty { lease() }
    }

    /// Plans again, as the controller does before each decision. The approver reads one of these plans, and answers later.
    private mutating func decide() {
        guard var resize = waiting, let before = status.withoutLeases else { return }
        let shown = plan(from: before, to: resize.after)
        let terms = Self.terms(of: shown)
        resize.terms = resize.terms.map(terms.continuing) ?? terms
        if resize.read == nil, chance(50) { resize.read = owners(on: shown?.nodeNames ?? []) }
        waiting = resize
        if chance(2) { return waiting = nil }
        guard chance(20) else { return }
        // A node above the old size leaves with or without the resize, so the plan does not list it.
        let hasSurplus = nodes.count > size
        admit(resize.read == nil ? nil : resize.terms, read: resize.read)
        status.admit(resize.after, broughtBy: nil, at: now)
        waiting = nil
        planned =
            status.activeLeases.isEmpty && status.leaving.isEmpty && !hasSurplus ? Set(shown?.nodeNames ?? []) : nil
    }

    private mutating func deletePool() {
        guard let before = status.withoutLeases else { return }
        let shown = chance(50) ? plan(from: before, to: nil) : nil
        admit(Self.terms(of: shown), read: owners(on: shown?.nodeNames ?? []))
        isDeleted = true
        waiting = nil
        forgetNotices()
    }

    private mutating func admit(_ terms: PlanTerms?, read: [String: [String: Int]]?) {
        status.admittedBy?.at = now
        status.admittedBy?.drains = terms?.drains.first?.nodes ?? []
        status.admittedBy?.drainedWork = terms?.drains.first?.work ?? []
        for (node, owners) in read ?? [:] { seen[node, default: [:]].merge(owners, uniquingKeysWith: max) }
    }

    private func plan(from before: GPUNodePoolSpec, to after: GPUNodePoolSpec?) -> PlannedEvictions? {
        EvictionSurvey(from: before, to: after, of: status, at: now)?
            .evictions(among: nodes.map(\.machine), with: pods, at: now)
    }

    private static func terms(of evictions: PlannedEvictions?) -> PlanTerms {
        var plan = PlanStatus()
        plan.changes = [PlannedChange()]
        plan.changes[0].evictions = evictions
        return PlanTerms(of: plan, intent: "", rules: [])
    }

    /// A plan lists the nodes and the owners side by side, so a reader has seen each of these owners on each of these nodes.
    private func owners(on names: [String]) -> [String: [String: Int]] {
        let listed = nodes.filter { names.contains($0.machine.name) }.flatMap(\.pods)
        let gpus = Dictionary(listed.map { ($0.owner, lostGPUs(of: $0, among: listed)) }) { first, _ in first }
        return Dictionary(uniqueKeysWithValues: names.map { ($0, gpus) })
    }

    /// A Job loses all its pods.
    func lostGPUs(of pod: Pod, among evicted: [Pod]) -> Int {
        (pod.kind == "Job" ? nodes.flatMap(\.pods) : evicted).filter { $0.owner == pod.owner }.reduce(0) {
            $0 + $1.gpus
        }
    }

    private mutating func lease() {
        var lease = ActiveLease()
        lease.taskUID = name("task")
        lease.task = "ml/\(lease.taskUID)"
        lease.replicas = size + Int.random(in: 1...3, using: &random)
        lease.from = now
        lease.until = now + .seconds(Int.random(in: 2...60, using: &random) * 60)
        terms[lease.taskUID] = lease.term
        status.take(lease, at: now)
        planned = nil
    }

    /// Karpenter launches nodes up to the limit, and chooses nodes itself above the replicas of a static NodePool.
    private mutating func provide() {
        guard isStatic else {
            // A sync can raise the provider's limit for a moment.
            if nodes.count < size ? chance(50) : chance(1) && chance(30) { launch() }
            return
        }
        #expect(nodes.count <= staticReplicas, "Karpenter would choose a node; seed \(random.seed)")
        if nodes.count < min(staticReplicas, size), chance(50) { launch() }
    }
}
