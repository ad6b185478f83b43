import DevCluster
import Foundation
import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient

@Suite("Restoring a backup")
struct RestoreTests {
    private static let namespace: JSONValue = [
        "apiVersion": "v1", "kind": "Namespace", "metadata": ["name": "shop", "uid": "n", "labels": ["env": "prod"]],
    ]

    private static let pool: JSONValue = {
        let pool = GPUNodePool.make("h100", in: "shop")
        return pool.json.merging(patch: [
            "metadata": ["uid": "p", "generation": 3],
            "status": [
                "admitted": pool.spec.json,
                "admittedBy": ["digest": "d", "at": "2026-11-21T10:00:00Z", "generation": 3],
                "overlays": [["task": "shop/t", "taskUID": "t", "change": "c", "digest": "d", "replicas": 4]],
            ],
        ])
    }()

    private static func task(_ name: String, requester: String) -> JSONValue {
        let proof = ApprovalProof.digest("agent-bot", groups: nil, others: nil, generation: nil)
        return AgentTask.make(name, in: "shop", agent: "a", changes: [.scale("h100", to: 4)]).json.merging(patch: [
            "metadata": [
                "uid": .string(name), "generation": 1,
                "annotations": [
                    InterlockKey.requestedBy: .string(requester), InterlockKey.requestedByGroups: .null,
                    "approvals.interlock.dev/alice": "approve 0123456789ab",
                ],
            ],
            "status": [
                "phase": "Succeeded", "session": ["id": "0f1e2d3c-1", "startedAt": "2026-11-21T10:00:00Z"],
                "approvals": ["proof": ["policies": "p", "generation": 1, "requester": .string(proof)]],
            ],
        ])
    }

    private static func ledger(spent: String) -> JSONValue {
        [
            "apiVersion": .string(SpendLedger.kind.apiVersion), "kind": "SpendLedger",
            "metadata": ["name": "guard-2026-11", "uid": "l"], "spec": ["currency": "USD"],
            "status": ["spent": .string(spent)],
        ]
    }

    private static let objects = [
        namespace, pool, task("t", requester: "agent-bot"), task("forged", requester: "alice"), ledger(spent: "500"),
    ]

    /// With the admission policies, and without a controller.
    static func withCluster(_ body: (_ admin: ClusterSession, _ approver: ClusterSession) async throws -> Void)
        async throws
    {
        let server = DevCluster()
        let endpoint = try await server.start()
        let sessions = ["admin", "alice"].map {
            ClusterSession(client: TestCluster.client(of: endpoint, as: $0), namespace: "shop")
        }
        let result: Result<Void, any Error>
        do {
            try await sessions[0].installEmbedded()
            result = .success(try await body(sessions[0], sessions[1]))
        } catch {
            result = .failure(error)
        }
        for session in sessions { await session.client.shutdown() }
        await server.shutdown()
        try result.get()
    }

    @Test("only an admin restores leases, spend and results, without approvals and unproven requesters, and only once")
    func whole() async throws {
        try await Self.withCluster { admin, approver in
            let backup = try Backup(Self.objects)
            let plan = try await admin.plan(restoring: backup)
            let refusal = await #expect(throws: ClientError.self) { try await approver.restore(plan) }
            #expect(refusal?.kind == .forbidden)
            #expect(try await admin.backup().isEmpty)

            #expect(try await admin.restore(plan) == [])
            let tasks = try await admin.all(AgentTask.self)
            #expect(tasks.map { $0.metadata.annotations[InterlockKey.requestedBy] } == [nil, "agent-bot"])
            #expect(tasks.map(\.status.phase) == [.succeeded, .succeeded])
            #expect(tasks.flatMap(\.metadata.annotations.keys).filter(Stamps.isAnswer).isEmpty)
            let pool = try #require(try await admin.all(GPUNodePool.self).first)
            #expect(pool.status.activeLeases.first?.taskUID == tasks.last?.metadata.uid)
            #expect(pool.status.admittedBy?.generation == 1 && !pool.metadata.isRestored)
            #expect(try await admin.all(SpendLedger.self).first?.status.spent == Money(json: "500"))
            #expect(try await admin.plan(restoring: backup).isEmpty)
        }
    }

    @Test(
        "a pool with the same name gets the admission only if it is the same pool, without a history of its own",
        arguments: [
            (["metadata": ["labels": [RestoreKey.veleroLabel: "r"]]], true), (["spec": ["floor": 1]], false),
            (["metadata": ["labels": ["team": "other"]]], false), (["metadata": ["uid": "p"]], false),
            (["status": ["overlays": [["task": "shop/newer"]]]], false),
        ] as [(JSONValue, Bool)])
    func existingPool(difference: JSONValue, isRestored: Bool) throws {
        let live = Self.pool.merging(patch: ["metadata": ["uid": "new"], "status": .null]).merging(patch: difference)
        #expect((try RestoreAction(Backup([Self.pool]).items[0], live: live) == .restoreStatus) == isRestored)
    }

