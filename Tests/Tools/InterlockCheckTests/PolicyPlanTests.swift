import Controllers
import DevCluster
import FoundationEssentials
import Gate
import InterlockAPI
import InterlockPlan
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import KubeRuntime
import Previews
import Testing

@testable import InterlockCheck
@testable import InterlockClient
@testable import InterlockReports
@testable import ToolFixtures

@Suite("interlock plan with a policy")
struct PolicyPlanTests {
    private static let header = "apiVersion: interlock.dev/v1alpha1\nkind: GuardPolicy\nmetadata: {name: guard}\n"

    private static func files(_ text: String) throws -> PlanFiles {
        let path = FileManager.default.temporaryDirectory.path + "/plan-\(UUID().uuidString).yaml"
        try UserFile.write(Array(text.utf8), to: path)
        defer { try? FileManager.default.removeItem(atPath: path) }
        return try PlanFiles(reading: [path])
    }

    @Test("a misspelled field of a task is an error, because the API server would drop it")
    func misspelledField() {
        let task = """
            apiVersion: interlock.dev/v1alpha1
            kind: AgentTask
            metadata: {name: more}
            spec: {agent: a, objective: o, justification: j, bounds: {maxHourlyIncrese: "1"}}
            """
        let error = #expect(throws: ClientError.self) { try Self.files(task) }
        #expect(error?.message.contains("spec.bounds.maxHourlyIncrese: unknown field") == true)
    }

    /// A pool of H100 at 10 USD each that task `grew` took from 4 nodes to 6. Task `waits` asks for 12.
    private func withCluster(_ body: (ClusterSession, TestCluster) async throws -> Void) async throws {
        let server = DevCluster()
        let endpoint = try await server.start()
        let clients = ["admin", "controller"].map { TestCluster.client(of: endpoint, as: $0) }
        var cluster = TestCluster(admin: .init(clients[0]), controller: .init(clients[1]))
        let admin = ClusterSession(client: clients[0], namespace: "ml")
        let result: Swift.Result<Void, any Error>
        do {
            try await admin.installEmbedded()
            cluster.expectedAdmission = try Self.admission(in: Manifests.defaultNamespace)
            var configuration = InterlockController.Configuration(
                expectedAdmission: cluster.expectedAdmission, admissionGrace: .zero)
            configuration.policySettlingTime = .zero
            configuration.recordsVerdicts = true
            result = .success(
                try await cluster.withController(configuration: configuration) {
                    try await fill(cluster)
                    try await body(admin, cluster)
                })
        } catch {
            result = .failure(error)
        }
        for client in clients { await client.shutdown() }
        await server.shutdown()
        try result.get()
    }

    private func fill(_ cluster: TestCluster) async throws {
        try await cluster.createNamespace("ml")
        try await cluster.apply(PriceBook.make())
        try await cluster.apply(
            GuardPolicy.make("edits") {
                $0.approvals.append(
                    .make("many", quorum: 1, when: "object.kind == 'GPUNodePool' && object.spec.replicas > 8"))
            })
        try await cluster.apply(AgentConfig.make("bot", in: "ml"))
        let pool = GPUNodePool.make("h100", in: "ml", floor: 1) {
            ($0.spec.initialReplicas, $0.spec.gpusPerNode) = (4, 1)
        }
        try await cluster.apply(pool)
        _ = try await cluster.expectApplied(4, to: pool.key)
        for (name, size, phase) in [("grew", 6, TaskPhase.succeeded), ("waits", 12, .awaitingApproval)] {
            let task = AgentTask.make(name, in: "ml", agent: "bot", changes: [.scale("h100", to: size)]) {
                $0.metadata.annotations = [:]
            }
            try await cluster.apply(task)
            _ = try await cluster.expectPhase(phase, of: task.key)
        }
        try await cluster.expect(
            VerdictRecord.self, ObjectKey(namespace: "ml", name: VerdictRecord.name), to: "have both tasks"
        ) {
            $0.status.groups.filter { $0.source == .task }.map(\.outcome) == [.approvalNeeded, .allowed]
        }
    }

    private static func admission(in namespace: String) throws -> ExpectedAdmission {
        try Manifests.expectedAdmission(agentGroups: [AdmissionManifests.agentGroup], namespace: namespace)
    }

