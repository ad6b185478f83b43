import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// Tests by a dry run whether the API server enforces an admission policy. Without its admission plugin, an API server
/// stores the policies and ignores them.
struct EnforcementProbe: Sendable {
    let policy: String
    /// The controller's namespace, where it has permission to write.
    let namespace: String

    /// Returns why the policy is not enforced; nil if it is. Throws if there was no answer.
    func mismatch(at client: any ClusterClient) async throws -> PolicyMismatch? {
        let reference = ResourceReference(
            kind: AgentConfig.kind, key: ObjectKey(namespace: namespace, name: "interlock-admission-trial"))
        do {
            _ = try await client.apply(reference, manifest, as: OwnedObjects.manager, mode: ApplyMode(isDryRun: true))
        } catch let answer as Status {
            // A denial by any policy shows that the API server enforces policies.
            if answer.message.contains("\(ResourceKind.validatingAdmissionPolicy.kind) '") { return nil }
            if answer.code >= 500 || answer.hasCode(.tooManyRequests) { throw answer }
            return mismatch("could not be tested: \(answer)")
        }
        return mismatch(
            "exists, but the API server does not enforce it; enable its admission plugin ValidatingAdmissionPolicy")
    }

    private func mismatch(_ reason: String) -> PolicyMismatch {
        PolicyMismatch(
            kind: .validatingAdmissionPolicy, name: policy,
            message: "\(ResourceKind.validatingAdmissionPolicy.kind) \(policy) \(reason)")
    }

    private var manifest: JSONValue {
        [
            "apiVersion": .string(AgentConfig.kind.apiVersion), "kind": .string(AgentConfig.kind.kind),
            "metadata": ["annotations": .object([InterlockKey.approvalPrefix + "nobody": "approve 000000000000"])],
            "spec": ["owner": ["team": "none"], "riskClass": "Advisory", "model": "none"],
        ]
    }
}
