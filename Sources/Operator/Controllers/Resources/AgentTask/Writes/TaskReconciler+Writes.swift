import Gate
import InterlockAPI
import KubeCore
import KubeRuntime

extension TaskReconciler {
    /// Follows the writes that the requester makes itself. It writes no target.
    func followWrites(of task: AgentTask, _ earlier: AgentTaskStatus, now: Timestamp) async throws -> Update {
        var status = earlier
        let generation = task.metadata.generation
        // While the requester is making its writes, read only the targets that it has just written.
        let phase: StepPhase = status.steps.contains { $0.phase == .waiting } ? .waiting : .pending
        for (index, step) in status.steps.enumerated() where step.phase == phase {
            guard let write = task.spec.writes.first(where: { $0.name == step.name }), let admission = status.admission,
                let admitted = admission.targets.first(where: { $0.change == step.name })
            else { continue }
            let progress = ObjectWrite.progress(
                of: write, admitted: admitted, live: try await targets(of: task).object(of: write))
            status.steps[index] = WriteMachine.next(
                step, of: write, progress: progress, admittedAt: admission.at ?? now, now: now)
        }
        let open = status.steps.filter { $0.phase == .pending || $0.phase == .waiting }
        guard open.isEmpty else {
            let end = ((status.admission?.at ?? now) + WriteMachine.timeout.duration).withoutFraction
            let writes = status.steps.count == 1 ? "its write" : "\(open.count) of its \(status.steps.count) writes"
            status.enter(
                .applying, message: "admitted; waiting until \(end) for the requester to make \(writes)",
                generation: generation, at: now)
            return Update(
                status: status, outcome: .after(open.contains { $0.phase == .waiting } ? .seconds(1) : .seconds(15)))
        }
        let missed = status.steps.filter { $0.phase != .done }.compactMap(\.message)
        status.enter(
            missed.isEmpty ? .succeeded : .failed,
            message: missed.isEmpty ? "the requester has made all writes" : missed.prefix(3).joined(separator: "; "),
            generation: generation, at: now)
        return Update(status: status, outcome: .done)
    }
}
