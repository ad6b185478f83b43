import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("Whose turn it is, and which plans a change concerns")
struct FairnessTests {
    private static func task(
        _ name: String, _ phase: TaskPhase?, in namespace: String = "n", agent: String = "a",
        _ edit: (inout AgentTask) -> Void = { _ in }
    ) -> AgentTask {
        AgentTask.make(name, in: namespace, agent: agent, changes: [.scale("p", to: 3, name: "one")]) {
            $0.metadata.generation = 1
            $0.status.observedGeneration = phase == nil ? 0 : 1
            $0.status.phase = phase
            edit(&$0)
        }
    }

    private func cache(_ objects: [ResourceKind: [JSONValue]]) async -> ClusterCache {
        let cluster = ClusterCache(sources: FrozenSources(objects: objects), staleAfter: .seconds(60))
        let running = Task { await cluster.run() }
        defer { running.cancel() }
        for cache in cluster.caches { _ = await cache.waitUntilSynced() }
        return cluster
    }

    private func share(of task: AgentTask) async -> WorkShare {
        let agents = ["a", "b"].map { AgentConfig.make($0, in: "n").json }
        return WorkShares.task(task.key, in: await cache([AgentTask.kind: [task.json], AgentConfig.kind: agents]))
    }

    private func cached(_ pool: GPUNodePool) async throws -> CachedObject<GPUNodePool> {
        try #require(await cache([GPUNodePool.kind: [pool.json]]).pools.store[pool.key])
    }

    @Test("approvals, running tasks and leases go before new plans, and these before plans that are made again")
    func urgencies() async {
        let expected: [(AgentTask, WorkShare.Urgency)] = [
            (Self.task("running", .applying), .urgent),
            (Self.task("undone", .rollingBack), .urgent),
            (Self.task("leased", .succeeded) { $0.status.lease = LeaseStatus() }, .urgent),
            (
                Self.task("approved", .awaitingApproval) {
                    $0.metadata.annotations[InterlockKey.approvalPrefix + "alice"] = "x"
                }, .urgent
            ),
            (Self.task("new", nil), .ordinary),
            (Self.task("edited", .awaitingApproval) { $0.metadata.generation = 2 }, .ordinary),
            (Self.task("held", .planning), .ordinary),
            (Self.task("waiting", .awaitingApproval), .background),
            (Self.task("ended", .succeeded), .background),
        ]
        for (task, urgency) in expected { #expect(await share(of: task).urgency == urgency, "\(task.key)") }
    }

    @Test("each requester and agent has its own turns, and an invented agent gains none")
    func members() async {
        func member(_ agent: String, by user: String) async -> String {
            await share(
                of: Self.task("t", nil, agent: agent) { $0.metadata.annotations[InterlockKey.requestedBy] = user }
            ).member
        }
        let members = [await member("a", by: "u"), await member("b", by: "u"), await member("a", by: "v")]
        #expect(Set(members).count == 3)
        let invented = [await member("invented", by: "u"), await member("another", by: "u")]
        #expect(Set(invented).count == 1)
    }

    @Test("a node that becomes ready wakes the running task, and only a change that plans read wakes those that wait")
    func pools() async throws {
        let tasks = [Self.task("running", .applying), Self.task("waiting", .awaitingApproval)]
        let cluster = await cache([AgentTask.kind: tasks.map(\.json)])
        let pool = GPUNodePool.make("p", in: "n") { ($0.metadata.generation, $0.status.observedGeneration) = (1, 1) }
        func woken(from old: GPUNodePool? = nil, _ edit: (inout GPUNodePool) -> Void) async throws -> [String] {
            var new = pool
            edit(&new)
            let (before, after) = (try await cached(old ?? pool), try await cached(new))
            return PlanTriggers.tasks(of: .updated(old: before, new: after), in: cluster).map(\.name).sorted()
        }
        #expect(try await woken { $0.status.readyReplicas = 3 } == ["running"])
        #expect(try await woken { $0.status.nodes = 3 } == ["running", "waiting"])
        #expect(try await woken { $0.metadata.labels["env"] = "prod" } == ["running", "waiting"])
        #expect(try await woken { $0.metadata.generation = 2 } == [])
        var edited = pool
        edited.status.observedGeneration = 0
        #expect(try await woken(from: edited) { $0.status.readyReplicas = 3 } == ["running", "waiting"])
    }

    @Test("a policy wakes the tasks of the namespaces that it matched or matches, unless it says who is one person")
    func policies() async throws {
        let tasks = ["a", "b", "c"].map { Self.task("t", .awaitingApproval, in: $0) }
        let cluster = await cache([AgentTask.kind: tasks.map(\.json)])
        func policy(_ edit: (inout GuardPolicySpec) -> Void) async throws -> CachedObject<GuardPolicy> {
            let policy = GuardPolicy.make("g", edit)
            return try #require(await cache([GuardPolicy.kind: [policy.json]]).policies.store[policy.key])
        }
        func woken(_ change: KubeRuntime.Change<GuardPolicy>) -> [String] {
            PlanTriggers.tasks(in: [.awaitingApproval], of: change, in: cluster).map(\.namespace).sorted()
        }
        let first = try await policy { $0.match.namespaces = ["a"] }
        let second = try await policy { $0.match.namespaces = ["b"] }
        let people = try await policy { ($0.match.namespaces, $0.identities) = (["a"], [PersonIdentity()]) }
        #expect(woken(.added(first)) == ["a"] && woken(.deleted(second)) == ["b"])
        #expect(woken(.updated(old: first, new: second)) == ["a", "b"])
        #expect(woken(.updated(old: first, new: first)) == [])
        #expect(woken(.updated(old: first, new: people)) == ["a", "b", "c"])
    }

    @Test("the end of a task wakes those that wait for its target, unless it was refused at first sight")
    func ends() async throws {
        let cluster = await cache([AgentTask.kind: [Self.task("held", .planning).json]])
        func woken(from old: TaskPhase?, to new: TaskPhase) async throws -> [String] {
            var versions: [CachedObject<AgentTask>] = []
            for task in [Self.task("t", old), Self.task("t", new)] {
                versions.append(try #require(await cache([AgentTask.kind: [task.json]]).tasks.store[task.key]))
            }
            return PlanTriggers.tasks(after: .updated(old: versions[0], new: versions[1]), in: cluster).map(\.name)
        }
        #expect(try await woken(from: .applying, to: .succeeded) == ["held"])
        #expect(try await woken(from: nil, to: .denied) == [])
    }
}
