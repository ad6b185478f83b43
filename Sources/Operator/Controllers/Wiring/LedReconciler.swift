import KubeCore
import KubeRuntime

/// Reconciles objects only while this process is a leader.
///
/// Each call gets the client of the term in which it began. So nothing that it does can be written in a later term, or
/// in the term of another shard.
struct LedReconciler: Reconciler {
    let leadership: Leadership
    let services: ControllerServices
    let make: @Sendable (ControllerServices) -> any Reconciler

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        // Without a term, the call is skipped: the next term begins with a reconcile of every object.
        var outcome: Outcome?
        var failure: (any Error)?
        for (lead, role) in leadership.leads(of: key) {
            var services = services
            services.context.use(lead.client)
            services.context.role = role
            services.context.hasAdmittingLeader = { leadership.hasAdmittingLeader }
            let reconciler = make(services)
            do {
                let next = try await lead.term.perform { try await reconciler.reconcile(key) }
                outcome = outcome?.sooner(next) ?? next
                leadership.countReconcile()
            } catch is LeadershipError {
                continue
            } catch {
                // An error in one part of the work does not stop the other part.
                failure = failure ?? error
            }
        }
        if let failure { throw failure }
        return outcome ?? .waitForChange
    }
}
