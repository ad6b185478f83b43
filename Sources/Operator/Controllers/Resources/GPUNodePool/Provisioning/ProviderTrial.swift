import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// Asks the API server whether the provider would take a spec, before that is admitted. Each cloud adds rules of its own to
/// Karpenter's definitions, so no list in Interlock can be complete.
struct ProviderTrial: Sendable {
    let context: ControllerContext

    /// Why the provider would refuse the spec. Empty also if the provider is not installed, or if the user of a preview may
    /// not ask: the pool reports a refusal later then, and its size can still fall.
    func refusals(of spec: GPUNodePoolSpec, for pool: GPUNodePool) async throws -> [String] {
        // A new size must pass even where an earlier field was refused.
        guard spec.unavailableParts.isEmpty, pool.status.admittedBase?.hasSameNodes(as: spec) != true,
            let provider = ProviderChoice(for: spec).machineProvider, type(of: provider).createsTargets
        else { return [] }
        let trial = context.cluster.admittedPool(spec, of: pool, at: context.now())
        guard let target = provider.target(of: trial) else { return [] }
        do {
            switch provider.trial(of: trial, target: try await context.client.get(target)) {
            case .nothing: return []
            case .blocked(let error): return [error.message]
            case .object(let object):
                _ = try await context.client.dryRun(
                    target, object.manifest, as: ProviderFieldManager.name, isForced: true)
                return []
            }
        } catch let answer as Status where answer.hasCode(.badRequest, .invalid) {
            return ["the API server would refuse the pool's \(target.kind.kind), so fix the pool: \(answer)"]
        } catch let answer as Status where answer.hasCode(.forbidden, .notFound) {
            return []
        }
    }
}
