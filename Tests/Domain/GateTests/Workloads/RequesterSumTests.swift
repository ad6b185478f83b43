import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds
import Testing

@Suite("Small steps of one requester add up")
struct RequesterSumTests {
    private typealias World = WorkloadWorld

    @Test("across a pool, a Deployment and a Job, until the window ends, a target shrinks, or a person approves")
    func across() {
        var world = World(askingAbove: 100)
        world.pools = [Fixture.committed("h100", Fixture.pool())]
        world.admit(Fixture.change(to: Fixture.pool(replicas: 3)))
        world.pools = [Fixture.committed("h100", Fixture.pool(replicas: 3))]
        world.admit(World.scale(from: 10, to: 11), as: "two")
        let job = World.job(gpus: 2)
        let waiting = world.assess(job)
        #expect(waiting.ruleNames == ["guard/people"])
        #expect(waiting.plan.cost?.hourlyDelta == Money(24))
        #expect(waiting.plan.changes.first?.sum?.hasPrefix("+106.00 USD per hour") == true)

        var another = World.request([job], task: "other")
        (another.requester, another.agent) = ("somebody-else", nil)
        #expect(Gate.assess(another, in: world.context).verdict.decision == .allow)
        var later = world
        later.now = world.now + .seconds(3_600)
        var shrunk = world
        shrunk.pools = [Fixture.committed("h100", Fixture.pool())]
        var approved = world
        approved.admit(job, as: "three", isApproved: true)
        for free in [later, shrunk, approved] { #expect(free.assess(job).verdict.decision == .allow) }
    }

    @Test(
        "an increase counts in full while its workload cannot be read, and ends when the workload is known to be gone",
        arguments: [WorkloadWorld.deployment, WorkloadWorld.autoscaler])
    func unread(kind: TargetKind) {
        var world = World(askingAbove: 50)
        world.admit(World.scale(from: 1, to: 3, pod: [:]))
        let scaled = World.scale(from: 3, to: 3, pod: [:])
        world.add(existing: scaled)
        world.follow(scaled)
        #expect(world.list.entries.map(\.isObserved) == [true])
        let job = World.job(gpus: 2)
        #expect(world.assess(job).ruleNames == ["guard/people"])

        world.existing = ClusterWorkloads()
        world.existing.set([
            UnreadWorkloads(
                kind, as: kind == .horizontalPodAutoscaler ? .autoscalers : .workloads,
                because: "they have not been read yet")
        ])
        let afterRestart = world.assess(job)
        #expect(afterRestart.ruleNames == ["guard/people"])
        #expect(afterRestart.plan.changes.first?.sum?.hasPrefix("+72.00 USD per hour") == true)

        world.existing = ClusterWorkloads()
        #expect(world.assess(job).verdict.decision == .allow)
    }

    @Test("more increases than the ledger keeps are merged, and none is forgotten")
    func bounded() {
        var world = World(askingAbove: 100_000)
        let names = (0..<RecentIncrease.maximumKept + 20).map { "pool-\($0)" }
        world.pools = names.map { Fixture.committed($0, Fixture.pool(replicas: 3)) }
        world.admit(
            names.map { name in
                var change = Fixture.change(to: Fixture.pool(replicas: 3))
                (change.name, change.target) = (name, name)
                return change
            })
        #expect(world.list.increases.count == RecentIncrease.maximumKept)
        #expect(world.list.increases.reduce(.zero) { $0 + $1.hourly } == Money(80 * Int64(names.count)))
    }

    @Test("whatever an agent does without approval, the cost of what runs stays below the rule's threshold")
    func property() {
        var random = SeededGenerator()
        var admitted = 0
        for _ in 0..<60 {
            let threshold = Int.random(in: 10...150, using: &random)
            var world = World { spec in
                // Only the rule on cost asks, so that nothing else keeps the sum low.
                spec.approvals = [
                    Fixture.rule { $0.when = "cost.hourlyDelta > \(threshold).0" },
                    Fixture.rule("none") { $0.when = "false" },
                ]
            }
            var cluster = SimulatedWorkloads()
            let start = (idle: cluster.hourly(atLoad: 0), busy: cluster.hourly(atLoad: 1))
            for step in 0..<25 {
                var next = cluster
                let targets = (0..<SimulatedWorkloads.targets).shuffled(using: &random).prefix(
                    .random(in: 1...2, using: &random))
                let changes = targets.flatMap { next.change($0, using: &random) }
                world.pools = [cluster.pool]
                guard world.assess(changes).verdict.decision == .allow else { continue }
                world.admit(changes, as: "task-\(step)")
                (cluster, admitted) = (next, admitted + 1)
                world.now = world.now + .seconds(60)
                for entry in world.list.entries where entry.endedAt == nil {
                    let context = world.context
                    world.list.follow(entry, .init(live: cluster.live(entry), mayStillBeWritten: false), in: context)
                }
                #expect(cluster.hourly(atLoad: 0) - start.idle <= threshold, "seed \(random.seed)")
                #expect(cluster.hourly(atLoad: 1) - start.busy <= threshold, "seed \(random.seed)")
            }
        }
        #expect(admitted > 200, "seed \(random.seed)")
    }
}

/// A pool, a Deployment, an autoscaled one, a RayCluster and Jobs, with a scheduler and an autoscaler that share no code with
/// the gate.
private struct SimulatedWorkloads {
    private typealias World = WorkloadWorld

