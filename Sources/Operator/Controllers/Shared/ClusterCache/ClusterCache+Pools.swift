import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension ClusterCache {
    /// The readable pools in the namespaces that a policy matches. The others are not decoded, so a team's budget costs
    /// time only for the team's pools.
    ///
    /// - Parameters:
    ///   - policy: nil for all pools.
    ///   - isAlsoWanted: whether a namespace counts although the policy does not match it now.
    func pools(
        inNamespacesOf policy: CompiledPolicy?, orWhere isAlsoWanted: (String) -> Bool = { _ in false }
    ) -> some Sequence<GPUNodePool> {
        var answers: [String: Bool] = [:]
        let wanted = pools.store.objects.filter { object in
            guard let policy else { return true }
            let namespace = object.key.namespace
            if let known = answers[namespace] { return known }
            let answer =
                policy.covers(namespace: namespace, labels: labels(ofNamespace: namespace)) || isAlsoWanted(namespace)
            answers[namespace] = answer
            return answer
        }
        return wanted.lazy.compactMap { $0.value }
    }

    /// The readable pools that a policy covers now.
    ///
    /// - Parameter policy: nil for all pools.
    func pools(coveredBy policy: CompiledPolicy?) -> [GPUNodePool] {
        pools(inNamespacesOf: policy).filter { pool in policy.map { covers(pool, $0) } ?? true }
    }

    /// Whether a policy covers a pool with the labels that it and its namespace have now.
    func covers(_ pool: GPUNodePool, _ policy: CompiledPolicy) -> Bool {
        policy.covers(
            .gpuNodePool, labels: pool.metadata.labels, namespace: pool.metadata.namespace,
            namespaceLabels: labels(ofNamespace: pool.metadata.namespace))
    }
}

extension ClusterCache {
    /// Whether a policy requires every change of the pool to be journaled. In that case even a pool without nodes needs
    /// a finalizer, because its deletion is such a change.
    func requiresEvidence(for pool: GPUNodePool) -> Bool {
        policySetNow.policies.contains { policy in
            policy.enforcement == .enforce && policy.spec?.evidence == .required
                && policy.covers(
                    .gpuNodePool, labels: pool.metadata.labels, namespace: pool.metadata.namespace,
                    namespaceLabels: labels(ofNamespace: pool.metadata.namespace))
        }
    }
}
