import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Testing

/// A sandbox with objects of several requesters, editors and approvers.
final class AdmissionFixture {
    let sandbox: Sandbox
    /// Keyed by the bytes of name and groups, because two spellings of a name are two users.
    private var clients: [[[UInt8]]: APIClient] = [:]

    private init(_ sandbox: Sandbox) {
        self.sandbox = sandbox
    }

    static func open(_ body: (AdmissionFixture) async throws -> Void) async throws {
        try await Sandbox.open { sandbox in
            let fixture = AdmissionFixture(sandbox)
            try await fixture.bind("interlock-editor", to: "contract-editors")
            try await fixture.bind("interlock-breakglass", to: "contract-breakers")
            try await fixture.furnish()
            // The namespace must be deleted in any case.
            let result: Result<Void, any Error>
            do { result = .success(try await body(fixture)) } catch { result = .failure(error) }
            try await fixture.release()
            try result.get()
            for client in fixture.clients.values { await client.shutdown() }
        }
    }

    func client(of writer: Writer) -> APIClient {
        let key = ([writer.user] + writer.groups).map { Array($0.utf8) }
        if let client = clients[key] { return client }
        let client = sandbox.server.client(as: writer.user, groups: writer.groups)
        clients[key] = client
        return client
    }

    func bind(_ role: String, to group: String) async throws {
        try await sandbox.server.applyManifest([
            "apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
            "metadata": ["name": .string(role), "namespace": .string(sandbox.namespace)],
            "roleRef": ["apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": .string(role)],
            "subjects": [["apiGroup": "rbac.authorization.k8s.io", "kind": "Group", "name": .string(group)]],
        ])
    }

    /// The authorizer sees a new binding a moment after it is stored.
    func awaitRightToListSecrets(of writer: Writer) async throws {
        try await eventually("the binding to be in force") {
            do throws(APIError) {
                _ = try await client(of: writer).listAll(.secret, namespace: sandbox.namespace)
                return true
            } catch  where error.isForbidden {
                return false
            }
        }
    }

    /// Creates `asked` by an agent, with approvals; `mine` by an editor; and pools and a configuration, admitted and
    /// not.
    private func furnish() async throws {
        let digest = AdmissionObjects.digest
        try await eventually("the roles to be in force") {
            do throws(APIError) {
                _ = try await client(of: .carol).create(
                    AgentTask.kind, namespace: sandbox.namespace, object: AdmissionObjects.task("mine"))
                return true
            } catch  where error.isForbidden {
                return false
            }
        }
        try await done(.agent, .create(AgentTask.kind, AdmissionObjects.task("asked")))
        for (who, text) in [(Writer.alice, "approve \(digest) fine"), (.bob, "deny \(digest) not now")] {
            for (kind, name) in [(AgentTask.kind, "asked")] {
                try await done(who, .annotate(kind, name, ["approvals.interlock.dev/\(who.user)": .string(text)]))
            }
        }
        try await done(
            .zoe,
            .annotate(
                AgentTask.kind, "asked",
                [
                    "approvals.interlock.dev/other__zoe": .string("approve \(digest)"),
                    "approvers.interlock.dev/other__zoe": .string(Writer.zoe.user),
                ]))
        try await done(
            .bob,
            .annotate(
                AgentTask.kind, "asked",
                [
                    "signatures.interlock.dev/alice": #"{"apiVersion":"interlock.dev/v1alpha1","decision":"Deny"}"#,
                    "signatures.interlock.dev/someone":
                        #"{"apiVersion":"interlock.dev/v1alpha1","decision":"Approve"}"#,
                ]))
        try await done(.carol, .create(GPUNodePool.kind, AdmissionObjects.pool("pool")))
        try await done(.carol, .create(AgentConfig.kind, AdmissionObjects.config("config")))
        try await done(.carol, .create(GPUNodePool.kind, AdmissionObjects.pool("settled")))
        try await done(
            .controller,
            .merge(
                GPUNodePool.kind, "settled",
                [
                    "status": [
                        "admittedBy": ["generation": 1, "digest": "sha256:0", "at": "2026-01-01T00:00:00Z"]
                    ]
                ], subresource: "status"))
        try await done(.carol, .create(GPUNodePool.kind, AdmissionObjects.pool("scaled")))
        try await done(.erin, .merge(GPUNodePool.kind, "scaled", ["spec": ["replicas": 3]], subresource: "scale"))
        try await done(.agent, .create(AgentTask.kind, AdmissionObjects.task("paused")))
        try await done(.carol, .merge(AgentTask.kind, "paused", ["spec": ["suspend": true]]))
        for (name, phase) in [("applied", "Applying"), ("checked", "Verifying"), ("stalled", "Stalled")] {
            try await done(.agent, .create(AgentTask.kind, AdmissionObjects.task(name)))
            try await done(
                .controller, .merge(AgentTask.kind, name, ["status": ["phase": .string(phase)]], subresource: "status"))
        }
        try await breakGlass()
        for name in Self.held {
            try await done(.carol, .create(GPUNodePool.kind, AdmissionObjects.pool(name)))
            let finalizers: JSONValue = ["finalizers": [.string(InterlockKey.capacityFinalizer)]]
            try await done(.controller, .merge(GPUNodePool.kind, name, ["metadata": finalizers]))
        }
        try await done(.root, .delete(GPUNodePool.kind, "going"))
        try await done(
            .root, .create(.configMap, AdmissionObjects.configMap("delivered", labels: ["interlock.dev/agent": "a"])))
        try await done(.root, .create(.configMap, AdmissionObjects.configMap("plain")))
    }

