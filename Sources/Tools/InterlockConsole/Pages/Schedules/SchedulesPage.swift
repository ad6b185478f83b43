import HTML
import InterlockAPI
import InterlockClient
import JSON
import KubeCore

/// The schedules that create tasks, the next one first.
struct SchedulesPage {
    let schedules: [ScheduledTask]
    /// Nil if the visitor may not read them.
    let tasks: [GuardedObject]?
    let address: PageAddress
    let scope: String
    let now: Timestamp

    static func read(_ visit: ConsoleVisit) async throws -> ConsolePage {
        SchedulesPage(
            schedules: try await visit.all(ScheduledTask.self),
            tasks: try await visit.unlessForbidden {
                try await visit.list(AgentTask.kind) {
                    $0.document["metadata"]?["ownerReferences"] == nil ? nil : $0.decoded()
                }
            }, address: visit.address,
            scope: visit.scope, now: visit.now
        ).page
    }

    var page: ConsolePage {
        var owned: [String: [GuardedObject]] = [:]
        for task in tasks ?? [] {
            for owner in task.metadata.ownerReferences { owned[owner.uid, default: []].append(task) }
        }
        let sorted = schedules.sorted {
            (Self.next(of: $0)?.microseconds ?? .max, $0.key) < (Self.next(of: $1)?.microseconds ?? .max, $1.key)
        }
        let paging = Paging(total: sorted.count, at: address)
        let table = ConsoleTable(
            caption: "Schedules",
            columns: [
                .title("Schedule"), .short("When"), .short("Agent"), .short("Next"), .short("Last task"),
                .text("State"),
            ],
            rows: sorted[paging.range].map { row($0, tasks: owned[$0.metadata.uid] ?? []) })
        let empty = ConsoleParts.empty("No schedules yet", "A ScheduledTask creates tasks, as a CronJob creates Jobs.")
        return ConsolePage(
            title: "Schedules", section: .schedules,
            below: "Schedules that create tasks \(scope). Policies evaluate each task.",
            content: schedules.isEmpty ? [empty] : [table.html, paging.html])
    }

    private static func next(of schedule: ScheduledTask) -> Timestamp? {
        schedule.spec.suspend ? nil : schedule.status.nextScheduleTime
    }

    private func row(_ schedule: ScheduledTask, tasks: [GuardedObject]) -> [HTML] {
        let (spec, status) = (schedule.spec, schedule.status)
        let template = spec.taskTemplate.spec
        let agent = ConsoleSection.path(
            of: AgentConfig.kind, ObjectKey(namespace: schedule.metadata.namespace, name: template.agent))
        let last = tasks.max { $0.metadata.creationTimestamp ?? "" < $1.metadata.creationTimestamp ?? "" }
        let time = status.lastScheduleTime.map { ConsoleParts.time($0, now: now) }
        let ready = status.conditions[ConditionType.ready]
        let state = spec.suspend ? TaskPhase.suspended.rawValue : ready?.reason ?? "Not reconciled yet"
        let isFine = spec.suspend || state == ConditionReason.scheduled
        return [
            ConsoleParts.lines(
                HTML("strong", [:], HTML(schedule.metadata.name)), ConsoleParts.quoted(template.objective)),
            ConsoleParts.lines(HTML("code", [:], HTML(spec.schedule)), HTML(spec.timeZone ?? "UTC")),
            ConsoleParts.lines(ConsoleParts.link(template.agent, to: agent), HTML(schedule.metadata.namespace)),
            Self.next(of: schedule).map { ConsoleParts.time($0, now: now) }
                ?? (spec.suspend || ready != nil ? ConsoleParts.none : ConsoleParts.unknown),
            last.map { ConsoleParts.lines(HTML("a", ["href": $0.path], ConsoleParts.state($0.state)), time ?? "") }
                ?? time
                ?? ConsoleParts.none,
            ConsoleParts.lines(ConsoleParts.state(state), isFine ? "" : ConsoleParts.excerpt(status.message ?? "")),
        ]
    }
}
