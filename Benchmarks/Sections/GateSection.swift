import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore

/// Measures how fast the gate decides.
enum GateSection {
    static let policies = 10
    private static let now: Timestamp = Timestamp(seconds: 1_795_000_000)

    static func measure(_ sizes: Sizes) -> [Figure] {
        func measure(_ what: String, unit: String = "assessments/s", _ body: () -> Int) -> Figure {
            Repetition.measure(.gate, what, runs: sizes.runs, work: 1, unit: unit, body)
        }
        var figures: [Figure] = []
        for (changes, policies, pools) in [
            (1, policies, 200), (5, policies, 200), (1, policies, 2_000), (1, 100, 2_000),
        ] {
            let context = context(policies: (0..<policies).map(policy), pools: pools)
            let request = request(changes: changes)
            figures.append(
                measure("assess \(changes) change\(changes == 1 ? "" : "s"), \(policies) policies, \(pools) pools") {
                    Gate.assess(request, in: context).verdict.rules.count
                })
        }
        for (policies, pools) in [(policies, 200), (policies, 2_000), (100, 2_000)] {
            let context = context(policies: (0..<policies).map(policyForEachAgent), pools: pools)
            let request = request(changes: 1)
            let size = "\(policies) policies, \(pools) agents"
            figures.append(
                measure("reserve and assess, \(size)") {
                    Gate.assess(request, in: reserving(in: context)).verdict.rules.count
                })
            figures.append(
                measure("update the totals, \(size)", unit: "updates/s") {
                    let next = reserving(in: context).commitments
                    return context.policies.policies.count { $0.totals(in: context.commitments) != $0.totals(in: next) }
                })
        }
        let first = policy(0)
        figures.append(
            Repetition.measure(.gate, "compile a policy", runs: sizes.runs, work: 1, unit: "policies/s") {
                PolicySet.compile(first).problems.count
            })
        return figures + Figure.memory(of: .gate)
    }

    /// A policy with bounds, a budget and an approval rule. Every second one selects namespaces.
    static func policy(_ index: Int) -> GuardPolicy {
        GuardPolicy.make("guard-\(index)") { spec in
            var bounds = PolicyBounds()
            bounds.gpuClasses = NameBounds(allow: ["nvidia-h100-*", "nvidia-l4"])
            bounds.regions = NameBounds(deny: ["us-*"])
            bounds.maxNodesPerPool = 100 + index
            bounds.maxScaleStep = 50
            bounds.maxGPUs = 1_000_000
            spec.bounds = bounds
            var budget = Budget()
            budget.currency = "USD"
            budget.maxHourly = Money(100_000_000)
            spec.budget = budget
            spec.approvals = [.make(when: "plan.impact in ['High', 'Destructive'] || cost.hourlyDelta > 10000")]
            if index.isMultiple(of: 2) {
                spec.match.namespaceSelector = LabelSelector(matchLabels: ["env": "prod"])
            }
        }
    }

    /// The same with a sum for each agent, of which there are as many as pools.
    private static func policyForEachAgent(_ index: Int) -> GuardPolicy {
        var policy = policy(index)
        policy.spec.bounds?.maxGPUsPerAgent = 1_000
        policy.spec.budget?.division = .agent
        return policy
    }

    private static func context(policies: [GuardPolicy], pools: Int) -> GateContext {
        GateContext(
            policies: PolicySet(policies.map { PolicySet.compile($0) }), prices: PriceTable(books: [.make()], at: now),
            commitments: commitments(pools: pools), now: now)
    }

    /// As the controller makes the context while its caches lack an admission: a copy of the totals with one other pool.
    private static func reserving(in context: GateContext) -> GateContext {
        var commitments = context.commitments
        let key = ObjectKey(namespace: SampleTasks.namespace, name: "pool-7")
        if var pool = commitments[key] {
            pool.reserved = pool.admitted
            pool.reserved?.replicas = 3
            commitments[key] = pool
        }
        return GateContext(policies: context.policies, prices: context.prices, commitments: commitments, now: now)
    }

    private static func request(changes: Int) -> ChangeRequest {
        ChangeRequest(
            uid: "task", namespace: SampleTasks.namespace, namespaceLabels: ["env": "prod"], requester: "agent-bot",
            agent: RequestingAgent(name: "devops-assistant", riskClass: .changeMaking, isEnabled: true),
            changes: (0..<changes).map { index in
                TargetChange(
                    name: "scale-\(index)", kind: .gpuNodePool, target: "pool-\(index)", targetUID: "uid-\(index)",
                    before: pool(index, replicas: 2).json, after: pool(index, replicas: 3).json)
            })
    }

    private static func commitments(pools: Int) -> Commitments {
        Commitments(
            pools: (0..<pools).map { index in
                var committed = Commitments.Pool(
                    key: ObjectKey(namespace: SampleTasks.namespace, name: "pool-\(index)"),
                    namespaceLabels: ["env": "prod"], admitted: pool(index, replicas: 2))
                committed.agent = "agent-\(index)"
                return committed
            })
    }

    private static func pool(_ index: Int, replicas: Int) -> GPUNodePoolSpec {
        GPUNodePool.make("pool-\(index)", in: SampleTasks.namespace) { $0.spec.replicas = replicas }.spec
    }
}
