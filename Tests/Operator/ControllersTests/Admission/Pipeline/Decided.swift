import InterlockAPI
import InterlockTestKit
import KubeCore

/// What became of a request, as its author sees it.
enum Decided: Sendable {
    case passes
    case needsApproval
    /// Denied or held.
    case stopped
}

extension Scenario {
    /// Waits for the end of a task, or for what keeps it from going on.
    func decision(onTask key: ObjectKey) async throws -> Decided {
        @Sendable func decision(_ task: AgentTask) -> Decided? {
            guard task.status.observedGeneration == task.metadata.generation else { return nil }
            switch task.status.phase {
            case .succeeded?, .rolledBack?: return .passes
            case .awaitingApproval?: return .needsApproval
            case .denied?, .failed?: return .stopped
            default:
                let isHeld = task.status.message?.contains("held") == true || task.trueConditions.contains("Held")
                return isHeld ? .stopped : nil
            }
        }
        return decision(try await cluster.expect(AgentTask.self, key, to: "be decided") { decision($0) != nil })
            ?? .stopped
    }

    /// Waits for the decision on the edit or deletion of a pool.
    func decision(onPool key: ObjectKey) async throws -> Decided {
        @Sendable func decision(_ pool: GPUNodePool) -> Decided? {
            guard let ready = pool.status.conditions[ConditionType.ready],
                ready.observedGeneration == pool.metadata.generation
            else { return nil }
            if ready.reason == ConditionReason.awaitingApproval { return .needsApproval }
            if [ConditionReason.denied, ConditionReason.halted].contains(ready.reason)
                || ready.message.hasPrefix("held")
            {
                return .stopped
            }
            return !pool.metadata.isBeingDeleted && pool.status.admitted == pool.spec ? .passes : nil
        }
        let json = try await cluster.expectObject(GPUNodePool.kind, key, to: "be decided") { json in
            json.map { (try? GPUNodePool(json: $0)).flatMap(decision) != nil } ?? true
        }
        return try json.flatMap { decision(try GPUNodePool(json: $0)) } ?? .passes
    }
}
