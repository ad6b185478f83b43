import Gate
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

@testable import InterlockClient

@Suite("Restoring objects that Git also has")
struct RestoreOwnershipTests {
    private static let namespace: JSONValue = [
        "apiVersion": "v1", "kind": "Namespace", "metadata": ["name": "shop", "uid": "n"],
    ]
    private static let inGit: JSONValue = [
        "gpuClass": "nvidia-l4", "initialReplicas": 2, "region": "eu-west-1", "provider": ["none": [:]],
    ]
    private static let resized: JSONValue = inGit.merging(patch: ["replicas": 4])

    /// An entry of `managedFields` for the members of `spec`.
    private static func owner(_ manager: String, _ spec: JSONValue) -> JSONValue {
        func fields(_ value: JSONValue) -> JSONValue {
            .object(JSONObject((value.objectValue ?? [:]).map { ("f:" + $0.key, fields($0.value)) }))
        }
        return [
            "manager": .string(manager), "operation": manager == FieldManager.flux ? "Apply" : "Update",
            "apiVersion": .string(GPUNodePool.kind.apiVersion), "fieldsType": "FieldsV1",
            "fieldsV1": ["f:spec": fields(spec)],
        ]
    }

    private static func object(
        _ kind: ResourceKind = GPUNodePool.kind, uid: String, spec: JSONValue, owners: [JSONValue],
        admitted: JSONValue? = nil
    ) -> JSONValue {
        var object: JSONValue = [
            "apiVersion": .string(kind.apiVersion), "kind": .string(kind.kind), "spec": spec,
            "metadata": ["name": "p1", "uid": .string(uid), "generation": 2, "managedFields": .array(owners)],
        ]
        if kind.isNamespaced { object["metadata"]?["namespace"] = "shop" }
        object["status"] = admitted.map {
            [
                "admitted": $0,
                "admittedBy": ["digest": "d", "at": uid == "old" ? "2026-11-21T10:00:00Z" : "2026-11-22T10:00:00Z"],
            ]
        }
        return object
    }

    private static let saved: JSONValue = object(
        uid: "old", spec: resized,
        owners: [owner(FieldManager.flux, inGit), owner("interlock/tasks", ["replicas": 4])], admitted: resized)

    private static func synced(_ commit: JSONValue = [:], admitted: Bool = false) -> JSONValue {
        let spec = inGit.merging(patch: commit)
        return object(uid: "new", spec: spec, owners: [owner(FieldManager.flux, spec)], admitted: admitted ? spec : nil)
    }

    private static func sync(_ spec: JSONValue, in session: ClusterSession) async throws {
        let manifest: JSONValue = [
            "kind": "GPUNodePool", "metadata": ["name": "p1", "namespace": "shop"], "spec": spec,
        ]
        _ = try await session.client.apply(
            GPUNodePool.kind, namespace: "shop", name: "p1", object: manifest, fieldManager: FieldManager.flux,
            force: true)
    }

