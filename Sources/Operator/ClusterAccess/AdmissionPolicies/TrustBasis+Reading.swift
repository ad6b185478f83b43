import Gate
import JSON
import KubeCore
import Providers

extension TrustBasis {
    /// Reads the policies from the API server and not from caches, for commands that run once.
    package static func now(
        expected: ExpectedAdmission?, namespace: String, at client: any ClusterClient
    ) async -> TrustBasis {
        guard let expected else { return .withoutPolicies }
        do {
            // Not every server serves every kind of policy.
            let variants = expected.possible(mutates: true)
            var found: [ExpectedPolicy: JSONValue] = [:]
            for policy in Set(variants.joined()) {
                found[policy] = try await client.find(
                    ResourceReference(kind: policy.kind, key: ObjectKey(name: policy.name)))
            }
            switch PolicyComparison.state(of: variants, found: { found[$0] }) {
            case .notInForce(let mismatch): return .none(reason: mismatch.message)
            case .inForce(let versions):
                let record = EnforcementRecord(namespace: namespace, versions: versions)
                guard let policies = try await client.get(record.reference).flatMap(record.policiesInForce(by:)) else {
                    return .none(reason: "the controller has not yet recorded that the admission policies are in force")
                }
                return .proven(by: policies)
            }
        } catch {
            return .none(reason: "cannot read whether the admission policies are in force: \(error)")
        }
    }

    package static let withoutPolicies = TrustBasis.none(
        reason: "no admission policies are configured to verify who wrote them")
}

extension ExpectedAdmission {
    /// Why approvals do not count in a cluster now; nil if they do.
    ///
    /// - Parameter namespace: the controller's.
    package func problem(in namespace: String, at client: any ClusterClient) async -> String? {
        guard case .none(let reason) = await TrustBasis.now(expected: self, namespace: namespace, at: client).trust
        else { return nil }
        return reason
    }
}
