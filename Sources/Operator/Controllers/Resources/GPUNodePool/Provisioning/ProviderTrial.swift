import Gate
import InterlockAPI
import JSON
import KubeCore
import Providers

/// Dry-runs a spec against the provider's CRD before the spec is admitted. Each cloud adds its own rules to Karpenter's
/// CRDs, so no list in Interlock could be complete.
struct ProviderTrial: Sendable {
    let context: ControllerContext

    /// Why the provider would reject the spec. Also empty if the provider is not installed, or if the user of a preview
    /// lacks permission. The pool then reports a rejection later, and can still scale down.
    func refusals(of spec: GPUNodePoolSpec, for pool: GPUNodePool) async throws -> [String] {
        // A change of size alone must be allowed even if another field was rejected earlier.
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
