import DevCluster
import InterlockAPI
import InterlockClient
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Providers
import Simulations
import Testing

@testable import InterlockScan

@Suite("A scan of the embedded API server")
struct ScanServerTests {
    private typealias Fixture = ScanFixture

    /// With Karpenter's kinds and `ScanFixture.training`, and without Interlock.
    private func withCluster(_ body: (DevCluster, ClusterSession) async throws -> Void) async throws {
        let server = DevCluster()
        let client = TestCluster.client(of: try await server.start(), as: "admin")
        let cluster = TestCluster(admin: .init(client))
        var failure: (any Error)?
        do {
            try await cluster.install(try ProviderDefinitions.karpenter())
            for namespace in ["research", "shop", "web"] { try await cluster.createNamespace(namespace) }
            for object in Fixture.training {
                let kind = try #require(
                    [ResourceKind.node, .pod, .nodePool].first { object["kind"]?.stringValue == $0.kind })
                _ = try await client.create(kind, object: object)
            }
            try await body(server, ClusterSession(client: client, namespace: "default"))
        } catch {
            failure = error
        }
        await client.shutdown()
        await server.shutdown()
        if let failure { throw failure }
    }

    @Test("it needs no installation, and pods that have ended hold no GPU")
    func whole() async throws {
        try await withCluster { _, session in
            _ = try await session.client.mergePatch(
                .pod, namespace: "shop", name: "small", patch: ["status": ["phase": "Succeeded"]], subresource: "status"
            )
            let scan = try await session.scan(books: [try Fixture.book()], at: Fixture.now)
            #expect(scan.problems.filter { $0.kind != .separationOfDuties } == [])
            #expect(scan.hourly == .exactly("160") && scan.hourlyAtLimits == .exactly("320"))
            #expect(scan.unrequested?.gpus == 8 && scan.caller != nil)
        }
    }

    @Test("a missing right is named, and the rest is there", arguments: ["nodes", "pods", "nodepools", "rolebindings"])
    func forbidden(plural: String) async throws {
        try await withCluster { server, session in
            try server.refuseOnce(list: plural, code: 403, reason: "Forbidden")
            let scan = try await session.scan(books: [try Fixture.book()], at: Fixture.now)
            let missing = scan.problems.filter { $0.kind == .missingRight }
            #expect(
                missing.count == 1
                    && missing.first?.message.hasPrefix("you do not have permission to list \(plural)") == true)
            #expect(scan.groups.map(\.name) == ["training"])
            #expect(scan.hourly == (plural == "nodes" ? .unknown : .exactly("160")))
            #expect((scan.namespaces == nil) == ["nodes", "pods"].contains(plural))
            #expect(scan.hourlyAtLimits.isWhole == ["pods", "rolebindings"].contains(plural))
            #expect((scan.accounts == nil) == (plural == "rolebindings"))
        }
    }

    @Test("a long list shows progress, and nothing counts twice if it must begin again")
    func pages() async throws {
        try await withCluster { server, session in
            for index in 0..<510 {
                _ = try await session.client.create(.node, object: Fixture.node("small-\(index)", "g6.xlarge"))
            }
            var shown: [String] = []
            let scan = try await session.scan(books: [try Fixture.book()], at: Fixture.now) { line in
                let isFirstPage = line.hasPrefix("reading nodes: 500") && !shown.contains(line)
                if isFirstPage {
                    #expect(throws: Never.self) { try server.refuseOnce(list: "nodes", code: 410, reason: "Expired") }
                }
                shown.append(line)
            }
            #expect(shown.count { $0.hasPrefix("reading nodes: 500") } == 2)
            #expect(scan.gpus == 16 + 510)
        }
    }
}

extension DevCluster {
    fileprivate func refuseOnce(list plural: String, code: Int, reason: String) throws {
        try inject(
            .init(verb: "list", plural: plural, effect: .answer(Status(code: code, reason: reason, message: "no"))))
    }
}
