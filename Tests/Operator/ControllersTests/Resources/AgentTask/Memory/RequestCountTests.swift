import Cryptography
import Evidence
import FoundationEssentials
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization
import Testing

@testable import Controllers
@testable import SSHSignature

/// The time stands still unless a test moves it, so that no count depends on the machine's speed.
@Suite("The requests of a task", .timeLimit(.minutes(10)))
struct RequestCountTests {
    /// The controller's requests in words, without those that it sends whether or not there is a task.
    private final class Requests: Sendable {
        private let sent = Mutex<[String]>([])
        /// A controller that starts looks once for the field managers of earlier tasks.
        private let atStart = Mutex<Set<String>>(["list GPUNodePool", "list AgentConfig"])

        /// Returns those since the last call.
        func take() -> [String] { sent.withLock { exchange(&$0, with: []) } }

        func access(
            to base: any ClusterClient, _ hook: @escaping FaultyAccess.Hook = { _, _ in }
        ) -> FaultyAccess {
            FaultyAccess(base) { [self] moment, call in
                if moment == .before, let words = Self.words(for: call), atStart.withLock({ $0.remove(words) }) == nil {
                    sent.withLock { $0.append(words) }
                }
                try await hook(moment, call)
            }
        }

        private static func words(for call: FaultyAccess.Call) -> String? {
            let (verb, kind): (String, ResourceKind) =
                switch call {
                case .get(let object): ("get", object.kind)
                case .list(let kind): ("list", kind)
                case .create(let kind): ("create", kind)
                case .apply(let object, _, let mode): (mode.isDryRun ? "try" : "apply", object.kind)
                case .merge(let object, let part): (part == .status ? "status" : "patch", object.kind)
                case .delete(let object): ("delete", object.kind)
                }
            // An agent's delivery, the cluster's ledger, and the totals of a policy, which all tasks of a second share.
            let isBackground =
                [.configMap, SpendLedger.kind].contains(kind)
                || ([AgentConfig.kind, GuardPolicy.kind].contains(kind) && verb == "status")
            return isBackground ? nil : "\(verb) \(kind.kind)"
        }
    }

    private static let untilAdmission = ["try GPUNodePool", "list GuardPolicy", "status AgentTask"]
    private static let fromWrite = ["apply GPUNodePool", "status GPUNodePool", "status AgentTask"]

    private func events<Resource: CustomResource>(
        of type: Resource.Type, _ key: ObjectKey, in cluster: TestCluster
    ) async throws -> [JSONValue] {
        let uid = try #require(try await cluster.read(type, key)).metadata.uid
        return try await cluster.access.events(regarding: uid, in: key.namespace)
    }

    private func reasons(of task: ObjectKey, in cluster: TestCluster) async throws -> [String] {
        try await cluster.expectEvent("Succeeded", about: AgentTask.self, task)
        return try await events(of: AgentTask.self, task, in: cluster).compactMap { $0["reason"]?.stringValue }.sorted()
    }

    @Test("a task that adds a node takes ten requests, events included")
    func ten() async throws {
        try await TrustScenario.open { trust in
            let (cluster, pool) = (trust.cluster, trust.scenario.pool)
            let (clock, requests) = (ManualClock(start: .systemNow()), Requests())
            // So that the next controller has nothing to write when it starts.
            try await cluster.withController(configuration: TrustScenario.configuration) {
                try await cluster.expect(GPUNodePool.self, pool, to: "have a proof") {
                    $0.status.approvals?.proof != nil
                }
                try await cluster.expect(AgentConfig.self, trust.scenario.key(trust.scenario.agent), to: "have a proof")
                {
                    $0.status.approvals?.proof != nil
                }
            }
            try await cluster.withController(
                access: requests.access(to: cluster.controller.access), configuration: TrustScenario.configuration,
                now: { clock.time }
            ) {
                try await cluster.expectApprovalsBelieved()
                let before = try await events(of: GPUNodePool.self, pool, in: cluster)
                _ = requests.take()
                let key = try await trust.scenario.submit([.scale("h100", to: 3)])
                let task = try await cluster.expectPhase(.succeeded, of: key)
                #expect(try await reasons(of: key, in: cluster) == ["Admitted", "Succeeded"])
                let sent = requests.take()
                let proof = ["list ValidatingAdmissionPolicy", "list ValidatingAdmissionPolicyBinding"]
                #expect(sent.filter(proof.contains).sorted() == proof)
                #expect(sent.filter { !proof.contains($0) } == Self.untilAdmission + Self.fromWrite)
                #expect(try await events(of: GPUNodePool.self, pool, in: cluster) == before)
                #expect(task.status.steps.map(\.attempts) == [1])
            }
        }
    }

