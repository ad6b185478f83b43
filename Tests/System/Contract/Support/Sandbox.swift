import Controllers
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Testing

/// All contract tests. As many run at the same time as there are servers, because a server can have only one
/// controller.
@Suite("Contract", .timeLimit(.minutes(30)))
struct ContractSuite {}

/// A namespace for one test. Other objects of the test have the suffix in their names. Everything is deleted at the
/// end.
struct Sandbox: Sendable {
    let server: ContractServer
    let suffix: String

    static let label = "contract.interlock.dev/room"

    var namespace: String { name("room") }
    var client: APIClient { server.admin }
    /// The client that may create objects of a kind: only the controller may create ledgers.
    func author(of kind: ResourceKind) -> APIClient { kind == SpendLedger.kind ? server.controller : client }
    var cluster: TestCluster { server.cluster }

    /// A name that is unique on the server.
    func name(_ base: String) -> String { "\(base)-\(suffix)" }
    func key(_ name: String) -> ObjectKey { ObjectKey(namespace: namespace, name: name) }

    static func open(_ body: (Sandbox) async throws -> Void) async throws {
        try await ServerPool.shared.withServer { try await open(on: $0, body) }
    }

    private static func open(on server: ContractServer, _ body: (Sandbox) async throws -> Void) async throws {
        let sandbox = Sandbox(server: server, suffix: server.nextSuffix())
        do {
            try await sandbox.addNamespace(sandbox.namespace)
            try await body(sandbox)
        } catch {
            try await sandbox.close()
            throw error
        }
        try await sandbox.close()
    }

    /// Creates a namespace in which users and agents have the roles of `manifests/`.
    func addNamespace(_ name: String) async throws {
        try await cluster.createNamespace(name, labels: [Self.label: suffix])
        try await bindRoles(in: name)
    }

    /// Binds the roles, and waits until they are in force: the server sees a binding a moment after it was written.
    func bindRoles(in namespace: String) async throws {
        let roles = [
            ("interlock-approver", "platform-approvers", "approve"), ("interlock-agent", "ai-agents", "create"),
        ]
        for (role, group, _) in roles {
            try await server.applyManifest([
                "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
                "metadata": ["name": .string(role), "namespace": .string(namespace)],
                "roleRef": [
                    "apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": .string(role),
                ],
                "subjects": [["apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": .string(group)]],
            ])
        }
        guard server.capabilities.evaluatesRBAC else { return }
        for (role, group, verb) in roles {
            try await eventually("\(role) to be in force in \(namespace)") {
                try await server.isAllowed(
                    "contract-member", groups: [group], verb, AgentTask.kind, namespace: namespace)
            }
        }
    }

    /// Gives a user a role in the sandbox's namespace.
    func bind(_ role: String, toUser user: String, in namespace: String? = nil) async throws {
        let name = "\(role)-\(user.replacing(":", with: "-"))"
        try await server.applyManifest([
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
            "metadata": ["name": .string(name), "namespace": .string(namespace ?? self.namespace)],
            "roleRef": ["apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": .string(role)],
            "subjects": [["apiGroup": "rbac.authorization.k8s.io", "kind": "User", "name": .string(user)]],
        ])
    }

    /// In place of a test of MutatingAdmissionPolicy itself, on a server that does not have it.
    func expectNoMutatingPolicies(for test: String) async throws {
        print("contract: this server has no MutatingAdmissionPolicy for \"\(test)\"")
        #expect(try await denial { try await client.list(.mutatingPolicy) }.code == 404)
    }

    /// Removes the finalizers of pools, because the test's controller has stopped. Otherwise the namespace could not be
    /// deleted.
    private func releasePools() async throws {
        for pool in try await pools() where pool[path: "metadata", "finalizers"] != nil {
            do throws(APIError) {
                _ = try await server.controller.mergePatch(
                    GPUNodePool.kind, namespace: pool[path: "metadata", "namespace"]?.stringValue ?? "",
                    name: pool.objectName ?? "", patch: ["metadata": ["finalizers": .null]])
            } catch {
                guard error.isNotFound else { throw error }
            }
        }
    }

    /// The pools in the namespaces of the sandbox.
    private func pools() async throws -> [JSONValue] {
        try await client.listAll(GPUNodePool.kind).objects.filter {
            $0[path: "metadata", "namespace"]?.stringValue?.contains(suffix) == true
        }
    }

    /// Kubernetes begins to empty a namespace only five seconds after its deletion, and the controller of the next test
    /// would take up what is still there.
    private func deleteGuardedObjects() async throws {
        for kind in [AgentTask.kind, GPUNodePool.kind, AgentConfig.kind] {
            for object in try await client.listAll(kind).objects {
                guard let place = object[path: "metadata", "namespace"]?.stringValue, place.contains(suffix) else {
                    continue
                }
                do throws(APIError) {
                    try await server.controller.delete(kind, namespace: place, name: object.objectName ?? "")
                } catch {
                    guard error.isNotFound else { throw error }
                }
            }
        }
    }

    private func isDeleted(_ kind: ResourceKind, _ name: String) async throws -> Bool {
        do throws(APIError) {
            try await client.delete(kind, name: name)
        } catch {
            // The API server's admission policies see the release of the pools a moment late.
            if error.status?.denials.contains(where: { $0.policy == "interlock-namespaces" }) == true { return false }
            // The test already deleted it, or it is being deleted.
            guard error.isNotFound || error.isConflict else { throw error }
        }
        return true
    }

    private func close() async throws {
        try await releasePools()
        try await deleteGuardedObjects()
        for kind in server.admissionKinds + [
            GuardPolicy.kind, PriceBook.kind, SpendLedger.kind, .customResourceDefinition, .namespace,
        ] {
            // Decoding all definitions from etcd is the most expensive request of a test, so they come from the cache.
            let version: String? = kind == .customResourceDefinition ? "0" : nil
            for object in try await client.list(
                kind, options: ListOptions(resourceVersion: version, content: .metadata)
            ).objects {
                guard let name = object.objectName, name.contains(suffix) else { continue }
                if kind == SpendLedger.kind { try await cluster.close(ObjectKey(name: name)) }
                try await eventually("\(name) to be deleted") { try await isDeleted(kind, name) }
            }
        }
        // The controller of the next test would hold every change until the deletion of the policies has settled.
        do throws(APIError) {
            try await server.controller.delete(.configMap, namespace: "interlock-system", name: "interlock-policies")
        } catch {
            guard error.isNotFound else { throw error }
        }
        // The controller of the next test would take up a remaining pool, set its finalizer again, and create its nodes.
        try await eventually("the pools to go with their namespace") { try await pools().isEmpty }
    }
}
