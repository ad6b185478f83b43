import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@testable import Gate

/// Runs random workloads, and keeps its own sum over their pods, which shares no code with the product's.
private struct Simulation {
    struct Pod {
        let name: String
        let spec: JSONValue
        let gpus: Int
        let node: String
        let owner: WorkloadID?
        let from: Timestamp
    }

    struct Workload {
        let id: WorkloadID
        let gpus: Int
        let selector: JSONObject
        var replicas: Int
        var most: Int?
        var isWaiting = false
        var queue: String?
        var pods: [Pod] = []

        var spec: JSONValue {
            id.kind == .job
                ? PodWorld.job(gpus: gpus, isSuspended: isWaiting) : PodWorld.replicas(replicas, gpus: gpus, selector)
        }

        var link: WorkloadID { WorkloadID(PodWorld.replicaSet, id.name) }
    }

    static let limit = 24
    static let quota = 6

    var random: SeededGenerator
    var world = PodWorld { $0.bounds?.maxGPUs = limit }
    var all: [Workload] = []
    /// Changes that were admitted, and are not stored yet.
    var unwritten: [Workload] = []
    /// In USD times seconds per hour.
    var truth = 0
    var names = 0
    var decisions: Set<Decision> = []

    init(seed: UInt64) {
        random = SeededGenerator(seed: seed)
        world.setQuota(Self.quota)
    }

    var pods: [Pod] { all.flatMap(\.pods) }
    var gpusOutsidePools: Int { pods.filter { $0.node != "pooled" }.reduce(0) { $0 + $1.gpus } }

    mutating func pick(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &random) }

    mutating func name() -> String {
        names += 1
        return "w\(names)"
    }

    mutating func wait() {
        let seconds = pick(1...600)
        truth += seconds * pods.reduce(0) { $0 + $1.gpus * (PodWorld.perGPU[$1.node] ?? 0) }
        world.now = world.now + .seconds(seconds)
    }

    mutating func newWorkload(of kinds: [TargetKind]) -> Workload {
        let kind = kinds[pick(0...kinds.count - 1)]
        let isFree = kind != .job && pick(0...2) == 0
        var workload = Workload(
            id: WorkloadID(kind, name()), gpus: isFree ? 1 : pick(1...4), selector: isFree ? [:] : PodWorld.onBig,
            replicas: kind == .job ? 1 : pick(1...3))
        if kind == .job, pick(0...1) == 0 { (workload.queue, workload.isWaiting) = ("main", true) }
        return workload
    }

    mutating func observe(_ workload: Workload) {
        if workload.id.kind != PodWorld.undefined { world.set(workload.id, workload.spec, queue: workload.queue) }
        if workload.id.kind == PodWorld.deployment { world.set(workload.link, owner: workload.id) }
        if let most = workload.most { world.autoscale(workload.id, to: 0...most) }
        for pod in workload.pods { world.run(pod.name, pod.spec, on: pod.node, owner: pod.owner, from: pod.from) }
    }

    mutating func store(_ workload: Workload) {
        var workload = workload
        if let index = all.firstIndex(where: { $0.id == workload.id }) { workload.pods = all.remove(at: index).pods }
        all.append(workload)
        observe(workload)
    }

    /// An agent creates a workload, scales one, or gives one an autoscaler.
    mutating func request() {
        var next = newWorkload(of: [PodWorld.deployment, .job])
        var changes = [PodWorld.change(next.id, from: nil, to: next.spec, queue: next.queue)]
        let scalable = all.filter { one in
            one.id.kind == PodWorld.deployment && one.most == nil && !unwritten.contains { $0.id == one.id }
        }
        if let old = scalable.randomElement(using: &random), pick(0...1) == 0 {
            next = old
            if pick(0...2) == 0 {
                next.most = old.replicas + pick(1...3)
                changes = WorkloadWorld.autoscale(
                    old.id.name, from: old.replicas...old.replicas, to: 0...(next.most ?? 0), of: old.spec)
            } else {
                next.replicas = pick(0...5)
                changes = [PodWorld.change(old.id, from: old.spec, to: next.spec)]
            }
        }
        let (request, context) = (WorkloadWorld.request(changes, task: name()), world.context)
        let decision = Gate.assess(request, in: context).verdict.decision
        decisions.insert(decision)
        guard decision == .allow else { return }
        world.list.admit(request, isApproved: false, jobs: [:], in: context)
        unwritten.append(next)
    }

    /// Does for one workload what its controller, its autoscaler, Kueue and the scheduler would.
    mutating func reconcile(isObserved: Bool = true) {
        guard let index = all.indices.randomElement(using: &random) else { return }
        var workload = all[index]
        let used = all.filter { $0.queue != nil && !$0.isWaiting }.reduce(0) { $0 + $1.gpus }
        if workload.isWaiting, used + workload.gpus <= Self.quota { workload.isWaiting = false }
        if let most = workload.most { workload.replicas = pick(0...most) }
        while workload.pods.count > workload.replicas {
            let pod = workload.pods.removeLast()
            if isObserved { world.delete(pod: pod.name) }
        }
        while !workload.isWaiting, workload.pods.count < workload.replicas {
            let nodes = workload.selector.isEmpty ? ["big", "small", "pooled"] : ["big"]
            var owner = workload.id.kind == PodWorld.deployment ? workload.link : workload.id
            // As the workers of a LeaderWorkerSet and the executors of Spark.
            if workload.id.kind == PodWorld.undefined, let first = workload.pods.first {
                owner = WorkloadID(.pod, first.name)
            }
            workload.pods.append(
                Pod(
                    name: name(), spec: PodWorld.pod(gpus: workload.gpus, workload.selector), gpus: workload.gpus,
                    node: nodes[pick(0...nodes.count - 1)], owner: owner, from: world.now))
        }
        all[index] = workload
        if isObserved { observe(workload) }
    }

    mutating func remove(isObserved: Bool = true) {
        let idle = all.indices.filter { index in !unwritten.contains { $0.id == all[index].id } }
        guard let index = idle.randomElement(using: &random) else { return }
        let workload = all.remove(at: index)
        guard isObserved else { return }
        for id in [workload.id, workload.link] { world.workloads.set(nil, for: id, in: "shop") }
        for pod in workload.pods { world.delete(pod: pod.name) }
    }

    /// The controller stops, and the cluster goes on without it.
    mutating func restart() {
        world.count()
        wait()
        remove(isObserved: false)
        wait()
        reconcile(isObserved: false)
        wait()
        world.restart()
        world.setQuota(Self.quota)
        for workload in all { observe(workload) }
    }

    /// As the controller ends reservations: by the watches, and else by reading the workload.
    mutating func settle() {
        world.settle()
        for entry in world.list.entries where entry.endedAt == nil && entry.isObserved != true {
            let found = all.first { $0.id.name == entry.name }
            var live = found.map { PodWorld.change($0.id, from: $0.spec, to: $0.spec, queue: $0.queue) }
            live?.mostReplicas = found?.most
            let context = world.context
            world.list.follow(
                entry, .init(live: live, mayStillBeWritten: unwritten.contains { $0.id.name == entry.name }),
                in: context)
        }
    }

    mutating func step(withPeople: Bool) {
        switch pick(0...19) {
        case 0...3: request()
        case 4...6: if !unwritten.isEmpty { store(unwritten.removeFirst()) }
        case 7 where withPeople:
            store(newWorkload(of: [PodWorld.deployment, .job, PodWorld.undefined, PodWorld.statefulSet]))
        case 7...11: reconcile()
        case 12, 13: remove()
        case 14, 15: settle()
        case 16: world.count()
        case 17 where pick(0...2) == 0: restart()
        default: wait()
        }
    }
}

