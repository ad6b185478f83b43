import Controllers
import DevCluster
import Foundation
import InterlockAPI
import InterlockTestKit
import JSON
import KubeClient
import KubeCore
import Synchronization

/// An API server for tests: a DevCluster, or one from `INTERLOCK_TEST_KUBECONFIG`.
///
/// With a real server, the controller uses `INTERLOCK_TEST_CONTROLLER_KUBECONFIG`, and users have `kubeconfig-<name>`
/// in the directory `INTERLOCK_TEST_USERS`. Without these, the admin impersonates them.
struct ContractServer: Sendable {
    /// The known differences between the servers.
    struct Capabilities: Sendable {
        var evaluatesRBAC: Bool
        /// Before Kubernetes 1.36, the controller's webhook does the work of the mutating policy.
        var servesMutatingPolicies: Bool
    }

    static let controllerUser = "system:serviceaccount:interlock-system:interlock"
    static let people = [
        "alice": "platform-approvers", "bob": "platform-approvers", "carol": "platform-approvers",
        "agent-bot": "ai-agents",
    ]

    /// Nil for a real server.
    let devCluster: DevCluster?
    let kubeconfig: String
    let controllerKubeconfig: String
    let admin: APIClient
    let controller: APIClient
    let capabilities: Capabilities
    /// The agent with all permissions, because only the requester can change a task.
    let requester: APIClient
    private let adminConfiguration: APIClient.Configuration
    private let clients: [String: APIClient]
    /// The folder with the kubeconfigs of the users.
    private let users: String?
    private let names: RandomNames

    var isDevCluster: Bool { devCluster != nil }

    func person(_ name: String) throws -> APIClient {
        guard let client = clients[name] else { throw UnknownPerson(name: name) }
        return client
    }

    /// The path of a kubeconfig for a user, for programs. Where the user has none, the admin's impersonates them.
    func kubeconfig(of name: String) throws -> String {
        guard let group = Self.people[name] else { throw UnknownPerson(name: name) }
        if let own = users.map({ "\($0)/kubeconfig-\(name)" }), FileManager.default.fileExists(atPath: own) {
            return own
        }
        let text = try String(contentsOfFile: kubeconfig, encoding: .utf8)
        var document = try ProjectFiles.documents(text: text, kubeconfig).first ?? [:]
        document["users"] = .array(
            (document["users"]?.arrayValue ?? []).map {
                $0.merging(patch: ["user": ["as": .string(name), "as-groups": [.string(group)]]])
            })
        // Beside the admin's, because paths in it are relative to its folder.
        let path = "\(kubeconfig)-as-\(name)"
        try Data(document.bytes()).write(to: URL(filePath: path))
        try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: path)
        return path
    }

    /// A client for any user, whom the admin impersonates.
    func client(as user: String, groups: [String]) -> APIClient {
        APIClient(configuration: Self.impersonating(user, groups: groups, by: adminConfiguration))
    }

    /// The connections for the tests and for the controller with its own roles.
    ///
    /// The definitions of a kind must be deleted after its last object. Otherwise a real API server waits a minute for
    /// that object, and starts again.
    var cluster: TestCluster {
        TestCluster(
            admin: .init(admin), controller: .init(controller), patience: .seconds(isDevCluster ? 60 : 180))
    }

    /// A word that is in no name on this server.
    func nextSuffix() -> String { names.next() }

    /// The admission policies that were last applied to this server.
    let applied = AppliedPolicies()
    let webhook = LocalWebhook()

    static func start(_ source: ServerPool.Source) async throws -> ContractServer {
        let server = try await connect(source)
        try await server.cluster.installDefinitions()
        try await server.untilServed()
        try await server.applyRoles()
        try await server.applyPolicies()
        return server
    }
}

struct UnknownPerson: Error {
    let name: String
}

