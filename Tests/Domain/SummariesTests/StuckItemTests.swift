import InterlockAPI
import JSON
import KubeCore
import Summaries
import Testing
import YAML

@Suite("What is stuck")
struct StuckItemTests {
    private static let start = Timestamp(seconds: 1_800_000_000)
    private static let time = "'\(start)'"
    private static let limit = "provider: {nodePool: {name: gpu}}"
    private static let fixed = "provider: {none: {}}"

    private func state(_ type: String?, _ reason: String) -> String {
        let rest = "reason: \(reason), message: because, lastTransitionTime: \(Self.time)"
        let second = type.map { ", {type: \($0), status: 'True', \(rest)}" } ?? ""
        return "conditions: [{type: Ready, status: '\(type == nil ? "True" : "False")', \(rest)}\(second)]"
    }

    private func stuck(
        _ kind: ResourceKind = GPUNodePool.kind, _ status: String, spec: String = limit, isDeleted: Bool = false,
        isTerminating: Bool = false, after seconds: Int
    ) throws -> [StuckReason] {
        try items(kind, status, spec: spec, isDeleted: isDeleted, isTerminating: isTerminating, after: seconds)
            .map(\.reason)
    }

    private func items(
        _ kind: ResourceKind, _ status: String, spec: String = limit, isDeleted: Bool = false,
        isTerminating: Bool = false, after seconds: Int
    ) throws -> [StuckItem] {
        let spec = "{gpuClass: nvidia-l4, instanceType: g6.xlarge, region: r, replicas: 2, \(spec)}"
        let deletion = isDeleted ? ", deletionTimestamp: \(Self.time)" : ""
        let text = """
            apiVersion: interlock.dev/v1alpha1
            kind: \(kind.kind)
            metadata: {name: a, namespace: ml, creationTimestamp: \(Self.time)\(deletion)}
            spec: \(spec)
            status: {admitted: \(spec), admittedBy: {digest: d, at: \(Self.time)}, \(status)}
            """
        let json = try #require(try YAMLParser.documents(in: text, source: "test").first).value
        if kind == GPUNodePool.kind { _ = try GPUNodePool(json: json) }
        return StuckItem.all(of: PackedJSON(json), kind: kind, at: Self.start + .seconds(seconds)) { _ in isTerminating
        }
    }

    private let pool = GPUNodePool.kind
    private let task = AgentTask.kind
    private let written = "provider: {kind: NodePool, name: gpu, replicas: 5}"
    private let lease = "overlays: [{task: ml/t, taskUID: u, change: c, digest: d, replicas: 5, until: \(time)}]"

    @Test("a limit above the admitted size is reported immediately after a refusal, and soon without any error")
    func limit() throws {
        #expect(try stuck(pool, "\(written), \(state("Stalled", "ProviderRefused"))", after: 0) == [.limitNotLowered])
        #expect(try stuck(pool, "\(written), \(state(nil, "Ready"))", after: 89) == [])
        #expect(try stuck(pool, "\(written), \(state(nil, "Ready"))", after: 90) == [.limitNotLowered])
    }

    @Test("nodes that a restored pool keeps need a decision, not the repair of a write")
    func kept() throws {
        let kept = try items(pool, "\(written), \(state("Stalled", "NodesKept"))", after: 0)
        #expect(kept.map(\.reason) == [.limitNotLowered] && kept.first?.remedy.contains("interlock restore") == true)
        let refused = try items(pool, "\(written), \(state("Stalled", "ProviderRefused"))", after: 0)
        #expect(refused.first?.remedy.contains("NodePool gpu") == true)
    }

    @Test("an expired lease is reported although no controller has written the status since")
    func expired() throws {
        let ready = state(nil, "Ready")
        #expect(try stuck(pool, "\(lease), \(ready)", after: 60) == [])
        #expect(try stuck(pool, "\(lease), \(ready)", after: 90) == [.limitNotLowered])
        #expect(try stuck(pool, ready, spec: "lease: 1h, \(Self.limit)", after: 3_700) == [.limitNotLowered])
        #expect(try stuck(pool, ready, spec: "lease: 1h, floor: 2, \(Self.limit)", after: 3_700) == [])
    }

