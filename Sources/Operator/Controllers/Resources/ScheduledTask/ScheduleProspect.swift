import Gate
import InterlockAPI
import JSON
import KubeCore
import Planning

/// Finds why the tasks of a schedule are denied whenever they are due.
///
/// What can differ by then is left out: budgets, freezes, and the size from which a pool grows.
struct ScheduleProspect {
    /// As the schedule would create it.
    let task: AgentTask
    let provenance: Provenance
    let agent: AgentEligibility
    let namespaceLabels: [String: String]?
    /// The pools that the task names, if they exist.
    let pools: [GPUNodePool]

    func denials(in context: GateContext) -> [String] {
        if case .failure(let invalid) = ChangeOrder.order(task.spec.allChanges) { return invalid.messages }
        let planning = Planner(namespace: task.metadata.namespace, labels: namespaceLabels).plan(
            task, by: .init(provenance), agent: agent, targets: [], problems: leaseProblems)
        switch planning {
        case .waiting, .outdated: return []
        case .denied(let verdict): return [verdict.denialMessage]
        case .request(let request, _):
            // Without changes, only the agent and the form of the task are judged.
            let own = Gate.assess(request, in: context).verdict.rules.filter {
                $0.decision == .deny && $0.kind == .request
            }
            return (own + task.spec.changes.flatMap { violations(by: $0, of: request, in: context) }).map(\.message)
        }
    }

    private var leaseProblems: [String] {
        guard task.spec.lease != nil else { return [] }
        return task.spec.changes.compactMap { change in
            do throws(LeasedChange.Refusal) {
                _ = try LeasedChange(change)
                return nil
            } catch {
                return error.message
            }
        }
    }

    /// The denials of a change because of what its pool would be, not because of how it gets there.
    private func violations(by change: TaskChange, of request: ChangeRequest, in context: GateContext) -> [RuleVerdict]
    {
        guard change.target.kind == .gpuNodePool, change.operation == .apply, let fields = change.spec,
            let pool = pools.first(where: { $0.metadata.name == change.target.name }),
            let before = pool.status.withoutLeases?.json
        else { return [] }
        let (labels, after) = (pool.metadata.labels, before.merging(patch: .object(fields)))
        let object = AdmittedObject(
            kind: .gpuNodePool, key: pool.key, labels: labels, namespaceLabels: namespaceLabels, spec: after)
        let violated = Set(Gate.violations(of: object, in: context).map(\.name))
        guard !violated.isEmpty else { return [] }
        var request = request
        request.changes = [
            TargetChange(
                name: change.name, kind: .gpuNodePool, target: pool.metadata.name, targetUID: pool.metadata.uid,
                labels: labels, before: before, after: after)
        ]
        return Gate.denials(of: request, in: context).filter { violated.contains($0.name) }
    }
}