    struct Pod {
        var gpus = 1
        var selector: JSONObject = ["cloud.google.com/gke-accelerator": "nvidia-l4"]

        /// The scheduler takes the most expensive machine that the pod allows. A pod without GPUs fills it.
        var hourly: Int {
            if selector["node.kubernetes.io/instance-type"] != nil { return gpus == 0 ? 48 : gpus * 12 }
            return selector.isEmpty ? gpus * 12 : max(1, gpus)
        }

        func spec(replicas: Int) -> JSONValue {
            World.spec(replicas, limits: ["nvidia.com/gpu": gpus.json], pod: ["nodeSelector": .object(selector)])
        }

        static func random(using random: inout SeededGenerator) -> Pod {
            let selectors: [JSONObject] = [
                Pod().selector, Pod().selector, [:], ["node.kubernetes.io/instance-type": "big"],
            ]
            return Pod(gpus: .random(in: 0...3, using: &random), selector: selectors.randomElement(using: &random)!)
        }
    }

    static let targets = 6
    private var nodes = 2
    private var plain = (replicas: 3, pod: Pod())
    private var scaled = 2...10
    private var ray = (workers: 1...4, isSuspended: false)
    private var jobs: [String: Pod] = [:]
    private let large = Pod(gpus: 1, selector: [:])

    var pool: Commitments.Pool { Fixture.committed("h100", Fixture.pool(replicas: nodes)) }

    /// - Parameter load: 0 lets the autoscalers choose their minimum, and 1 their maximum.
    func hourly(atLoad load: Int) -> Int {
        func pods(_ range: ClosedRange<Int>) -> Int { load == 0 ? range.lowerBound : range.upperBound }
        let autoscaled = pods(scaled) + (ray.isSuspended ? 0 : pods(ray.workers))
        return nodes * 80 + plain.replicas * plain.pod.hourly + autoscaled * large.hourly
            + jobs.values.map(\.hourly).reduce(0, +)
    }

    private var raySpec: JSONValue {
        let group = large.spec(replicas: 0)
            .applying(["minReplicas": ray.workers.lowerBound.json, "maxReplicas": ray.workers.upperBound.json])
        return [
            "enableInTreeAutoscaling": true, "suspend": .bool(ray.isSuspended),
            "headGroupSpec": ["template": ["spec": [:]]],
            "workerGroupSpecs": [group],
        ]
    }

    mutating func change(_ target: Int, using random: inout SeededGenerator) -> [TargetChange] {
        func moved(_ range: ClosedRange<Int>) -> ClosedRange<Int> {
            let least = max(1, range.lowerBound + .random(in: -2...3, using: &random))
            return least...max(least, range.upperBound + .random(in: -4...3, using: &random))
        }
        switch target {
        case 0:
            let old = Fixture.pool(replicas: nodes)
            nodes = max(1, nodes + .random(in: -1...1, using: &random))
            return [Fixture.change(from: old, to: Fixture.pool(replicas: nodes))]
        case 1:
            let old = plain.pod.spec(replicas: plain.replicas)
            plain.replicas = max(0, plain.replicas + .random(in: -2...4, using: &random))
            if Bool.random(using: &random) { plain.pod = .random(using: &random) }
            return [
                TargetChange(
                    name: "plain", kind: World.deployment, target: "plain", before: old,
                    after: plain.pod.spec(replicas: plain.replicas))
            ]
        case 2:
            let old = scaled
            scaled = moved(scaled)
            return World.autoscale("scaled", from: old, to: scaled, of: large.spec(replicas: old.lowerBound))
        case 3:
            let old = raySpec
            ray = (moved(ray.workers), Int.random(in: 0..<4, using: &random) == 0)
            return [TargetChange(name: "ray", kind: World.cluster, target: "ray", before: old, after: raySpec)]
        case 4:
            let (name, pod) = ("job-\(jobs.count)", Pod.random(using: &random))
            jobs[name] = pod
            return [
                TargetChange(
                    name: name, kind: .job, target: name, operation: .run, before: nil, after: pod.spec(replicas: 1))
            ]
        default:
            // Its owner makes it again.
            var deletion = TargetChange(
                name: "pod", kind: World.deployment, target: "owned", operation: .delete,
                before: large.spec(replicas: 9), after: nil)
            deletion.state.owner = TargetKind(group: "example.com", name: "Model")
            return [deletion]
        }
    }

    func live(_ entry: CountedWorkload) -> TargetChange {
        let specs = [
            "plain": plain.pod.spec(replicas: plain.replicas), "scaled": large.spec(replicas: scaled.lowerBound),
            "ray": raySpec,
        ]
        let spec = specs[entry.name] ?? jobs[entry.name]?.spec(replicas: 1)
        var change = TargetChange(name: entry.name, kind: entry.kind, target: entry.name, before: spec, after: spec)
        if entry.name == "scaled" {
            (change.state.minReplicasAfter, change.mostReplicas) = (scaled.lowerBound, scaled.upperBound)
        }
        return change
    }
}
