import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeCore
import KubeRuntime
import Testing

@testable import Controllers

@Suite("A change that arrives while the admission policies are unread or missing")
struct UnreadAdmissionTests {
    private static let unread = TrustBasis.none(reason: "the list is late", unread: .late)
    private static let missing = TrustBasis.none(reason: "a policy is missing")
    private static let interns = GuardPolicy.make("interns") {
        $0.match.users = ["intern"]
        $0.bounds = PolicyBounds()
        $0.bounds?.maxNodesPerPool = 4
    }

    private func status(ofTaskFor nodes: Int, group: String = "people", under trust: TrustBasis) async throws
        -> JSONValue?
    {
        let task = AgentTask.make("more", in: "n", agent: "devops", changes: [.scale("h100", to: nodes)]) {
            $0.metadata.annotations = [InterlockKey.requestedBy: "kim", InterlockKey.requestedByGroups: group]
        }
        return try await FrozenAdmission(others: [Self.interns, task], trust: trust).status {
            _ = try await TaskReconciler($0).reconcile(task.key)
        }
    }

    @Test(
        "a task waits, and is judged for an unknown requester only if the policies are really missing",
        arguments: [true, false])
    func waits(isUnread: Bool) async throws {
        let status = try await status(ofTaskFor: 6, under: isUnread ? Self.unread : Self.missing)
        #expect(status?["phase"] == (isUnread ? "Planning" : "Denied"))
        #expect(status?["message"]?.stringValue?.contains(isUnread ? "the list is late" : "interns") == true)
        #expect(!isUnread || status?["counted"] == nil, "it counts against the limits of an unknown requester")
    }

    @Test("an agent does not act as an AgentConfig that does not list it", arguments: [unread, missing])
    func agent(trust: TrustBasis) async throws {
        let status = try await status(ofTaskFor: 4, group: "ai-agents", under: trust)
        #expect(status?["message"]?.stringValue?.contains("can verify who created this task") == true)
    }

    @Test("an edit of a pool waits unless it is a decrease", arguments: [2, 4, 6])
    func edit(nodes: Int) async throws {
        var cluster = FrozenAdmission(others: [Self.interns], trust: Self.unread)
        (cluster.pool.spec.replicas, cluster.pool.metadata.generation) = (nodes, 2)
        let status = try await cluster.status { [pool = cluster.pool] services in
            let reconciler = GuardedReconciler(
                services, informer: services.context.cluster.pools,
                actuator: PoolActuator(providers: services.providers))
            _ = try await reconciler.judge(pool, pool.status, now: FrozenAdmission.now)
        }
        #expect(status?[path: "admitted", "replicas"] == (nodes == 2 ? .some(2) : .none), "\(status?.text() ?? "")")
        #expect(status?.text().contains("the list is late") == (nodes > 2), "\(status?.text() ?? "")")
    }

    @Test("a revocation stops a grant, and names no unverified approver")
    func revocation() async throws {
        var task = AgentTask.make("grant", in: "n", agent: "devops", changes: [])
        let grant = GrantStatus()
        task.status.grant = grant
        task.metadata.annotations[InterlockKey.approvalPrefix + "alice"] =
            "deny sha256:\(String(repeating: "a", count: 64)) \(grant.revocationMark) wrong data"
        _ = try await FrozenAdmission(others: [], trust: Self.unread).status { services in
            let revocation = services.approvals.revocation(of: task)
            #expect(revocation.isRevoked && revocation.by == nil)
        }
    }
}