    @Test(
        "Git's fields come from Git and the tasks' fields from the backup, in either order",
        arguments: [[:], ["ceiling": 9], ["replicas": 3]] as [JSONValue], [true, false])
    func eitherOrder(commit: JSONValue, syncsFirst: Bool) async throws {
        try await RestoreTests.withCluster { admin, _ in
            let (backup, manifest) = (try Backup([Self.namespace, Self.saved]), Self.inGit.merging(patch: commit))
            _ = try await admin.client.create(.namespace, object: ["metadata": ["name": "shop"]])
            if syncsFirst { try await Self.sync(manifest, in: admin) }
            let plan = try await admin.plan(restoring: backup)
            var progress: [String] = []
            #expect(try await admin.restore(plan) { progress.append($0) } == [] && plan.skipped == 0)
            #expect(progress.last == "Restoring the state of object 1 of 1…")
            try await Self.sync(manifest, in: admin)

            let json = try await admin.client.get(GPUNodePool.kind, namespace: "shop", name: "p1")
            let pool = try GPUNodePool(json: json)
            #expect(try pool.spec == GPUNodePoolSpec(json: Self.resized.merging(patch: commit)))
            #expect(pool.status.admitted?.desiredReplicas == 4 && pool.status.admitted?.ceiling == nil)
            #expect((pool.status.admittedBy?.generation == pool.metadata.generation) == (commit == [:]))
            #expect(pool.metadata.annotations[InterlockKey.changedGeneration] == String(pool.metadata.generation))
            let owners = (json[path: "metadata", "managedFields"]?.arrayValue ?? []).filter {
                $0[path: "fieldsV1", "f:spec", "f:replicas"] != nil
            }
            #expect(
                owners.map { $0["manager"] } == [commit["replicas"] == nil ? "interlock/tasks" : "kustomize-controller"]
            )
            let again = try await admin.plan(restoring: backup)
            #expect(again.isEmpty && again.skipped == 0 && !pool.metadata.isRestored)
        }
    }

    @Test("a pool whose manifest no longer allows the saved size is reported, and the restore continues")
    func refusedFields() async throws {
        try await RestoreTests.withCluster { admin, _ in
            _ = try await admin.client.create(.namespace, object: ["metadata": ["name": "shop"]])
            try await Self.sync(Self.inGit.merging(patch: ["ceiling": 3]), in: admin)
            let failures = try await admin.restore(try await admin.plan(restoring: try Backup([Self.saved])))
            #expect(failures.map { $0.hasPrefix("GPUNodePool shop/p1 was not restored: ") } == [true])
            let pool = try #require(try await admin.all(GPUNodePool.self).first)
            #expect(pool.status.admitted == nil && pool.spec.replicas == nil && !pool.metadata.isRestored)
        }
    }

    @Test("the admission of the initial size is replaced, and that of a newer commit is not")
    func admittedAgain() throws {
        let backup = try Backup([Self.saved])
        #expect(try RestoreAction(backup.items[0], live: Self.synced(admitted: true)) == .restoreFields)
        let newer = try Backup([Self.synced(["ceiling": 9], admitted: true)]).items
        let plan = try RestorePlan(of: backup, over: newer, at: Timestamp(seconds: 0))
        #expect(plan.skipped == 1 && plan.isEmpty)
        #expect(plan.lines.last?.contains("skipped, because this cluster has admitted other changes") == true)
    }

    @Test("a manual edit that was not admitted is not restored in the name of the sync")
    func pendingEdit() throws {
        let item = try Backup([Self.saved.merging(patch: ["spec": ["replicas": 40]])]).items[0]
        let content = RestoredContent(item, live: Self.synced())
        #expect(content.object[path: "spec", "replicas"] == 4 && content.dropsPendingChange)
    }

    @Test("an element that a task has added to a list returns to its place")
    func listElement() {
        let fields = OwnedFields([
            ["fieldsV1": ["f:spec": ["f:tools": [#"k:{"name":"b"}"#: [".": [:], "f:name": [:]]]]]]
        ])
        func tools(_ names: [JSONValue]) -> JSONValue { ["spec": ["tools": .array(names.map { ["name": $0] })]] }
        #expect(
            fields.copying(from: tools(["a", "b", "c", "gone"]), to: tools(["a", "c"])) == tools(["a", "b", "c"]))
    }

    @Test("a policy stays as Git has it, unless that would lose a halt or a manual edit")
    func policies() throws {
        func action(saved: JSONValue, by manager: String) throws -> RestoreAction {
            let old = Self.object(GuardPolicy.kind, uid: "old", spec: saved, owners: [Self.owner(manager, saved)])
            let spec: JSONValue = ["shadowChanges": "Report"]
            let new = Self.object(
                GuardPolicy.kind, uid: "new", spec: spec, owners: [Self.owner(FieldManager.flux, spec)])
            return try RestoreAction(Backup([old]).items[0], live: new)
        }
        #expect(try action(saved: ["enforcement": "Warn"], by: FieldManager.flux) == .keep)
        #expect("\(try action(saved: ["enforcement": "Warn"], by: "kubectl-edit"))".contains("lacks spec.enforcement"))
        #expect("\(try action(saved: ["halt": true], by: FieldManager.flux))".contains("halted agents"))
    }
}
