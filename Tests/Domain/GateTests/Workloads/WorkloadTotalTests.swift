import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("Workloads in limits and budgets")
struct WorkloadTotalTests {
    private typealias World = WorkloadWorld

    @Test("pools, counted workloads and their neighbours add up")
    func total() {
        var world = World(maxGPUs: 30)
        world.pools = [Fixture.committed("h100", Fixture.pool())]
        world.admit(World.scale("search", from: 1, to: 3))
        let request = World.request([World.scale(from: 1, to: 3)], task: "two")
        #expect(Gate.assess(request, in: world.context).verdict.decision == .allow)
        world.add(existing: World.scale("search", from: 3, to: 3), World.scale("chat", from: 1, to: 1))
        world.add(existing: World.scale("old", from: 2, to: 2), in: "elsewhere")
        #expect(
            Gate.assess(request, in: world.context).messages(of: "guard/maxGPUs") == [
                "32 GPUs in all matching pools and workloads exceed the limit of 30 set by maxGPUs of policy guard; before the change, the total is 28"
            ])
        world.existing = ClusterWorkloads()
        // The other way round: the workload leaves no room for a fourth node.
        #expect(world.assess(Fixture.change(to: Fixture.pool(replicas: 3))).verdict.decision == .allow)
        world.admit(World.scale(from: 0, to: 1))
        #expect(world.assess(Fixture.change(to: Fixture.pool(replicas: 3))).ruleNames == ["guard/maxGPUs"])
    }

    @Test("a workload counts with its admitted size until it is written, then as it is, and not after it is gone")
    func following() {
        var world = World(maxGPUs: 10)
        let more = World.scale("search", from: 0, to: 2)
        world.admit(World.scale(from: 1, to: 4))
        world.follow(World.scale(from: 1, to: 1), mayStillBeWritten: true)
        #expect(world.assess(more).verdict.decision == .deny)
        world.follow(World.scale(from: 3, to: 3))
        #expect(world.assess(more).verdict.decision == .allow)
        world.follow(World.scale(from: 9, to: 9))
        #expect(world.assess(more).verdict.decision == .deny)
        #expect(world.assess(World.scale(from: 9, to: 8)).verdict.decision == .allow)
        world.follow(nil)
        #expect(world.assess(more).verdict.decision == .allow)
    }

    @Test("small steps add up for approval rules, until one is approved or the window has passed")
    func steps() {
        var world = World { $0.approvals = [Fixture.rule { $0.when = "cost.hourlyDelta > 5.0" }] }
        world.admit(World.scale(from: 10, to: 11))
        world.admit(World.scale(from: 11, to: 12), as: "two")
        let third = World.scale(from: 12, to: 13)
        let waiting = world.assess(third)
        #expect(waiting.verdict.decision == .requireApproval)
        #expect(waiting.plan.changes.first?.sum == "20 → 26 GPUs within 1h without approval, +6.00 USD per hour")
        #expect(waiting.plan.cost?.hourlyDelta == Money(2))
        var later = world
        later.now = world.now + .seconds(3_600)
        #expect(later.assess(third).verdict.decision == .allow)
        world.admit(third, as: "three", isApproved: true)
        #expect(world.assess(World.scale(from: 13, to: 14)).verdict.decision == .allow)
    }

    @Test("an autoscaler's maximum counts as the replicas, also together with a new template")
    func autoscaler() throws {
        func spec(_ most: Int) -> JSONValue {
            [
                "maxReplicas": most.json,
                "scaleTargetRef": ["apiVersion": "apps/v1", "kind": "Deployment", "name": "chat"],
            ]
        }
        let scaler = TargetChange(name: "s", kind: World.autoscaler, target: "s", before: spec(3), after: spec(5))
        let scaled = try #require(ActedTarget.all(of: scaler, .builtIn).first).change(
            by: scaler, live: ["spec": World.spec(1)])
        let world = World(maxGPUs: 16)
        let alone = world.assess(scaler, scaled)
        #expect(
            alone.plan.changes.last?.effect == "up to 3 → 5 replicas, through HorizontalPodAutoscaler s, 6 → 10 GPUs")
        #expect(alone.verdict.decision == .allow)
        var larger = World.scale(from: 1, to: 1)
        larger.after = World.spec(1, limits: ["nvidia.com/gpu": 4])
        larger.mostReplicas = 3
        #expect(world.assess(larger).plan.changes.first?.effect == "6 → 12 GPUs")
        #expect(world.assess(scaler, scaled, larger).messages(of: "guard/maxGPUs").first?.hasPrefix("20 GPUs") == true)
    }

    private static func selecting(_ pool: String) -> JSONObject {
        ["nodeSelector": ["interlock.dev/pool": .string(pool), "interlock.dev/pool-namespace": "shop"]]
    }

    @Test("pods on a pool are paid by the pool, and labels of no such pool save nothing")
    func onPools() {
        var world = World(maxGPUs: 32)
        let karpenter = Fixture.pool {
            $0.provider = PoolProvider()
            $0.provider.karpenter = KarpenterPool()
        }
        world.pools = [Fixture.committed("own", karpenter), Fixture.committed("trial", Fixture.pool())]
        let bound = world.assess(World.scale(from: 1, to: 40, pod: Self.selecting("own")))
        #expect(
            bound.plan.changes.first?.effect
                == "1 → 40 replicas, 2 → 80 GPUs on GPUNodePool own (8 of 40 replicas fit; GPUNodePool own has 16 GPUs)"
        )
        #expect(bound.plan.cost == nil)
        #expect(bound.verdict.decision == .allow)
        let named = world.assess(World.scale(from: 1, to: 40, pod: ["nodeSelector": ["interlock.dev/pool": "own"]]))
        #expect(
            named.plan.changes.first?.effect == bound.plan.changes.first?.effect && named.verdict.decision == .allow)
        for pod in [Self.selecting("missing"), ["nodeSelector": ["interlock.dev/pool": "missing"]]] {
            #expect(world.assess(World.scale(from: 1, to: 2, pod: pod)).ruleNames == ["guard/maxGPUs"])
        }
        // Nothing proves that these pods run on the pool, so it pays for its 16 GPUs once.
        #expect(world.assess(World.scale(from: 1, to: 8, pod: Self.selecting("trial"))).verdict.decision == .allow)
        #expect(world.assess(World.scale(from: 1, to: 9, pod: Self.selecting("trial"))).verdict.decision == .deny)
        world.admit(World.job(gpus: 12, on: "trial"))
        #expect(world.assess(World.job(gpus: 4, on: "trial")).verdict.decision == .allow)
        #expect(world.assess(World.job(gpus: 5, on: "trial")).verdict.decision == .deny)
    }

    @Test("a neighbour of unknown size holds increases, lets decreases pass, and is named in the policy's totals")
    func unknownNeighbour() {
        var world = World(maxGPUs: 100)
        world.add(existing: World.scale("camera", from: 1, to: 1, limits: ["example.com/camera": 1]))
        for change in [World.scale(from: 1, to: 2), Fixture.change(to: Fixture.pool(replicas: 3))] {
            let request = World.request([change])
            let assessment = Gate.assess(request, in: world.context)
            #expect(assessment.verdict.rules.map(\.kind) == [.unknownWorkload])
            #expect(TemporaryDenial(assessment, of: request, in: world.context) != nil)
        }
        #expect(world.assess(World.scale(from: 2, to: 1)).verdict.decision == .allow)
        let context = world.context
        let totals = context.policies.policies[0].totals(in: context.commitments, prices: context.prices)
        #expect(totals?.unknownWorkloads.map { $0.hasPrefix("Deployment shop/camera: example.com/camera") } == [true])
    }

    @Test("the sizes of existing workloads follow the prices")
    func repriced() {
        var world = World(maxGPUs: 100)
        world.add(existing: World.scale("a", from: 1, to: 1), World.scale("b", from: 2, to: 2))
        let context = world.context
        func hourly(_ books: [PriceBook]) -> Money? {
            context.policies.policies[0].totals(
                in: context.commitments, prices: PriceTable(books: books, at: world.now))?.hourlyAdmitted
        }
        #expect(hourly(world.books) == Money(6))
        #expect(hourly([Fixture.book("new", [Fixture.price(gpuClass: "nvidia-l4-24gb", 2)])]) == Money(12))
    }

    @Test("objects that cannot be listed are not taken for none", arguments: [World.deployment, World.autoscaler])
    func unread(kind: TargetKind) {
        var world = World(maxGPUs: 100)
        world.existing.set([
            UnreadWorkloads(
                kind, as: kind == .horizontalPodAutoscaler ? .autoscalers : .workloads, because: "forbidden")
        ])
        #expect(world.assess(World.scale(from: 1, to: 2)).verdict.rules.map(\.kind) == [.unknownWorkload])
    }

    @Test("a budget per team adds up its namespaces, and those without a team share one amount")
    func teams() {
        var world = World { spec in
            spec.budget = Budget()
            (spec.budget!.currency, spec.budget!.maxHourly, spec.budget!.division) = ("USD", Money(10), .team)
        }
        world.add(existing: World.scale("search", from: 4, to: 4), in: "lab")
        func decision(_ teams: [String: String]) -> Decision {
            let policy = world.context.policies.policies[0].withTeams(of: teams.mapValues { ["team": $0] })
            return Gate.assess(
                World.request([World.scale(from: 1, to: 2)]), in: world.context.with(PolicySet([policy]))
            )
            .verdict.decision
        }
        #expect(decision(["shop": "a", "lab": "a"]) == .deny)
        #expect(decision(["shop": "a", "lab": "b"]) == .allow)
        #expect(decision(["lab": "b"]) == .allow)
        #expect(decision([:]) == .deny)
        world.add(existing: World.scale(from: 1, to: 1))
        let context = world.context
        let policy = context.policies.policies[0].withTeams(of: ["shop": ["team": "a"], "lab": ["team": "b"]])
        #expect(policy.totals(in: context.commitments, prices: context.prices)?.hourlyOfLargestScope == Money(8))
    }

    @Test("a budget for each agent counts what the agent has raised, and a day has to hold it")
    func budgets() {
        var world = World { spec in
            spec.budget = Budget()
            spec.budget?.currency = "USD"
            spec.budget?.maxHourly = Money(10)
            spec.budget?.division = .agent
        }
        world.admit(World.scale("search", from: 0, to: 4))
        #expect(world.assess(World.scale(from: 1, to: 2)).ruleNames == ["guard/budget.maxHourly"])
        var other = World.request([World.scale(from: 1, to: 2)], task: "two")
        other.agent?.name = "another"
        #expect(Gate.assess(other, in: world.context).verdict.decision == .allow)
        let daily = World { spec in
            spec.budget = Budget()
            spec.budget?.currency = "USD"
            spec.budget?.maxDaily = Money(100)
        }.context
        let context = GateContext(
            policies: daily.policies, prices: daily.prices, commitments: daily.commitments, spend: .nothingSpent,
            now: daily.now)
        #expect(Gate.assess(World.request([World.scale(from: 1, to: 2)]), in: context).verdict.decision == .allow)
        #expect(Gate.assess(World.request([World.scale(from: 1, to: 3)]), in: context).verdict.decision == .deny)
        #expect(
            Gate.assess(World.request([World.job(gpus: 40, pod: World.onL4)]), in: context).verdict.decision == .allow)
    }
}
