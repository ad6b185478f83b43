import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

extension ContractSuite {
    @Suite("Deletion")
    struct Deletion {
        @Test("a delete with another uid or resource version is a conflict")
        func preconditions() async throws {
            try await Sandbox.open { sandbox in
                let made = try await sandbox.client.create(
                    .configMap, namespace: sandbox.namespace, object: configMap("one"))
                for preconditions in [
                    DeletePreconditions(uid: "00000000-0000-0000-0000-000000000000"),
                    DeletePreconditions(uid: made.uid, resourceVersion: "1"),
                ] {
                    let status = try await denial {
                        try await sandbox.client.delete(
                            .configMap, namespace: sandbox.namespace, name: "one", preconditions: preconditions)
                    }
                    #expect(status.code == 409)
                    #expect(status.reason == "Conflict")
                    #expect(status.message.lowercased().contains("precondition"))
                }
                try await sandbox.client.delete(
                    .configMap, namespace: sandbox.namespace, name: "one",
                    preconditions: DeletePreconditions(uid: made.uid, resourceVersion: made.resourceVersion))
                let again = try await denial {
                    try await sandbox.client.delete(.configMap, namespace: sandbox.namespace, name: "one")
                }
                #expect(again.code == 404)
            }
        }

        @Test("a dry run deletes nothing")
        func dryRun() async throws {
            try await Sandbox.open { sandbox in
                let made = try await sandbox.client.create(
                    .configMap, namespace: sandbox.namespace, object: configMap("one"))
                try await sandbox.client.delete(.configMap, namespace: sandbox.namespace, name: "one", dryRun: true)
                let kept = try await sandbox.client.get(.configMap, namespace: sandbox.namespace, name: "one")
                #expect(kept[path: "metadata", "resourceVersion"] == made[path: "metadata", "resourceVersion"])
                #expect(kept[path: "metadata", "deletionTimestamp"] == nil)
            }
        }

        @Test("a deleted object with a finalizer keeps its content until the last finalizer is removed")
        func finalizers() async throws {
            try await Sandbox.open { sandbox in
                var pool = GPUNodePool.make("pool", in: sandbox.namespace).json
                pool["metadata"]?["finalizers"] = ["interlock.dev/test"]
                let made = try await sandbox.client.create(GPUNodePool.kind, namespace: sandbox.namespace, object: pool)
                try await sandbox.client.delete(GPUNodePool.kind, namespace: sandbox.namespace, name: "pool")
                let marked = try await sandbox.client.get(GPUNodePool.kind, namespace: sandbox.namespace, name: "pool")
                #expect(marked[path: "metadata", "deletionTimestamp"] != nil)
                #expect(marked["spec"] == made["spec"])
                let added = try await denial {
                    try await sandbox.client.mergePatch(
                        GPUNodePool.kind, namespace: sandbox.namespace, name: "pool",
                        patch: ["metadata": ["finalizers": ["interlock.dev/test", "interlock.dev/more"]]])
                }
                #expect(added.code == 422, "no finalizer is added to an object that goes")
                _ = try await sandbox.client.mergePatch(
                    GPUNodePool.kind, namespace: sandbox.namespace, name: "pool",
                    patch: ["metadata": ["finalizers": []]])
                let gone = try await denial {
                    try await sandbox.client.get(GPUNodePool.kind, namespace: sandbox.namespace, name: "pool")
                }
                #expect(gone.code == 404)
            }
        }

        @Test("a delete of a collection deletes only the selected objects")
        func collection() async throws {
            try await Sandbox.open { sandbox in
                for (name, app) in [("a", "web"), ("b", "web"), ("c", "db")] {
                    _ = try await sandbox.client.create(
                        .configMap, namespace: sandbox.namespace, object: configMap(name, labels: ["app": app]))
                }
                try await sandbox.client.deleteCollection(
                    .configMap, namespace: sandbox.namespace, options: ListOptions(labelSelector: "app=web"))
                let rest = try await sandbox.client.list(
                    .configMap, namespace: sandbox.namespace, options: ListOptions(labelSelector: "app"))
                #expect(rest.objects.compactMap(\.objectName) == ["c"])
            }
        }

        @Test("the objects of a deleted namespace are deleted, and it accepts no new ones")
        func namespace() async throws {
            try await Sandbox.open { sandbox in
                let name = sandbox.name("gone")
                _ = try await sandbox.client.create(.namespace, object: ["metadata": ["name": .string(name)]])
                _ = try await sandbox.client.create(.configMap, namespace: name, object: configMap("one"))
                var pool = GPUNodePool.make("pool", in: name).json
                pool["metadata"]?["finalizers"] = ["interlock.dev/test"]
                _ = try await sandbox.client.create(GPUNodePool.kind, namespace: name, object: pool)
                try await sandbox.client.delete(.namespace, name: name)
                let terminating = try await sandbox.client.get(.namespace, name: name)
                #expect(terminating[path: "status", "phase"]?.stringValue == "Terminating")
                let denied = try await denial {
                    try await sandbox.client.create(.configMap, namespace: name, object: configMap("two"))
                }
                #expect(denied.code == 403)
                #expect(denied.details?.causes.contains { $0.reason == "NamespaceTerminating" } == true)
                _ = try await sandbox.cluster.expectObject(
                    GPUNodePool.kind, ObjectKey(namespace: name, name: "pool"), to: "be marked"
                ) { $0?[path: "metadata", "deletionTimestamp"] != nil }
                _ = try await sandbox.client.mergePatch(
                    GPUNodePool.kind, namespace: name, name: "pool", patch: ["metadata": ["finalizers": []]])
                _ = try await sandbox.cluster.expectObject(.namespace, ObjectKey(name: name), to: "be gone") {
                    $0 == nil
                }
                let list = try await sandbox.client.list(.configMap, namespace: name)
                #expect(list.items.isEmpty)
            }
        }
    }
}