    private func plan(
        _ spec: String, named name: String = "guard", in session: ClusterSession,
        since: Timestamp = Timestamp(seconds: 0), withEdits: Bool = false
    ) async throws -> PolicyPreview {
        let files = try Self.files(Self.header.replacing("guard}", with: "\(name)}") + "spec: \(spec)")
        var preview = try #require(
            try await files.policyPreviews(in: session, since: since, expecting: Self.admission).first)
        // The creation of the pool is a recorded change, too.
        if !withEdits { preview.recent.removeAll { $0.kind != AgentTask.kind.kind } }
        return preview
    }

    @Test("it names the pools, the waiting tasks and the recent tasks that the policy would stop, and writes nothing")
    func stops() async throws {
        try await withCluster { session, cluster in
            let tight = try await plan("{bounds: {maxNodesPerPool: 5, maxGPUs: 5}}", in: session)
            #expect(tight.violations.map(\.key.name) == ["h100"])
            #expect(tight.overruns.count == 1)
            #expect(tight.waiting.map { "\($0.key.name) \($0.outcome.rawValue)" } == ["waits Denied"])
            #expect(
                tight.recent.map { "\($0.key.name) \($0.outcome.rawValue) \($0.effect)" } == [
                    "grew Denied h100: 4 → 6 nodes"
                ])
            #expect(PolicyPlanDocument.exitCode(tight) == .denied)
            let text = PolicyPlanReport(tight, on: RecordedOutput().terminal).lines.joined(separator: "\n")
            #expect(text.contains("AgentTask ml/waits  would be denied  (h100: 6 → 12 nodes)"), "\(text)")

            // The step of the past task was 2, whatever the pool has today.
            #expect(try await plan("{bounds: {maxScaleStep: 1, scaleWindow: 0s}}", in: session).recent.count == 1)
            #expect(try await plan("{bounds: {maxScaleStep: 2, scaleWindow: 0s}}", in: session).recent.isEmpty)
            let all = try await plan("{bounds: {maxNodesPerPool: 3}}", in: session, withEdits: true)
            #expect(all.recent.map(\.kind) == ["AgentTask", "GPUNodePool"] && all.gaps.isEmpty)
            let later = Timestamp.systemNow() + .seconds(60)
            #expect(try await plan("{bounds: {maxGPUs: 5}}", in: session, since: later).recent.isEmpty)

            let asking = try await plan(
                "{approvals: [{name: dear, when: cost.hourlyDelta > 15.0, from: {users: [alice]}}]}", in: session)
            #expect((asking.waiting + asking.recent).map(\.outcome) == [.approvalNeeded, .approvalNeeded])
            #expect(PolicyPlanDocument.exitCode(asking) == .approvalNeeded)

            let audit = try await plan("{enforcement: Audit, bounds: {maxGPUs: 5}}", in: session)
            #expect(audit.waiting.count == 1 && PolicyPlanDocument.exitCode(audit) == nil)
            let elsewhere = try await plan("{match: {namespaces: [web]}, halt: true}", in: session)
            #expect(elsewhere.matchedPools == 0 && elsewhere.outcome == .admitted)
            #expect(elsewhere.matchedNamespaces == 0)
            let halted = try await plan("{halt: true}", in: session)
            #expect(halted.blocks.count == 1 && halted.waiting.map(\.outcome) == [.held])

            let looser = try await plan("{approvals: [{name: nobody, when: 'false'}]}", named: "edits", in: session)
            #expect(looser.installed == .enforce && looser.waiting.map(\.outcome) == [.admitted])

            #expect(try await session.all(GuardPolicy.self).map(\.metadata.name) == ["edits"])
            #expect(
                try await cluster.read(AgentTask.self, ObjectKey(namespace: "ml", name: "waits"))?.status.phase
                    == .awaitingApproval)
        }
    }

    @Test("it says what Interlock would do by itself, and whether a budget has room")
    func actions() async throws {
        try await withCluster { session, cluster in
            _ = try await cluster.expectAny(SpendLedger.kind, "the cluster's ledger to count") {
                $0[path: "status", "through"] != nil
            }
            let spec =
                "{idleness: {retireAfter: 1h}, budget: {currency: USD, maxMonthly: '1000', onExhausted: ScaleToFloor}}"
            let preview = try await plan(spec, in: session)
            #expect(preview.actions.map(\.kind) == [.scaleToFloor, .idleness])
            #expect(preview.actions.allSatisfy { !$0.isDue && $0.message.contains("6 nodes to its minimum size of 1") })
            #expect(preview.budgets.map(\.isExceeded) == [true])
            let roomy = try await plan("{budget: {currency: USD, maxMonthly: '900000'}}", in: session)
            #expect(roomy.budgets.map(\.problem) == [nil])
            #expect(roomy.outcome == .admitted && roomy.actions.isEmpty)
        }
    }

    @Test("a policy with an error is refused at its line, and policies beside pools are left out as before")
    func input() throws {
        let broken = Self.header + "spec:\n  approvals: [{name: a, when: 'cost.', from: {users: [alice]}}]"
        let error = #expect(throws: ClientError.self) { try Self.files(broken) }
        #expect(error?.message.contains(".yaml:5:") == true)
        let mixed = try Self.files(broken + "\n---\n" + CheckFixture.pool())
        #expect(mixed.policies.isEmpty && mixed.objects.count == 1 && mixed.notes.count == 1)
    }
}
