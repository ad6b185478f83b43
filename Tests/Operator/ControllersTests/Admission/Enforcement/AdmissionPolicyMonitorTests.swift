import Gate
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Logging
import Metrics
import Testing

@testable import Controllers

@Suite("Watching the admission policies")
struct AdmissionPolicyMonitorTests {
    static let served = [
        ResourceKind.validatingAdmissionPolicy: [PolicyFixture.served(PolicyFixture.policy)],
        .validatingAdmissionPolicyBinding: [PolicyFixture.served(PolicyFixture.binding)],
    ]

    static var record: JSONValue {
        let versions = PolicyFixture.versions()
        var manifest = EnforcementRecord(namespace: "interlock-system", versions: versions).manifest()
        manifest["metadata"]?["creationTimestamp"] = "2026-11-21T10:00:00Z"
        manifest["metadata"]?["uid"] = "r1"
        manifest["metadata"]?["resourceVersion"] = "9"
        return manifest
    }

    /// Runs `body` with a monitor whose caches contain these objects and never change.
    private func withMonitor(
        _ objects: [ResourceKind: [JSONValue]], unserved: Set<ResourceKind> = [], silent: Set<ResourceKind> = [],
        expected: ExpectedAdmission = PolicyFixture.expected, clock: ManualClock = ManualClock(),
        until settled: @escaping @Sendable (TrustBasis) -> Bool,
        _ body: (AdmissionPolicyMonitor, ManualClock) async throws -> Void
    ) async throws {
        let monitor = AdmissionPolicyMonitor(
            .init(
                expected: expected, namespace: "interlock-system", grace: .seconds(5), staleAfter: .seconds(150)),
            sources: FrozenSources(objects: objects, silent: silent, unserved: unserved, clock: clock), clock: clock,
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }, metrics: NOOPMetricsHandler.instance)
        let (changes, continuation) = AsyncStream.makeStream(of: TrustBasis.self)
        monitor.onChange { continuation.yield($0) }
        let running = Task { await monitor.run() }
        defer { running.cancel() }
        for await basis in changes where settled(basis) { break }
        try await body(monitor, clock)
    }

    private static func reason(_ basis: TrustBasis) -> String {
        guard case .none(let reason) = basis.trust else { return "" }
        return reason
    }

    @Test("approvals count when the policies are in force and recorded, from the time of the record on")
    func recorded() async throws {
        let objects = Self.served.merging([.configMap: [Self.record]]) { $1 }
        try await withMonitor(objects, until: { $0.policies != nil }) { monitor, _ in
            let policies = try #require(monitor.trustBasis.policies)
            #expect(policies.since == Timestamp(parsing: "2026-11-21T10:00:00Z"))
            #expect(policies.versions == PolicyFixture.versions())
        }
    }

    static let others: [(String, JSONValue)] = [("policies", "sha256:00"), ("immutable", false)]

    @Test("a record with other versions does not count, nor one that could have been changed", arguments: others)
    func otherRecord(_ field: String, _ value: JSONValue) async throws {
        var record = Self.record
        if field == "immutable" { record["immutable"] = value } else { record["data"]?[field] = value }
        let objects = Self.served.merging([.configMap: [record]]) { $1 }
        try await withMonitor(objects, until: { Self.reason($0).contains("just come into force") }) { monitor, _ in
            #expect(Self.reason(monitor.trustBasis).contains("just come into force"))
        }
    }

    @Test("the policies must be in force for the whole grace before they are recorded")
    func grace() async throws {
        try await withMonitor(Self.served, until: { Self.reason($0).contains("just come into force") }) {
            monitor, clock in
            let versions = PolicyFixture.versions()
            #expect(monitor.graceLeft(for: versions) == .seconds(5))
            try await clock.advance(by: .seconds(3))
            #expect(monitor.graceLeft(for: versions) == .seconds(2))
            #expect(monitor.graceLeft(for: PolicyFixture.versions(2)) == nil)
            try await clock.advance(by: .seconds(3))
            #expect(monitor.graceLeft(for: versions) == .zero)
        }
    }

    @Test("a new pod waits for the record of its policies, but not for ever: the leader may be of the old version")
    func installed() async throws {
        try await withMonitor(Self.served, until: { Self.reason($0).contains("just come into force") }) {
            monitor, clock in
            #expect(monitor.installationProblem?.contains("just come into force") == true)
            try await clock.advance(by: .seconds(15))
            monitor.update()
            #expect(monitor.installationProblem == nil)
            // It serves the webhook also while approvals do not count.
            try await clock.advance(by: .seconds(150))
            #expect(monitor.installationProblem == nil && Self.reason(monitor.trustBasis).contains("has not confirmed"))
        }
        try await withMonitor([:], until: { Self.reason($0).contains("is missing") }) { monitor, clock in
            try await clock.advance(by: .seconds(15))
            monitor.update()
            #expect(monitor.installationProblem?.contains("test-approvals is missing") == true)
        }
    }

    @Test("a cache that was not confirmed for 150 seconds is not used any more")
    func stale() async throws {
        let objects = Self.served.merging([.configMap: [Self.record]]) { $1 }
        try await withMonitor(objects, until: { $0.policies != nil }) { monitor, clock in
            try await clock.advance(by: .seconds(150))
            #expect(Self.reason(monitor.trustBasis).isEmpty)
            try await clock.advance(by: .seconds(1))
            #expect(
                Self.reason(monitor.trustBasis).contains(
                    "has not confirmed the validatingadmissionpolicies for more than 150 s"))
        }
    }

    @Test("no approval counts before every kind has been read")
    func unsynced() async throws {
        try await withMonitor(
            Self.served, silent: [.validatingAdmissionPolicyBinding],
            until: { Self.reason($0).contains("have not been read yet") }
        ) { monitor, _ in
            #expect(Self.reason(monitor.trustBasis).contains("have not been read yet"))
            #expect(monitor.trustBasis.unread != nil)
        }
    }

    @Test("on a server without mutating policies, the variant without them is in force")
    func withoutMutation() async throws {
        let expected = ExpectedAdmission(variants: [
            [PolicyFixture.mutation, PolicyFixture.policy, PolicyFixture.binding],
            [PolicyFixture.policy, PolicyFixture.binding],
        ])
        let objects = Self.served.merging([.configMap: [Self.record]]) { $1 }
        try await withMonitor(
            objects, unserved: [.mutatingAdmissionPolicy, .mutatingAdmissionPolicyBinding], expected: expected,
            until: { $0.policies != nil }
        ) { monitor, _ in
            #expect(monitor.trustBasis.trust == .apiServer)
        }
    }
}
