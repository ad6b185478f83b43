import InterlockAPI
import Testing

@testable import InterlockCheck
@testable import InterlockReports
@testable import ToolFixtures

@Suite("interlock check over tasks with a lease")
struct CheckLeaseTests {
    private static func task(_ change: String, lease: String = "6h") -> String {
        CheckTaskTests.agent + CheckTaskTests.task(change) + "  lease: \(lease)\n"
    }

    private static func pool(_ name: String = "pool") -> String {
        CheckFixture.pool(name, replicas: 2, more: "  ceiling: 20") + "---\n"
    }

    static let replicas =
        "change \"c\": a task that leases nodes may only set replicas of GPUNodePools; remove everything else from it, or remove spec.lease"

    static let refused: [(change: String, message: String)] = [
        ("{name: c, target: {kind: GPUNodePool, name: pool}, spec: {replicas: 3, region: eu-west-1}}", replicas),
        ("{name: c, target: {kind: GPUNodePool, name: pool}, spec: {region: eu-west-1}}", replicas),
        ("{name: c, target: {kind: GPUNodePool, name: pool}, spec: {replicas: 3, labels: {a: b}}}", replicas),
        ("{name: c, target: {kind: GPUNodePool, name: pool}, operation: Delete}", replicas),
        ("{name: c, target: {kind: AgentConfig, name: bot}, spec: {model: m2}}", replicas),
        (
            "{name: c, target: {kind: GPUNodePool, name: pool}, spec: {replicas: 2}}",
            "GPUNodePool pool has 2 nodes without a lease, and a lease can only scale up; request more, or remove spec.lease to scale down permanently"
        ),
    ]

    @Test("a lease that the controller would deny is denied with the same message", arguments: refused)
    func denied(change: String, message: String) {
        let report = CheckFixture.report(Self.pool() + Self.task(change))
        #expect(report.exitCode == .denied)
        #expect(
            report.findings.contains { $0.level == .denied && $0.message.contains(message) }, "\(report.findings)")
    }

    @Test("a change that no lease allows is denied also for an unknown pool")
    func unknownPool() {
        let lenient = CheckFixture.settings { $0.allowsUnknown = true }
        let report = CheckFixture.report(
            Self.task("{name: c, target: {kind: GPUNodePool, name: pool}, spec: {replicas: 3, region: us-east-1}}"),
            settings: lenient)
        #expect(report.exitCode == .denied)
        #expect(report.findings.contains { $0.message.contains(Self.replicas) }, "\(report.findings)")
    }

    @Test("a lease creates no pool")
    func newPool() {
        let report = CheckFixture.report(
            Self.task(
                "{name: c, target: {kind: GPUNodePool, name: pool}, spec: {gpuClass: nvidia-l4, region: eu, provider: {none: {}}}}"
            ))
        #expect(report.exitCode == .denied)
        #expect(report.findings.contains { $0.message.contains(Self.replicas) }, "\(report.findings)")
    }

    @Test("a lease that only adds nodes begins with the pool's current nodes")
    func planned() throws {
        let report = CheckFixture.report(
            Self.pool() + Self.task("{name: c, target: {kind: GPUNodePool, name: pool}, spec: {replicas: 3}}"))
        let change = try #require(report.changes.last)
        #expect(change.plan?.changes.first?.effect == "2 → 3 nodes")
        #expect(change.answer == .allowed, "\(report.findings)")
    }
}
