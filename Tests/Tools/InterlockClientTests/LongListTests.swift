import DevCluster
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient
@testable import ToolFixtures

@Suite("Long lists")
struct LongListTests {
    private func withServer(_ body: (DevCluster, ClusterSession) async throws -> Void) async throws {
        let server = DevCluster()
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        var failure: (any Error)?
        do { try await body(server, ClusterSession(client: client, namespace: "default")) } catch { failure = error }
        await client.shutdown()
        await server.shutdown()
        if let failure { throw failure }
    }

    private static func add(_ name: String, with session: ClusterSession) async throws {
        try await session.create(["apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": .string(name)]])
    }

    @Test("each object counts once, also if the server forgets the list between two pages")
    func pages() async throws {
        try await withServer { server, session in
            for number in 0..<260 { try await Self.add("map-\(number)", with: session) }
            for isForgotten in [false, true] {
                var calls = 0
                let names = try await session.reduce(.configMap, in: ["default"], into: [String]()) { names, item in
                    calls += 1
                    if isForgotten, calls == 1 {
                        try await Self.add("late", with: session)
                        try server.compact()
                    }
                    names.append(item.string(at: "metadata", "name") ?? "")
                }
                #expect(names.count { $0.hasPrefix("map-") } == 260 && Set(names).count == names.count)
                #expect((calls > names.count) == isForgotten)
            }
        }
    }

    @Test("a watched list follows its tasks, and asks again who can approve when their agent changes")
    func watched() async throws {
        try await withServer { _, session in
            var context = PendingContext(policies: ApprovingFixture.policies(), caller: ApprovingFixture.alice)
            context.permissions[PendingContext.place(AgentTask.kind, "shop")] = .allowed
            var watched = WatchedPendingList(context, as: .text)
            func change<Resource: CustomResource>(_ object: Resource) async throws {
                let listed = ListedObject(PackedJSON(object.json), kind: Resource.kind)
                try await watched.apply(.changed(listed), of: Resource.kind, in: "", asking: session)
            }
            try await change(ApprovingFixture.task("x"))
            #expect(watched.list.waiting.map(\.isForCaller) == [true])
            try await watched.apply(.unreadable("forbidden"), of: AgentTask.kind, in: "closed", asking: session)
            try await watched.apply(.listed([]), of: AgentTask.kind, in: "empty", asking: session)
            #expect(watched.list.waiting.count == 1 && watched.list.unreadable == [AgentTask.kind: "forbidden"])
            var agent = AgentConfig.make("devops-assistant", in: "shop") { $0.spec.owner.onCall = "alice" }
            agent.status.admitted = agent.spec
            try await change(agent)
            #expect(watched.list.waiting.map(\.isForCaller) == [false])
            try await change(ApprovingFixture.task("x") { $0.status.phase = .planning })
            #expect(watched.list.waiting.isEmpty && watched.list.otherWaitingTasks == 1)
            try await watched.apply(.listed([]), of: AgentTask.kind, in: "shop", asking: session)
            #expect(watched.list.otherWaitingTasks == 0)
        }
    }

    @Test("a namespace that refuses its list does not hide what waits in another")
    func refusal() async throws {
        try await withServer { server, session in
            try await session.create(CustomResourceDefinition.object(for: AgentTask.self))
            try await session.create(["apiVersion": "v1", "kind": "Namespace", "metadata": ["name": "shop"]])
            let shop = session.inNamespace("shop")
            try await shop.create(AgentTask.make("x", in: "shop", agent: "bot", changes: [.scale("h100", to: 6)]).json)
            _ = try await shop.client.mergePatch(
                AgentTask.kind, namespace: "shop", name: "x", patch: ["status": ["phase": "Planning"]],
                subresource: "status")
            let forbidden = Status(code: 403, reason: "Forbidden", message: "forbidden")
            try server.inject(.init(verb: "list", plural: "agenttasks", effect: .answer(forbidden)))
            let context = PendingContext(policies: ApprovingFixture.policies(), caller: ApprovingFixture.alice)
            let list = try await session.pending(in: ["default", "shop"], context, as: .text)
            #expect(list.otherWaitingTasks == 1 && list.unreadable[AgentTask.kind] != nil)
        }
    }
}
