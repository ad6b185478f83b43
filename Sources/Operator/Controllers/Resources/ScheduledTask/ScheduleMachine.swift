import Gate
import InterlockAPI
import KubeCore

/// What to do next with a schedule.
enum ScheduleAction: Sendable, Hashable {
    /// Create the task for this time.
    case create(Timestamp)
    /// Delete these tasks first.
    case replace([String])
    /// Wait until an earlier task has ended.
    case wait(String)
    /// Nothing is due.
    case rest
}

/// A schedule as a pure state machine. Of several missed times, only the latest counts, as with a CronJob.
enum ScheduleMachine {
    /// A task of the schedule.
    struct Run: Sendable, Hashable {
        var name: String
        var phase: TaskPhase?
        var hasEnded: Bool
        var created: Timestamp
        var ended: Timestamp?
        /// Whether its lease or one of its Jobs runs, which would end with the task.
        var isAtWork = false
        /// Of the version that all this was read from.
        var uid = ""
        var resourceVersion = ""
    }

    static func action(
        _ spec: ScheduledTaskSpec, _ schedule: TaskSchedule, last: Timestamp, runs: [Run], now: Timestamp
    ) -> ScheduleAction {
        guard !spec.suspend else { return .rest }
        var earliest = last
        if let limit = spec.startingDeadlineSeconds { earliest = max(earliest, now + .seconds(-max(0, limit))) }
        guard let due = schedule.last(after: earliest, atOrBefore: now) else { return .rest }
        // The task of this time exists if the status could not be written after it. It must not replace itself.
        if runs.contains(where: { $0.name.hasSuffix(name(of: "", at: due)) }) { return .create(due) }
        let open = runs.filter { !$0.hasEnded }
        switch spec.concurrencyPolicy {
        case .allow: return .create(due)
        case .replace where !open.contains { $0.phase?.isInProgress == true || $0.isAtWork }:
            return open.isEmpty ? .create(due) : .replace(open.map(\.name))
        // A task that is being applied is not deleted: nothing would finish what it began.
        case .replace, .forbid:
            return open.first.map { .wait($0.name) } ?? .create(due)
        }
    }

    /// Ended tasks beyond the limits of the history, the oldest first. A task that is still at work is not history.
    static func outdated(_ runs: [Run], _ spec: ScheduledTaskSpec) -> [String] {
        func beyond(_ limit: Int, _ isIncluded: (Run) -> Bool) -> [String] {
            // API servers record whole seconds. The name contains the scheduled time.
            let ended = runs.filter { $0.hasEnded && !$0.isAtWork && isIncluded($0) }
                .sorted { ($0.created, $0.name) < ($1.created, $1.name) }
            return ended.dropLast(max(0, limit)).map(\.name)
        }
        return beyond(spec.successfulTasksHistoryLimit) { $0.phase == .succeeded }
            + beyond(spec.failedTasksHistoryLimit) { $0.phase != .succeeded }
    }

    /// The name contains the scheduled time, so that no time has two tasks, even if the controller stops between the creation
    /// and the next status.
    static func name(of schedule: String, at time: Timestamp) -> String {
        "\(schedule)-\(time.microseconds / 60_000_000)"
    }
}