    @Test("nodes are not stuck during their notice, but a limit has to fall meanwhile")
    func notice() throws {
        let end = Self.start + .seconds(7_200)
        let draining = """
            nodes: 5, leaving: [{name: node, uid: u, reason: Surplus, since: \(Self.time), drainAt: '\(end)'}], \
            \(state("Reconciling", "Draining"))
            """
        #expect(try stuck(pool, "\(written), \(draining)", spec: Self.fixed, after: 7_200) == [])
        #expect(try stuck(pool, "\(written), \(draining)", spec: Self.fixed, after: 7_300) == [.limitNotLowered])
        #expect(try stuck(pool, "\(written), \(draining)", after: 100) == [.limitNotLowered])
        #expect(try stuck(pool, draining, after: 8_999) == [])
        #expect(try stuck(pool, draining, after: 9_000) == [.poolAboveAdmittedSize])
    }

    @Test("a pool with a fault is not ready; a denied edit and a halt are no faults")
    func unready() throws {
        #expect(try stuck(pool, state("Stalled", "Conflict"), after: 60) == [.poolNotReady])
        #expect(try stuck(pool, state("Reconciling", "Provisioning"), after: 600) == [])
        #expect(try stuck(pool, state("Reconciling", "Provisioning"), after: 1_800) == [.poolNotReady])
        for status in [state("Stalled", "Denied"), state("Reconciling", "Halted"), state(nil, "Ready")] {
            #expect(try stuck(pool, status, after: 1_000_000) == [])
        }
    }

    @Test("a deletion is blocked if it is denied, or waits for approval in a terminating namespace")
    func deletion() throws {
        let waiting = state("Reconciling", "AwaitingApproval")
        #expect(try stuck(pool, waiting, isDeleted: true, after: 600) == [])
        #expect(try stuck(pool, waiting, isDeleted: true, isTerminating: true, after: 0) == [.deletionBlocked])
        #expect(try stuck(pool, state("Stalled", "Denied"), isDeleted: true, after: 60) == [.deletionBlocked])
        let admitted = "\(lease), \(written), \(state("Draining", "Admitted"))"
        #expect(try stuck(pool, admitted, isDeleted: true, isTerminating: true, after: 600) == [])
    }

    @Test("the leader's report is read back from its lock")
    func report() {
        var report = ControllerReport()
        report.faults = [.noProgress: Self.start, .certificateLost: Self.start]
        var (journal, volume) = (JournalReport(), JournalReport.Volume(available: 1, capacity: 2))
        (volume.bytesPerDay, volume.daysLeft) = (3, 0)
        (journal.volume, journal.hasBucket) = (volume, true)
        (journal.history.leaders, journal.history.gaps, journal.history.lastGap) = (4, 1, Self.start)
        (report.journal, report.writeGuard, report.hasUnprobedWebhook) = (journal, .incomplete, true)
        let lease: JSONValue = [
            "metadata": ["annotations": ["interlock.dev/health": .string(report.text(by: "a"))]],
            "spec": ["holderIdentity": "a"],
        ]
        #expect(ControllerReport(lease: lease) == report)
    }

    @Test("a halt reaches all direct writes only through a webhook that fails closed and misses no agent")
    func writeGuard() {
        let closed: JSONValue = ["webhooks": [["failurePolicy": "Fail"], ["failurePolicy": "Ignore"]]]
        #expect(WriteGuard(closed, missesAgent: false) == .complete)
        #expect(WriteGuard(closed, missesAgent: true) == .incomplete)
        #expect(WriteGuard(["webhooks": [["failurePolicy": "Ignore"]]], missesAgent: false) == .incomplete)
        #expect(WriteGuard(nil, missesAgent: false) == .absent)
        let states: [WriteGuard?] = [.complete, .incomplete, .absent, nil]
        #expect(states.map { WriteGuard.beyondHalt($0) == nil } == [true, false, false, false])
    }

    @Test("a task is stuck without a verdict or an answer, unless it is held or has ended")
    func tasks() throws {
        #expect(try stuck(task, "", after: 119) == [])
        #expect(try stuck(task, "", after: 120) == [.taskWithoutVerdict])
        let planning = "phase: Planning, \(state("Reconciling", "Planning"))"
        #expect(try stuck(task, planning, after: 900) == [.taskWithoutVerdict])
        #expect(try stuck(task, "held: true, \(planning)", after: 100_000) == [])
        let waiting = "phase: AwaitingApproval, \(state("Reconciling", "AwaitingApproval"))"
        #expect(try stuck(task, waiting, after: 14_399) == [])
        #expect(try stuck(task, waiting, after: 14_400) == [.approvalOverdue])
        #expect(try stuck(task, "phase: Denied, \(state("Stalled", "Denied"))", after: 100_000) == [])
    }
}