    /// Creates objects with a break-glass. Nobody has reviewed that of `urgent`; alice has reviewed that of `calm`.
    private func breakGlass() async throws {
        let record: JSONValue = [
            "by": "frank", "digest": .string(AdmissionObjects.digest), "policy": "guard", "justification": "it burns",
        ]
        var reviewed = record
        reviewed["reviewed"] = ["by": "alice"]
        for (kind, object, record) in [
            (AgentTask.kind, AdmissionObjects.task("urgent"), record),
            (GPUNodePool.kind, AdmissionObjects.pool("urgent"), record),
            (AgentTask.kind, AdmissionObjects.task("calm"), reviewed),
        ] {
            let status: JSONValue = ["status": ["breakGlass": [record]]]
            try await done(.carol, .create(kind, object))
            try await done(.controller, .merge(kind, object.objectName ?? "", status, subresource: "status"))
        }
    }

    /// Pools that only the controller can release. The second one is being deleted.
    private static let held = ["held", "going"]

    private func release() async throws {
        for name in Self.held {
            try await done(.controller, .merge(GPUNodePool.kind, name, ["metadata": ["finalizers": .null]]))
        }
    }

    private func done(_ who: Writer, _ request: WriteRequest) async throws {
        _ = try await perform(AdmissionRow("", who, request, .allowed(), isDryRun: false))
    }

    // MARK: Writing

    func perform(_ row: AdmissionRow) async throws -> JSONValue {
        let client = client(of: row.who)
        let (isDryRun, manager) = (row.isDryRun, row.manager)
        func place(_ kind: ResourceKind, _ object: JSONValue? = nil) -> String {
            guard kind.isNamespaced else { return "" }
            return object?[path: "metadata", "namespace"]?.stringValue ?? sandbox.namespace
        }
        switch row.request {
        case .create(let kind, let object):
            return try await client.create(
                kind, namespace: place(kind, object), object: object, dryRun: isDryRun, fieldManager: manager)
        case .merge(let kind, let name, let patch, let subresource):
            return try await client.mergePatch(
                kind, namespace: place(kind, patch), name: name, patch: patch, subresource: subresource,
                dryRun: isDryRun, fieldManager: manager)
        case .patch(let kind, let name, let patch):
            return try await client.jsonPatch(
                kind, namespace: place(kind), name: name, patch: patch, dryRun: isDryRun, fieldManager: manager)
        case .apply(let kind, let name, let object, let applier):
            return try await client.apply(
                kind, namespace: place(kind), name: name, object: object, fieldManager: applier, force: true,
                dryRun: isDryRun)
        case .replace(let kind, let name, let change, let subresource):
            var object = try await sandbox.client.get(kind, namespace: place(kind), name: name)
            change(&object)
            return try await client.update(
                kind, namespace: place(kind), name: name, object: object, subresource: subresource, dryRun: isDryRun,
                fieldManager: manager)
        case .delete(let kind, let name):
            return try await client.delete(kind, namespace: place(kind), name: name, dryRun: isDryRun)
        }
    }

    /// Sends the request of a row, and checks the response.
    func check(_ row: AdmissionRow) async throws {
        let answer: JSONValue
        do {
            answer = try await perform(row)
        } catch let error as APIError {
            guard let status = error.status else { throw error }
            expect(status, row)
            return
        }
        guard case .allowed(let annotations) = row.expected else {
            Issue.record("\(row.name): let through")
            return
        }
        let found = answer[path: "metadata", "annotations"]
        for (key, value) in annotations {
            #expect(found?[key]?.stringValue == value, "\(row.name): \(key)")
        }
    }

    private func expect(_ status: Status, _ row: AdmissionRow) {
        let denials = Set(
            status.denials.map {
                PolicyDenial(policy: $0.policy, message: $0.message.replacing(sandbox.namespace, with: "ROOM"))
            })
        switch row.expected {
        case .allowed:
            Issue.record("\(row.name): \(status.message)")
        case .denied(let policy, let message):
            #expect(denials.contains(.init(policy: policy, message: message)), "\(row.name): \(status.message)")
        case .deniedByAny(let messages):
            #expect(denials.contains { messages.contains($0.message) }, "\(row.name): \(status.message)")
        case .deniedByRoles(let policy, let message):
            if sandbox.server.capabilities.evaluatesRBAC {
                #expect(status.code == 403 && denials.isEmpty, "\(row.name): \(status.message)")
            } else {
                #expect(denials.contains(.init(policy: policy, message: message)), "\(row.name): \(status.message)")
            }
        }
    }
}

/// The denial of a write by one policy.
struct PolicyDenial: Sendable, Hashable {
    let policy: String
    let message: String
}

extension Status {
    /// The denials of all policies, in any order.
    var denials: Set<PolicyDenial> {
        let messages = (details?.causes ?? []).map(\.message) + [message]
        return Set(
            messages.compactMap { message in
                guard let start = message.firstRange(of: "ValidatingAdmissionPolicy '"),
                    let middle = message.firstRange(of: "' with binding '"),
                    let end = message.firstRange(of: " denied request: "), start.upperBound <= middle.lowerBound
                else { return nil }
                return PolicyDenial(
                    policy: String(message[start.upperBound..<middle.lowerBound]),
                    message: String(message[end.upperBound...]))
            })
    }
}