    @Test("after a slow admission, the write asks again for the dry run, the policies and the task")
    func slow() async throws {
        try await Scenario.withCluster { scenario in
            let (cluster, clock, requests) = (scenario.cluster, ManualClock(start: .systemNow()), Requests())
            try await cluster.withController { try await scenario.setUp() }
            let access = requests.access(to: cluster.controller.access) { moment, call in
                if moment == .after, case .merge(let object, _) = call, object.kind == AgentTask.kind {
                    clock.advanceWithoutWaiting(by: .answerTTL)
                }
            }
            try await cluster.withController(access: access, now: { clock.time }) {
                let key = try await scenario.submit([.scale("h100", to: 3)])
                try await cluster.expectPhase(.succeeded, of: key)
            }
            let again = ["get GPUNodePool", "try GPUNodePool", "list GuardPolicy", "get AgentTask"]
            #expect(requests.take() == Self.untilAdmission + again + Self.fromWrite)
        }
    }

    @Test("a halt that arrives while the admission is written holds the write that follows at once")
    func halt() async throws {
        try await Scenario.withCluster { scenario in
            let (cluster, clock) = (scenario.cluster, ManualClock(start: .systemNow()))
            try await cluster.withController { try await scenario.setUp() }
            let isFirst = Mutex(true)
            let access = FaultyAccess(cluster.controller.access) { moment, call in
                guard moment == .after, call.key.name == "task", isFirst.withLock({ exchange(&$0, with: false) })
                else { return }
                try await cluster.edit(GuardPolicy.self, ObjectKey(name: "guard"), ["spec": ["halt": true]])
                // The policy's own status waits for this write, so another task shows that the cache has the halt.
                let other = try await scenario.submit([.scale("h100", to: 4)], as: "other")
                try await cluster.expect(AgentTask.self, other, to: "be held") { $0.status.isHeld }
            }
            try await cluster.withController(access: access, now: { clock.time }) {
                let key = try await scenario.submit([.scale("h100", to: 3)])
                let task = try await cluster.expect(AgentTask.self, key, to: "be held") { $0.status.isHeld }
                #expect(task.status.phase == .applying)
            }
            #expect(try await cluster.read(GPUNodePool.self, scenario.pool)?.spec.replicas == nil)
        }
    }

    @Test("a pool that takes longer than a moment has its task say that the change is written")
    func slowPool() async throws {
        try await Scenario.withCluster { scenario in
            let cluster = scenario.cluster
            try await cluster.withController { try await scenario.setUp() }
            let isRefusing = Mutex(true)
            let access = FaultyAccess(cluster.controller.access) { moment, call in
                guard moment == .before, call.key == scenario.pool, case .merge = call, isRefusing.withLock({ $0 })
                else { return }
                throw Status(code: 503, reason: "ServiceUnavailable", message: "try again")
            }
            try await cluster.withController(access: access) {
                let key = try await scenario.submit([.scale("h100", to: 3)])
                let task = try await cluster.expect(AgentTask.self, key, to: "wait for the pool") {
                    $0.status.steps.first?.phase == .waiting
                }
                #expect(task.status.steps.map(\.attempts) == [1])
                isRefusing.withLock { $0 = false }
                try await cluster.expectPhase(.succeeded, of: key)
            }
        }
    }

    @Test("a new plan that is the same writes no status, no event and no line of the journal")
    func samePlan() async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "journal-\(UUID().uuidString)").path
        try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: folder) }
        try await Scenario.withCluster { scenario in
            let (cluster, clock, requests) = (scenario.cluster, ManualClock(start: .systemNow()), Requests())
            var configuration = InterlockController.Configuration(trustsUnverifiedApprovals: true)
            configuration.journal = JournalSettings(
                folder: JournalFolder(folder), key: try PrivateKey(SigningKey(.ed25519)))
            let key = scenario.key("task")
            let waiting = try await cluster.withController(configuration: configuration, now: { clock.time }) {
                try await scenario.setUp()
                try await scenario.policy { $0.approvals = [.make(quorum: 1)] }
                try await scenario.submit([.scale("h100", to: 6)])
                try await cluster.expectEvent("AwaitingApproval", about: AgentTask.self, key)
                return try await cluster.expectPhase(.awaitingApproval, of: key)
            }
            // A new controller plans each task again, and remembers nothing.
            try await clock.advance(by: .seconds(120))
            let dryRuns = AsyncStream<Void>.makeStream()
            let access = requests.access(to: cluster.controller.access) { moment, call in
                if moment == .after, call.key == scenario.pool, !call.isWrite { dryRuns.continuation.yield() }
            }
            try await cluster.withController(access: access, configuration: configuration, now: { clock.time }) {
                for await _ in dryRuns.stream { break }
                try await scenario.approve(key, by: "alice", digest: try #require(waiting.status.plan?.digest))
                let expected = ["Admitted", "Approved", "AwaitingApproval", "Planned", "Succeeded"]
                #expect(try await reasons(of: key, in: cluster) == expected)
            }
            #expect(requests.take() == ["try GPUNodePool"] + Self.untilAdmission + Self.fromWrite)
            var filter = JournalFilter()
            (filter.kind, filter.name) = (AgentTask.kind.kind, key.name)
            var (acts, names) = (try JournalFolder(folder).acts(filter), [String]())
            while let entry = try acts.next()?.entry { names.append(entry.act) }
            for name in ["Judged", "Planned", "Decided"] { #expect(names.count { $0 == name } == 1, "\(name)") }
        }
    }
}
