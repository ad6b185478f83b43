import InterlockAPI
import JSON
import KubeCore

/// A step that has written its pool or agent, but is not recorded in the task's status yet.
///
/// The target normally responds quickly, so one status write can record both the step and the response. After a crash,
/// the target's annotations show that it was written.
struct UnrecordedStep: Sendable {
    let target: AdmittedTarget
    let at: Timestamp
    private let step: StepStatus
    private let admission: [JSONValue?]

    /// Nil if `next` contains changes other than this step, because those must be written immediately.
    init?(writing target: AdmittedTarget, of task: AgentTask, next: AgentTaskStatus, at now: Timestamp) {
        let stored = task.status
        guard let index = next.steps.firstIndex(where: { $0.name == target.change }),
            let before = stored.steps.first(where: { $0.name == target.change }), !before.hasBegun,
            next.steps[index].phase == .waiting
        else { return nil }
        var rest = next
        rest.steps[index] = before
        rest.message = stored.message
        rest.conditions = stored.conditions
        rest.session?.lastProgressAt = stored.session?.lastProgressAt
        guard rest == stored else { return nil }
        self.target = target
        at = now
        step = next.steps[index]
        admission = Self.admission(of: task)
    }

    /// The task's status with this step; nil if the stored status has moved on.
    func added(to task: AgentTask) -> AgentTaskStatus? {
        var status = task.status
        guard status.phase == .applying, Self.admission(of: task) == admission,
            let index = status.steps.firstIndex(where: { $0.name == step.name }), !status.steps[index].hasBegun
        else { return nil }
        status.steps[index] = step
        status.session?.lastProgressAt = at
        return status
    }

    /// The admission in its stored form, so that a written status compares equal to the one that is read back.
    private static func admission(of task: AgentTask) -> [JSONValue?] {
        let admission = task.status.admission
        return [task.metadata.uid.json, task.status.session?.id.json, admission?.digest.json, admission?.at?.json]
    }
}
