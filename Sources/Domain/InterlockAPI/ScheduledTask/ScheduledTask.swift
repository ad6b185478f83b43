import KubeCore

/// A schedule that creates tasks.
public struct ScheduledTask: CustomResource {
    public var metadata: ObjectMeta
    public var spec: ScheduledTaskSpec
    public var status: ScheduledTaskStatus

    public init(metadata: ObjectMeta, spec: ScheduledTaskSpec, status: ScheduledTaskStatus = ScheduledTaskStatus()) {
        self.metadata = metadata
        self.spec = spec
        self.status = status
    }

    public static let definition = ResourceDefinition(
        kind: InterlockGroup.kind("ScheduledTask", plural: "scheduledtasks", isNamespaced: true),
        singular: "scheduledtask", shortNames: ["stask"],
        description: """
            Creates AgentTasks on a schedule, as a CronJob creates Jobs. Policies evaluate each task. Its requester \
            is the user who last changed the ScheduledTask.
            """,
        columns: [
            .init("Schedule", ".spec.schedule", "Schedule of the tasks."),
            .init("Time Zone", ".spec.timeZone", "Time zone of the schedule."),
            .init("Suspend", ".spec.suspend", type: "boolean", "Whether the schedule is suspended."),
            .init("Last", ".status.lastScheduleTime", type: "date", "Time since the last scheduled task."),
            .init("Next", ".status.nextScheduleTime", "Time of the next task."),
            .init("Age", ".metadata.creationTimestamp", type: "date", "Time since the object was created."),
            .init("Message", ".status.message", wide: true, "Why the schedule is in this state."),
        ])
}