extension ContractServer {
    private static func connect(_ source: ServerPool.Source) async throws -> ContractServer {
        let environment = ProcessInfo.processInfo.environment
        let seed = environment["INTERLOCK_TEST_SEED"].flatMap(UInt64.init) ?? .random(in: .min ... .max)
        var devCluster: DevCluster?
        let (path, controllerPath, users): (String, String?, String?)
        switch source {
        case .devCluster:
            let started = DevCluster()
            _ = try await started.start()
            let folder = NSTemporaryDirectory() + "interlock-contract-\(UUID().uuidString)"
            try started.writeKubeconfigs(to: folder)
            (path, controllerPath, users) = (folder + "/kubeconfig", folder + "/kubeconfig-controller", folder)
            devCluster = started
        case .kubeconfig(let admin, let controller, let folder):
            (path, controllerPath, users) = (admin, controller, folder)
        }
        let admin = try configuration(path)
        let controller = try controllerPath.map(configuration) ?? impersonating(controllerUser, groups: [], by: admin)
        var clients: [String: APIClient] = [:]
        for (name, group) in people {
            let own = users.map { "\($0)/kubeconfig-\(name)" }.flatMap {
                FileManager.default.fileExists(atPath: $0) ? $0 : nil
            }
            let configuration = try own.map(configuration) ?? impersonating(name, groups: [group], by: admin)
            clients[name] = APIClient(configuration: configuration)
        }
        let client = APIClient(configuration: admin)
        let kinds = try await client.raw("GET", "/apis/admissionregistration.k8s.io/v1")["resources"]?.arrayValue ?? []
        let capabilities = Capabilities(
            evaluatesRBAC: try await evaluatesRBAC(by: admin),
            servesMutatingPolicies: kinds.contains { $0["kind"] == "MutatingAdmissionPolicy" })
        let version = try await client.raw("GET", "/version")["gitVersion"]?.stringValue ?? "unknown"
        print(
            "contract: \(devCluster == nil ? admin.server : "DevCluster"), version \(version), RBAC \(capabilities.evaluatesRBAC), INTERLOCK_TEST_SEED=\(seed)"
        )
        return ContractServer(
            devCluster: devCluster, kubeconfig: path, controllerKubeconfig: controllerPath ?? path, admin: client,
            controller: APIClient(configuration: controller),
            capabilities: capabilities,
            requester: APIClient(
                configuration: impersonating("agent-bot", groups: ["ai-agents", "system:masters"], by: admin)),
            adminConfiguration: admin, clients: clients, users: users, names: RandomNames(seed: seed))
    }

    private static func configuration(_ path: String) throws -> APIClient.Configuration {
        try Kubeconfig.load(path: path, environment: [:]).clientConfiguration()
    }

    private static func impersonating(
        _ user: String, groups: [String], by admin: APIClient.Configuration
    ) -> APIClient.Configuration {
        var configuration = admin
        configuration.impersonation = Impersonation(user: user, groups: groups)
        return configuration
    }

    /// Whether the server denies requests of a user without roles.
    private static func evaluatesRBAC(by admin: APIClient.Configuration) async throws -> Bool {
        let nobody = APIClient(configuration: impersonating("contract-nobody", groups: [], by: admin))
        defer { Task { await nobody.shutdown() } }
        do throws(APIError) {
            _ = try await nobody.list(.secret, namespace: "default")
            return false
        } catch {
            guard error.isForbidden else { throw error }
            return true
        }
    }

    /// Waits until the kinds are served, which happens shortly after their definitions are established.
    private func untilServed() async throws {
        for kind in InterlockKinds.all {
            try await eventually("\(kind.plural) to be served") {
                do throws(APIError) {
                    _ = try await admin.list(kind, options: ListOptions(limit: 1))
                    return true
                } catch  where error.isNotFound {
                    return false
                }
            }
        }
    }

    /// Applies exactly the roles of `manifests/`.
    private func applyRoles() async throws {
        for file in ["deployment/namespace", "rbac/controller", "rbac/people", "rbac/agents"] {
            for document in try ProjectFiles.documents("manifests/\(file).yaml") {
                try await applyManifest(document)
            }
        }
        guard capabilities.evaluatesRBAC else { return }
        try await eventually("the controller's roles to be in force") {
            try await isAllowed(Self.controllerUser, "list", AgentTask.kind)
        }
    }

    /// Applies a manifest with server-side apply.
    func applyManifest(_ manifest: JSONValue) async throws {
        let kind = try ProjectFiles.kind(of: manifest)
        let metadata = manifest["metadata"]
        _ = try await admin.apply(
            kind, namespace: metadata?["namespace"]?.stringValue ?? "", name: metadata?["name"]?.stringValue ?? "",
            object: manifest, fieldManager: "kubectl", force: true, fieldValidation: .strict)
    }

    /// The result of an access review for a user.
    func isAllowed(
        _ user: String, groups: [String] = [], _ verb: String, _ kind: ResourceKind, subresource: String = "",
        namespace: String = ""
    ) async throws -> Bool {
        let review = ResourceKind(
            group: "authorization.k8s.io", version: "v1", kind: "SubjectAccessReview", plural: "subjectaccessreviews",
            isNamespaced: false)
        let answer = try await admin.create(
            review,
            object: [
                "apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview",
                "spec": [
                    "user": .string(user), "groups": .array(groups.map(JSONValue.string)),
                    "resourceAttributes": [
                        "verb": .string(verb), "group": .string(kind.group), "resource": .string(kind.plural),
                        "subresource": .string(subresource), "namespace": .string(namespace),
                    ],
                ],
            ])
        return answer[path: "status", "allowed"]?.boolValue ?? false
    }
}

/// Random names that are the same for one seed.
final class RandomNames: Sendable {
    // A mutex: one step of the generator.
    private let names: Mutex<SeededNames>

    init(seed: UInt64) {
        names = Mutex(SeededNames(seed: seed))
    }

    func next() -> String {
        names.withLock { names in "x" + String(names.next() & 0xFF_FFFF_FFFF, radix: 36) }
    }
}

enum InterlockKinds {
    static let all = [
        AgentTask.kind, GuardPolicy.kind, GPUNodePool.kind, AgentConfig.kind, PriceBook.kind, SpendLedger.kind,
        ScheduledTask.kind,
    ]
}