    @Test("a pool whose deletion waits is replaced by a copy with its admission and its lease")
    func undelete() async throws {
        let file = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString)
        defer { try? FileManager.default.removeItem(at: file) }
        try await Self.withCluster { admin, _ in
            let held = Self.pool.merging(patch: ["metadata": ["finalizers": [.string(InterlockKey.capacityFinalizer)]]])
            _ = try await admin.restore(try await admin.plan(restoring: try Backup([Self.namespace, held])))
            await #expect(throws: ClientError.self) { try await admin.undelete(pool: "h100", savingTo: file.path) }
            try await admin.client.delete(GPUNodePool.kind, namespace: "shop", name: "h100")
            try await admin.undelete(pool: "h100", savingTo: file.path)
            let pool = try #require(try await admin.all(GPUNodePool.self).first)
            #expect(!pool.metadata.isBeingDeleted && pool.metadata.finalizers == [InterlockKey.capacityFinalizer])
            #expect(pool.status.admitted == pool.spec && pool.status.activeLeases.count == 1)
            #expect(try await admin.plan(restoring: try Backup(at: file.path)).isEmpty)
        }
    }

    @Test("an old backup does not lower spend")
    func spend() throws {
        let item = try Backup([Self.ledger(spent: "500")]).items[0]
        #expect(try RestoreAction(item, live: Self.ledger(spent: "501")) == .nothing)
        #expect(try RestoreAction(item, live: Self.ledger(spent: "1")) == .restoreStatus)
    }

    @Test("a new ledger that has counted more keeps its spend, and gets the accounts that only the backup has")
    func measuredUsage() throws {
        func status(_ accounts: [(String, Int64)]) -> JSONValue {
            var status = SpendLedgerStatus()
            status.accounts = accounts.map { name, amount in
                var account = SpendAccount()
                (account.namespace, account.pool, account.month.amount) = ("shop", name, Money(amount))
                return account
            }
            status.spent = SpendMeter.spent(status).money
            return status.json
        }
        let saved = status([("job/ended", 5), ("h100", 10)]).merging(patch: ["fieldOfALaterVersion": 1])
        let live = status([("h100", 40)])
        let item = try Backup([Self.ledger(spent: "0").merging(patch: ["status": saved])]).items[0]
        func action(_ status: JSONValue) throws -> RestoreAction {
            try RestoreAction(
                item,
                live: item.object.merging(patch: ["metadata": ["uid": "new"], "status": .null]).merging(patch: [
                    "status": status
                ]))
        }
        #expect(try action(live) == .restoreStatus)
        let restored = try LedgerRestore(saved: saved, live: live).supplemented
        #expect(restored == status([("h100", 40), ("job/ended", 5)]).merging(patch: ["fieldOfALaterVersion": 1]))
        #expect(try action(restored) == .nothing)
        // The controller has merged the accounts of the namespace.
        #expect(try action(status([("", 45)])) == .nothing)
        #expect(try LedgerRestore(saved: saved, live: [:]).replaced == saved)
    }

    @Test("the status of a task is restored as a whole, with new UIDs in its references but not in users' text")
    func wholeStatus() throws {
        func status(_ uid: JSONValue) -> JSONValue {
            [
                "fieldOfALaterVersion": [["taskUID": uid, "used": 3]],
                "admission": ["targets": [["uid": uid, "spec": ["uid": "p"]]]],
            ]
        }
        let item = try Backup([Self.task("t", requester: "agent-bot").merging(patch: ["status": status("p")])]).items[0]
        #expect(
            try item.status(for: [:], uids: ["p": "new"])
                == item.status.merging(patch: status("new")).merging(patch: ["observedGeneration": 0]))
    }

    @Test("a damaged backup is refused before anything is written")
    func damaged() {
        let patches: [JSONValue] = [["metadata": ["uid": .null]], ["status": ["admitted": 7]]]
        for objects in patches.map({ [Self.pool.merging(patch: $0)] }) + [[Self.pool, Self.pool]] {
            #expect(throws: ClientError.self) {
                try RestorePlan(of: try Backup(objects), over: [], at: Timestamp(seconds: 0))
            }
        }
    }

    @Test("an unpacked Velero backup is read, and each of its objects once")
    func velero() throws {
        let root = FileManager.default.temporaryDirectory.appendingPathComponent(UUID().uuidString)
        defer { try? FileManager.default.removeItem(at: root) }
        for (path, object) in [
            ("namespaces/cluster/shop.json", Self.namespace),
            ("gpunodepools.interlock.dev/namespaces/shop/h100.json", Self.pool),
            ("gpunodepools.interlock.dev/v1alpha1-preferredversion/namespaces/shop/h100.json", Self.pool),
        ] {
            let file = root.appendingPathComponent("resources/" + path)
            try FileManager.default.createDirectory(
                at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
            try UserFile.write(object.bytes(), to: file.path)
        }
        #expect(try Backup(at: root.path).summary == "1 Namespace, 1 GPUNodePool")
        #expect(throws: ClientError.self) { try Backup(at: root.path, namespace: "other") }
    }
}

extension RestoreTests {
    @Test("the running lease of a workload survives beside those of the new cluster, with its end and without its UID")
    func workloadLeases() throws {
        func lease(_ name: String) -> JSONValue {
            [
                "namespace": "shop", "kind": "Deployment.apps", "apiVersion": "apps/v1", "name": .string(name),
                "uid": "old",
                "ending": ["patch": ["replicas": 2]], "until": "2026-12-30T14:00:00Z",
            ]
        }
        let ended = lease("web").merging(patch: ["endedAt": "2026-12-30T10:00:00Z"])
        let ledger = try LedgerRestore(saved: ["leases": [lease("chat"), ended]], live: ["leases": [lease("new")]])
        let restored = try SpendLedgerStatus(json: ledger.supplemented).leases
        #expect(ledger.lacksEntries && restored.map(\.name) == ["new", "chat"] && restored.map(\.uid) == ["old", nil])
        #expect(restored.last?.until == restored.first?.until)
    }
}
