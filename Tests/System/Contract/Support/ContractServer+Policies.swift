import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Synchronization

extension ContractServer {
    /// The admission policies of `manifests/` as `interlock install` creates them.
    func policies() throws -> [JSONValue] {
        try (capabilities.servesMutatingPolicies ? Self.withMutation : Self.withoutMutation).get()
    }

    /// The kinds of policies and bindings that this server has.
    var admissionKinds: [ResourceKind] {
        ResourceKind.admissionKinds.filter { capabilities.servesMutatingPolicies || !$0.kind.hasPrefix("Mutating") }
    }

    private static let withMutation = Result { try render(mutation: true) }
    private static let withoutMutation = Result { try render(mutation: false) }

    private static func render(mutation: Bool) throws -> [JSONValue] {
        let documents = try ["validating", "mutating"].flatMap { folder in
            try ProjectFiles.yamlFiles(in: "manifests/admission/\(folder)").filter { $0 != "kustomization.yaml" }
                .flatMap { try ProjectFiles.documents("manifests/admission/\(folder)/\($0)") }
        }
        return AdmissionManifests(documents).rendered(mutation: mutation)
    }

    /// All tests run with the policies of `manifests/`, like every cluster.
    func applyPolicies() async throws {
        if try await policyVersions() != applied.versions.withLock(\.self) {
            try await rewritePolicies()
            let versions = try await policyVersions()
            applied.versions.withLock { $0 = versions }
        }
        if !capabilities.servesMutatingPolicies { try await applyManifest(try await webhook.configuration()) }
        try await eventually("the admission policies to be in force") { try await stamps() == true }
    }

    /// Runs `body` while nothing writes annotations for users: the mutating policy is not bound, or the webhook does not
    /// answer.
    func withoutStamps(_ body: () async throws -> Void) async throws {
        if capabilities.servesMutatingPolicies {
            try await admin.delete(ResourceKind.mutatingBinding, name: "interlock-stamps")
        } else {
            try await applyManifest(try await webhook.configuration(path: "/nothing-answers-here"))
        }
        // The policies must be in force again for the next tests in any case.
        let result: Result<Void, any Error>
        do {
            try await eventually("nothing to write annotations") { try await stamps() == false }
            result = .success(try await body())
        } catch {
            result = .failure(error)
        }
        try await applyPolicies()
        try result.get()
    }

    private func policyVersions() async throws -> [String: String] {
        var versions: [String: String] = [:]
        for kind in admissionKinds {
            for object in try await admin.listAll(kind, options: ListOptions(content: .metadata)).objects {
                versions["\(kind.kind)/\(object.objectName ?? "")"] =
                    object[path: "metadata", "resourceVersion"]?.stringValue
            }
        }
        return versions
    }

    private func rewritePolicies() async throws {
        let policies = try policies()
        // Bindings are written last, so that all policies are in force soon after the last one.
        for isBinding in [false, true] {
            for policy in policies where policy["kind"]?.stringValue?.hasSuffix("Binding") == isBinding {
                try await restore(policy)
                try await applyManifest(policy)
            }
        }
    }

    /// Replaces the policy, because an apply would keep the additions of a test.
    private func restore(_ policy: JSONValue) async throws {
        let kind = try ProjectFiles.kind(of: policy)
        let patch: JSONValue = [["op": "replace", "path": "/spec", "value": policy["spec"] ?? .null]]
        do throws(APIError) {
            _ = try await admin.jsonPatch(kind, name: policy.objectName ?? "", patch: patch)
        } catch {
            // A missing policy is created.
            guard error.isNotFound else { throw error }
        }
    }

    /// Whether the server records requesters; nil while no policy denies anything.
    func stamps() async throws -> Bool? {
        do throws(APIError) {
            _ = try await probe(["approvals.interlock.dev/nobody": "approve 000000000000"])
            return nil
        } catch {
            // If several policies deny a write, a server reports any of them.
            let isDenied = ["interlock-approvals", "interlock-requester"].contains {
                error.status?.message.contains($0) == true
            }
            guard isDenied else { return nil }
        }
        do throws(APIError) {
            let made = try await probe([:])
            return made[path: "metadata", "annotations", InterlockKey.requestedBy] != nil
        } catch {
            // A new kind cannot be mutated immediately.
            return error.status?.message.contains("interlock-requester") == true ? false : nil
        }
    }

    private func probe(_ annotations: JSONObject) async throws(APIError) -> JSONValue {
        try await admin.create(
            AgentTask.kind, namespace: "default",
            object: AdmissionObjects.task("probe", annotations: annotations), dryRun: true)
    }
}

/// The versions of a server's admission policies after the last apply. Unchanged policies are not written again.
final class AppliedPolicies: Sendable {
    // A mutex: tests on one server run one after another, but on any thread.
    let versions = Mutex<[String: String]?>(nil)
}
