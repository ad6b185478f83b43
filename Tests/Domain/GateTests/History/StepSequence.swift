import Gate
import InterlockAPI
import JSON
import KubeCore
import Seeds

/// Random steps of several requesters, with approvals, writes that are never stored, and pauses.
struct StepSequence {
    enum Subject: CaseIterable {
        case pools, operations, workloads
    }

    private(set) var list: WorkloadList = WorkloadList([])
    private(set) var pools: [GPUNodePoolStatus]
    private var replicas: [Int] = [8, 8, 8]
    private var range: ClosedRange<Int> = 8...30
    private var now: Timestamp = Fixture.now
    private var random: SeededGenerator
    private let subject: Subject
    private let policies: PolicySet
    private let books: [PriceBook] = WorkloadWorld().books

    init(_ subject: Subject, seed: UInt64) throws {
        self.subject = subject
        random = SeededGenerator(seed: seed)
        var pool = GPUNodePoolStatus()
        pool.admitted = Fixture.pool(replicas: 10)
        pools = [pool, pool]
        let windows: [JSONValue] = ["1h", "3h", "10m", "0s"]
        let spec: JSONValue = [
            "match": ["kinds": ["GPUNodePool", "Deployment.apps", "HorizontalPodAutoscaler.autoscaling"]],
            "bounds": ["maxScaleStep": 4, "maxScaleFactor": "1.5", "scaleWindow": windows[Int(seed % 4)]],
            "routine": [
                ["operation": "Restart", "maxPerHour": 5], ["operation": "Scale", "maxFactor": "2", "maxPerHour": 60],
            ],
        ]
        var policy = GuardPolicy(metadata: ObjectMeta(name: "guard"), spec: try GuardPolicySpec(json: spec))
        policy.spec.approvals = [
            Fixture.rule("cost") { $0.when = "cost.hourlyDelta > \(subject == .pools ? 250 : 7).0" },
            Fixture.rule("impact") { $0.when = "plan.impact == 'High'" },
        ]
        policies = PolicySet([PolicySet.compile(policy)])
    }

    /// Requests one step, and admits it if it is allowed or someone approves it.
    ///
    /// Sequences with an odd seed have few approvals and short pauses, so that the histories fill up.
    mutating func next() -> Assessment {
        let isBusy: Bool = !random.seed.isMultiple(of: 2)
        now = now + .milliseconds(pick(isBusy ? [0, 400, 5_000, 100_000] : [0, 400, 30_000, 300_000, 600_000]))
        let target: Int = pick(subject == .pools ? [0, 0, 0, 1] : [0, 0, 1, 2])
        var stored = self
        var request = Fixture.request(stored.change(target))
        random = stored.random
        request.requester = pick(["ann", "ann", "bob", "eve"])
        request.agent?.name = pick(["devops", "devops", "tuner"])
        let context = context
        let assessment = Gate.assess(request, in: context)
        let decision: Decision = assessment.verdict.decision
        let isApproved: Bool = decision == .requireApproval && pick(Array(0..<(isBusy ? 40 : 3))) == 0
        guard decision == .allow || isApproved else { return assessment }
        let hold = list.admit(request, isApproved: isApproved, jobs: [:], in: context)
        if pick(Array(0..<6)) == 0 {
            list.release(hold, at: now)
        } else if subject == .pools, let spec = stored.pools[target].admitted {
            pools[target].admittedBy = AdmittedBy()
            pools[target].admittedBy?.isApproved = isApproved
            pools[target].admit(spec, broughtBy: nil, at: now)
        } else {
            replicas = stored.replicas
            range = stored.range
        }
        return assessment
    }

    private var context: GateContext {
        var commitments = Commitments(pools: pools.indices.map { Fixture.committed("pool-\($0)", pools[$0].admitted) })
        commitments.workloads = list.entries
        commitments.increases = list.increases
        commitments.operations = list.operations
        return GateContext(
            policies: policies, prices: PriceTable(books: books, at: now), commitments: commitments, now: now)
    }

    private mutating func change(_ target: Int) -> [TargetChange] {
        let step: Int = pick([-3, -2, -1, -1, 1, 1, 1, 2, 3])
        if subject == .pools {
            let old: GPUNodePoolStatus = pools[target]
            let size: Int = min(16, max(0, (old.admitted?.desiredReplicas ?? 0) + step))
            var spec = Fixture.pool(replicas: size)
            spec.floor = min(size, pick([0, 0, 0, 0, 0, 0, 0, 6]))
            pools[target].admitted = spec
            var change = Fixture.change(target: "pool-\(target)", from: old.admitted, to: spec)
            change.scaling = old.scaling
            change.unapproved = old.unapproved
            return [change]
        }
        if target == 2, subject == .operations { return [WriteWorld.restart().change(named: "restart")] }
        if target == 2 {
            let old: ClosedRange<Int> = range
            let least: Int = max(1, old.lowerBound + pick([0, step]))
            range = least...max(least, old.upperBound + (least == old.lowerBound ? step : 0))
            return WorkloadWorld.autoscale("scaled", from: old, to: range)
        }
        let old: Int = replicas[target]
        replicas[target] = max(1, old + step)
        let limits: JSONValue = subject == .operations ? ["cpu": 1] : ["nvidia.com/gpu": 2]
        let pod: JSONObject = subject == .operations ? [:] : WorkloadWorld.onL4
        return [WorkloadWorld.scale("web-\(target)", from: old, to: replicas[target], limits: limits, pod: pod)]
    }

    /// The standard library may change how it draws from a generator, which would invalidate recorded verdicts.
    private mutating func pick<Value>(_ values: [Value]) -> Value { values[Int(random.next() % UInt64(values.count))] }
}

extension Assessment {
    /// `x` for a denial, and `$` if the cost requires approval. Otherwise the initial of the impact, in upper case if
    /// that requires approval.
    var letter: String {
        if verdict.decision == .requireApproval, ruleNames.contains("guard/cost") { return "$" }
        let initial = String(plan.impact.rawValue.prefix(1))
        return verdict.decision == .deny ? "x" : verdict.decision == .requireApproval ? initial : initial.lowercased()
    }
}
