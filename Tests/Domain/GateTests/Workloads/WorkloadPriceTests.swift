import Gate
import InterlockAPI
import JSON
import KubeCore
import Testing

@Suite("The price of a workload")
struct WorkloadPriceTests {
    private typealias World = WorkloadWorld

    @Test("the plan has the GPUs and the cost before and after")
    func plan() throws {
        let plan = World().assess(World.scale(from: 2, to: 3)).plan
        #expect(plan.changes.first?.effect == "2 → 3 replicas, 4 → 6 GPUs")
        #expect([plan.changes.first?.gpusBefore, plan.changes.first?.gpusAfter] == [4, 6])
        let cost = try #require(plan.cost)
        #expect([cost.hourlyBefore, cost.hourlyAfter, cost.unnoticed] == [Money(4), Money(6), Money(8)])
        #expect(cost.worstCase == nil, "nothing ends the scale-up")
        #expect(plan.impact == .medium)
        #expect(World().assess(World.scale(from: 2, to: 4)).plan.impact == .high)
        #expect(World().assess(World.scale(from: 10, to: 14)).plan.impact == .high)
    }

    private static func affinity(_ terms: [[String]]) -> JSONObject {
        let terms: [JSONValue] = terms.map { types in
            let key = types.isEmpty ? "team" : "node.kubernetes.io/instance-type"
            return [
                "matchExpressions": [
                    ["key": .string(key), "operator": "In", "values": (types.isEmpty ? ["a"] : types).json]
                ]
            ]
        }
        return [
            "affinity": [
                "nodeAffinity": ["requiredDuringSchedulingIgnoredDuringExecution": ["nodeSelectorTerms": .array(terms)]]
            ]
        ]
    }

    static let places: [(JSONObject, Int64)] = [
        ([:], 24), (["nodeSelector": ["nvidia.com/gpu.product": "NVIDIA-L4"]], 2),
        (
            ["nodeSelector": ["node.kubernetes.io/instance-type": "big", "topology.kubernetes.io/region": "cheap-1"]],
            20
        ),
        (
            [
                "nodeSelector": [
                    "node.kubernetes.io/instance-type": "big", "eks.amazonaws.com/capacityType": "SPOT",
                    "topology.kubernetes.io/region": "eu-west-1",
                ]
            ], 10
        ),
        (affinity([["big"], ["vague"]]), 30), (affinity([["vague"], []]), 24),
    ]

    @Test("pods cost the most that their selectors allow", arguments: places)
    func dearest(pod: JSONObject, hourly: Int64) {
        #expect(World().assess(World.scale(from: 0, to: 1, pod: pod)).plan.cost?.hourlyAfter == Money(hourly))
    }

    @Test("a TPU does not get the price of a GPU, and the plan says what it assumes")
    func vendor() {
        let cost = World().assess(World.scale(from: 0, to: 1, limits: ["google.com/tpu": 4], pod: [:])).plan.cost
        #expect(cost?.hourlyAfter == Money(12))
        #expect(cost?.note?.contains("priced as google-tpu-v5e") == true)
    }

    static let unpriced: [(JSONValue, JSONObject, String)] = [
        (["amd.com/gpu": 1], [:], "no price is known for its amd.com/gpu"),
        (["nvidia.com/gpu": 1], affinity([["big", "huge"]]), "no price is known for instance type huge"),
        (["nvidia.com/gpu": 1], ["nodeSelector": ["karpenter.k8s.aws/instance-gpu-name": "l40s"]], "for GPU l40s"),
        (["example.com/npu": 1], [:], "the GPU count of Deployment chat is unknown: example.com/npu may be"),
    ]

    @Test("more of what has no price is denied, and less of it is allowed", arguments: unpriced)
    func unknown(limits: JSONValue, pod: JSONObject, message: String) {
        let world = World()
        let more = world.assess(World.scale(from: 4, to: 5, limits: limits, pod: pod))
        #expect(more.messages(of: "baseline/price").first?.contains(message) == true, "\(more.verdict)")
        #expect(world.assess(World.scale(from: 5, to: 4, limits: limits, pod: pod)).verdict.decision == .allow)
    }

    @Test("without a PriceBook, decreases and workloads without accelerators pass budgets and rules on cost")
    func withoutPrices() {
        var world = World { spec in
            spec.budget = Budget()
            spec.budget?.currency = "USD"
            spec.budget?.maxHourly = Money(1)
            spec.approvals = [Fixture.rule { $0.when = "cost.hourlyDelta > 0.0" }]
        }
        world.books = []
        #expect(world.assess(World.scale(from: 5, to: 4)).verdict.decision == .allow)
        #expect(world.assess(World.scale(from: 1, to: 8, limits: ["cpu": 1], pod: [:])).verdict.decision == .allow)
        #expect(world.assess(World.scale(from: 4, to: 5)).verdict.decision == .deny)
    }

    @Test("a Job costs until its deadline, and a task's bounds see it")
    func job() {
        var request = World.request([World.job(gpus: 4, pod: World.onL4)])
        request.bounds = TaskBounds()
        request.bounds?.maxTotal = Money(7)
        let assessment = Gate.assess(request, in: World().context)
        #expect(assessment.plan.changes.first?.effect == "runs with 4 GPUs for at most 2h, at most 8.00 USD")
        #expect(assessment.plan.cost?.worstCase == Money(8))
        #expect(assessment.ruleNames == ["task/maxTotal"])
    }

    static let elsewhere: [(JSONObject, String)] = [
        (["nodeSelector": ["node.kubernetes.io/instance-type": "other"]], "instance type other"),
        (World.onL4, "GPU nvidia-l4"),
        (affinity([["big"], ["vague"]]), "instance type vague"), (["nodeName": "n-1"], "node n-1"),
        (["nodeSelector": ["interlock.dev/pool": "dear"]], "pool dear"),
        (["nodeSelector": ["topology.kubernetes.io/region": "us-east-1"]], "region us-east-1"),
    ]

    @Test("a Job whose pods select other nodes than those of its pool is refused", arguments: elsewhere)
    func contradiction(pod: JSONObject, other: String) {
        var world = World()
        world.pools = [Fixture.committed("h100", Fixture.pool())]
        #expect(
            world.assess(World.job(gpus: 1, on: "h100", pod: pod)).messages(of: "baseline/content")
                == ["Job tune specifies GPUNodePool h100, but its pods request \(other); remove one of the two"])
    }
}