@Suite("Usage against an independent sum")
struct UsagePropertyTests {
    private static let seeds: [UInt64] = (0..<12).map { _ in SeededGenerator().seed }

    @Test("the ledger has what the pods have cost, and the total has all their GPUs", arguments: seeds)
    func spend(seed: UInt64) {
        var simulation = Simulation(seed: seed)
        for step in 0..<300 {
            simulation.step(withPeople: true)
            let counted = simulation.world.totals().gpus ?? 0
            #expect(counted >= simulation.gpusOutsidePools, "seed \(seed), step \(step)")
        }
        simulation.world.count()
        let truth = ExactAmount(hourly: Money(1), seconds: Int64(simulation.truth))
        let (measured, all) = (simulation.world.spent { $0.isAssumed == nil }, simulation.world.spent())
        // Without assumed spend, these are the same, and the ledger is exact.
        #expect(measured <= truth && truth <= all, "seed \(seed): \(measured.money), \(truth.money), \(all.money)")
    }

    @Test("the running totals are what a full count gives, also while nodes come and go", arguments: seeds.prefix(6))
    func runningTotals(seed: UInt64) throws {
        var simulation = Simulation(seed: seed)
        // Sums are remembered only for the same prices and pools, and `PodWorld.context` makes new ones each time.
        let lasting = simulation.world.context
        for step in 0..<200 {
            simulation.step(withPeople: true)
            let node = ["big", "small", "spare"][simulation.pick(0...2)]
            switch simulation.pick(0...9) {
            case 0: simulation.world.workloads.set(nil, named: node, at: simulation.world.now)
            case 1: simulation.world.addNode(node, "big", gpus: 4)
            case 2: simulation.world.addNode(node, "small", gpus: 1)
            default: break
            }
            simulation.world.workloads.podsWatchedSince = simulation.world.watchedSince
            let (fresh, world) = (simulation.world.context, simulation.world)
            let start = try #require(world.ledger.through ?? world.period.start)
            var commitments = lasting.commitments
            (commitments.existing, commitments.machines) = (fresh.commitments.existing, fresh.commitments.machines)
            commitments.workloads = world.list.entries
            let running = Snapshot(lasting.with(commitments)).at(world.now)
            let old = commitments.existing
            commitments.existing = WorkloadInventory(
                sections: Dictionary(
                    uniqueKeysWithValues: old.sections.map { ($0.namespace, .init($0.namespace, $0.workloads)) }),
                nodes: old.nodes, machines: old.machines, queues: old.queues, unread: [],
                podsWatchedSince: old.podsWatchedSince)
            let recount = Snapshot(lasting.with(commitments)).at(world.now)
            func byTask(_ usage: [PoolUsage]) -> [String?: ExactAmount] {
                usage.flatMap(\.nodes).reduce(into: [:]) {
                    $0[$1.task, default: .zero] += $1.amount(from: start, until: world.now)
                }
                .filter { $0.value > .zero }
            }
            let place: Comment = "seed \(seed), step \(step)"
            try #require(try world.policy.totals(in: running) == world.policy.totals(in: recount), place)
            let rates = try running.podRates(for: world.ledger, of: world.policy, since: start)
            let usage = try recount.podUsage(for: world.ledger, of: world.policy, since: start).usage
            try #require(byTask(rates) == byTask(usage), place)
        }
    }

    @Test("what agents change without approval stays within the limit", arguments: seeds)
    func limit(seed: UInt64) {
        var simulation = Simulation(seed: seed)
        for step in 0..<600 {
            simulation.step(withPeople: false)
            #expect(simulation.gpusOutsidePools <= Simulation.limit, "seed \(seed), step \(step)")
        }
        #expect(simulation.decisions.isSuperset(of: [.allow, .deny]), "seed \(seed)")
    }
}
