import Findings
import InterlockAPI
import JSON
import KubeCore
import Testing

@testable import Kueue

@Suite("A check without a pool")
struct BudgetSituationTests {
    private let job: JSONValue = [
        "apiVersion": "batch/v1", "kind": "Job", "metadata": ["name": "train", "uid": "job-1", "resourceVersion": "1"],
        "spec": ["suspend": true, "parallelism": 4, "template": ["spec": QueueSamples.pod]],
    ]
    private let flavor: JSONValue = ["spec": ["nodeLabels": ["node.kubernetes.io/instance-type": "p5.48xlarge"]]]
    private let workload: QueuedWorkload

    init() throws { workload = try QueueSamples.workload("train", pods: 4) }

    private func write(of workload: QueuedWorkload) throws -> RequestedWrite {
        var found: RequestedWrite?
        if case .write(let write) = JobStart(of: workload, job: job, flavors: [flavor]) { found = write }
        return try #require(found)
    }

    private func task(_ phase: TaskPhase, denials: [Finding] = []) throws -> AgentTask {
        var task = QueueSamples.task("t", phase)
        task.spec.writes = [try write(of: workload)]
        task.status.message = "the reason"
        task.status.verdict = VerdictStatus()
        task.status.verdict?.rules = denials.map {
            RuleVerdict(policy: "p", rule: "r", kind: .hourlyBudget, decision: .deny, finding: $0)
        }
        return task
    }

    private func next(_ workload: QueuedWorkload, _ task: AgentTask?, after seconds: Int = 0) throws -> WorkloadAction {
        BudgetSituation(
            workload: workload, check: try QueueSamples.check(pool: nil), task: task,
            start: JobStart(of: workload, job: job, flavors: [flavor]), now: QueueSamples.now + .seconds(seconds)
        ).action
    }

    private func answered(_ action: WorkloadAction) -> QueuedWorkload.CheckState? {
        if case .answer(let state, _, _) = action { state } else { nil }
    }

    private func deactivated(by action: WorkloadAction) throws -> QueuedWorkload {
        var stopped = workload
        if case .deactivate(let reason) = action { stopped.waitsFor = reason }
        try #require(stopped.waitsFor != nil, "\(action)")
        stopped.isActive = false
        stopped.hasQuota = false
        stopped.isEvicted = true
        stopped.wasDeactivated = true
        return stopped
    }

    private static func gpus(before: Int, found: Int) -> Finding {
        .tooManyGPUs(scope: "the team", before: before, found: found, limit: 32)
    }

    private static func rate(before: Int64, found: Int64) -> Finding {
        .rateOverBudget(
            scope: "the team", before: Money(millionths: before), found: Money(millionths: found),
            limit: Money(millionths: 60_000_000), currency: "USD")
    }

    @Test("the request has the pods that have quota, on the nodes of their flavor")
    func request() throws {
        let partial = try QueueSamples.workload("train", pods: 4, granted: 2)
        let expected: [JSONObject] = [
            ["op": "replace", "path": "/spec/parallelism", "value": 2],
            ["op": "replace", "path": "/spec/suspend", "value": false],
            [
                "op": "add", "path": "/spec/template/spec/nodeSelector",
                "value": ["node.kubernetes.io/instance-type": "p5.48xlarge"],
            ],
        ]
        #expect(partial.flavors == ["h100"])
        #expect(try write(of: partial).patch == expected)
        #expect(try next(partial, nil) == .askToStart(try write(of: partial)))
    }

    @Test("a Job starts only with a current admission of exactly this start")
    func starts() throws {
        var admitted = try task(.applying)
        #expect(answered(try next(workload, admitted)) == .ready)
        #expect(answered(try next(workload, try task(.planning))) == .pending)
        #expect(try next(workload, admitted, after: 3_000) == .release)
        #expect(try next(workload, try task(.succeeded)) == .release)
        #expect(try next(try QueueSamples.workload("train", pods: 4, granted: 2), admitted) == .release)
        admitted.spec.agent = "another"
        #expect(try next(workload, admitted) == .release)
    }

    @Test("a halt after the admission still holds the Job")
    func halted() throws {
        var held = try task(.applying)
        held.status.held = true
        #expect(answered(try next(workload, held)) == .pending)
        let stopped = try deactivated(by: try next(workload, held, after: 60))
        #expect(try next(stopped, held, after: 60) == .rest(.seconds(60)))
        #expect(try next(stopped, try task(.applying), after: 60) == .activate)
        var ready = workload
        ready.checks["gpus"]?.state = .ready
        #expect(answered(try next(ready, held)) == .pending)
    }

    @Test(
        "a Job that can fit later gives up its quota, asks again, and returns to its queue when it fits",
        arguments: [gpus(before: 8, found: 40), rate(before: 55_040_000, found: 110_080_000)])
    func waits(_ finding: Finding) throws {
        var denied = try task(.denied, denials: [finding])
        #expect(answered(try next(workload, denied)) == .pending)
        #expect(try next(workload, denied, after: 15) == .askAgain)
        let stopped = try deactivated(by: try next(workload, denied, after: 60))
        #expect(stopped.waitsFor?.contains("the reason") == true)
        denied.metadata.generation = 1_000
        denied.status.observedGeneration = 1_000
        #expect(try next(stopped, denied, after: 60) == .rest(.seconds(240)))
        #expect(try next(stopped, denied, after: 300) == .askAgain)
        #expect(try next(stopped, try task(.applying)) == .activate)
    }

    @Test(
        "a Job that can never fit, or that a person or a rule has denied, waits for a person",
        arguments: [
            [gpus(before: 8, found: 41)], [rate(before: 0, found: 110_080_000)], [],
            [gpus(before: 8, found: 40), .agentAdvisory(agent: "kueue")],
        ])
    func denied(_ findings: [Finding]) throws {
        let denied = try task(.denied, denials: findings)
        var stopped = try deactivated(by: try next(workload, denied))
        #expect(try next(stopped, denied, after: 86_400) == .rest(nil))
        stopped.isActive = true
        #expect(try next(stopped, denied) == .restart)
    }

    @Test("an approval lasts while the Job waits for quota, and a preemption ends the reservation")
    func reservation() throws {
        var waiting = try deactivated(by: try next(workload, try task(.awaitingApproval)))
        #expect(try next(waiting, try task(.applying)) == .activate)
        waiting.isActive = true
        waiting.waitsFor = nil
        #expect(try next(waiting, try task(.applying), after: 1_000) == .rest(.seconds(60)))
        waiting.wasDeactivated = false
        #expect(try next(waiting, try task(.applying)) == .release)
    }

    @Test("what cannot be evaluated does not start")
    func unknown() throws {
        #expect(answered(try next(try QueueSamples.workload("train", kind: "JobSet"), nil)) == .rejected)
        var replaced = workload
        replaced.job?.uid = "job-2"
        #expect(answered(try next(replaced, nil)) == .retry)
    }
}
