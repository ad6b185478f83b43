import Gate
import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Providers

extension ClusterSession {
    /// Signs a result for the agent's current configuration, and writes it to the object.
    ///
    /// - Parameter result: its revision is the digest of what was evaluated, or its beginning; empty if it is not known.
    /// - Returns: the signed result, and whether its revision is released already.
    package func sign(
        _ result: SignedEvaluation, of agent: String, with key: String, _ program: SigningProgram
    ) async throws -> (result: SignedEvaluation, isReleased: Bool) {
        let place = ObjectKey(namespace: namespace, name: agent)
        let config = try AgentConfig(json: try await named(AgentConfig.kind, place))
        let current = AgentDelivery.content(of: config.spec)
        guard current.hasPrefix(result.revision) || current.hasPrefix("sha256:" + result.revision) else {
            throw ClientError(
                .conflict,
                """
                AgentConfig \(printable(agent)) has the content \(current) now, and not \(printable(result.revision)); \
                nothing was signed. Evaluate the current revision
                """)
        }
        let result = SignedEvaluation(
            revision: current, suite: result.suite, score: result.score,
            principal: result.principal)
        let signature = try await program.sign(result.text, with: key, namespace: SignedEvaluation.namespace)
        let annotation = InterlockKey.evaluationPrefix + result.suite
        _ = try await client.mergePatch(
            AgentConfig.kind, namespace: place.namespace, name: place.name,
            patch: ["metadata": ["annotations": [annotation: .string(result.text + "\n" + signature)]]],
            fieldManager: "kubectl-interlock")
        return (result, config.status.rollout?.content == current && config.status.rollout?.phase == .completed)
    }
}
