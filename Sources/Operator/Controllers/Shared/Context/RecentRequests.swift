import InterlockAPI
import KubeCore
import Synchronization

/// The request that each user's client has just caused, so that the refusals of one command become one task.
///
/// The API server does not tell a webhook which writes belong together. Those of one `kubectl apply` or `delete` follow each
/// other without a pause, from the same client and to different objects.
final class RecentRequests: Sendable {
    /// Between the answer to one write and the arrival of the next.
    static let longestPause: Duration = .milliseconds(500)

    private static let longestStop: Duration = .seconds(30)

    /// What the writes of one command have in common.
    struct Command: Sendable, Hashable {
        let user: String
        let namespace: String
        let isDeletion: Bool
        let fieldManager: String?
    }

    private let entries: Mutex<[Command: (task: AgentTask, at: Timestamp)]> = Mutex([:])
    /// The first and the last write of each running command, whatever their verdicts.
    private let runs: Mutex<[Command: (start: Timestamp, end: Timestamp)]> = Mutex([:])
    private let turns: Mutex<[Command: Task<Void, Never>]> = Mutex([:])

    private let stops: Mutex<[[String]: (targets: [ChangeTarget], reason: String, at: Timestamp)]> = Mutex([:])

    /// Refuses the deletions that follow at once, because their command goes on although it was refused as a whole.
    func stop(
        deletionsOf targets: [ChangeTarget], by user: String, in namespace: String, because reason: String,
        at now: Timestamp
    ) {
        stops.withLock { stops in
            stops = stops.filter { now - $0.value.at < Self.longestStop }
            stops[[user, namespace]] = (targets, reason, now)
        }
    }

    func forgetStop(of user: String, in namespace: String) { stops.withLock { $0[[user, namespace]] = nil } }

    func reason(toStopDeleting target: ChangeTarget, by user: String, in namespace: String, at now: Timestamp)
        -> String?
    {
        guard let stop = stops.withLock({ $0[[user, namespace]] }), now - stop.at < Self.longestStop else { return nil }
        return stop.targets.contains { $0.kind == target.kind && $0.name == target.name } ? stop.reason : nil
    }

    /// Runs `body` after the earlier calls for the same command have ended.
    func inTurn<Value: Sendable>(of command: Command?, _ body: @escaping @Sendable () async throws -> Value)
        async throws -> Value
    {
        guard let command else { return try await body() }
        let (work, turn) = turns.withLock { turns in
            let work = Task { [earlier = turns[command]] in
                await earlier?.value
                return try await body()
            }
            let turn = Task { _ = await work.result }
            turns[command] = turn
            return (work, turn)
        }
        defer { turns.withLock { if $0[command] == turn { $0[command] = nil } } }
        return try await work.value
    }

    /// The task that a write should join; nil if it begins a new command.
    func task(of command: Command, forWriteAt arrival: Timestamp) -> AgentTask? {
        entries.withLock { $0[command] }.flatMap { arrival - $0.at <= Self.longestPause ? $0.task : nil }
    }

    /// - Parameter task: as it was created, with its UID.
    func note(_ task: AgentTask, of command: Command, at now: Timestamp) {
        entries.withLock { entries in
            entries = entries.filter { now - $0.value.at < .seconds(60) }
            entries[command] = (task, now)
        }
    }

    /// A write that passes between two refusals is part of the same command.
    /// - Returns: a name for this run of the command.
    @discardableResult
    func prolong(_ command: Command, byWriteAt arrival: Timestamp, until now: Timestamp) -> String {
        entries.withLock { entries in
            guard let last = entries[command]?.at, arrival - last <= Self.longestPause else { return }
            entries[command]?.at = max(last, now)
        }
        return runs.withLock { runs in
            runs = runs.filter { arrival - $0.value.end <= Self.longestPause }
            let start: Timestamp = runs[command]?.start ?? arrival
            runs[command] = (start, now)
            return String(start.microseconds, radix: 36)
        }
    }
}
