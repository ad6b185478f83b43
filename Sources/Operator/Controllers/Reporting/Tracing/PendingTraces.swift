import Evidence
import InterlockAPI
import KubeCore

/// Collects the audit events of tasks, and builds a trace for each task that finishes.
struct PendingTraces {
    /// Traces that wait for the collector.
    private static let maximumWaiting = 1_000

    /// The acts of tasks that have not ended, by UID.
    private var open: [String: [JournalEntry]] = [:]
    private var waiting: [TaskTrace] = []

    /// - Parameter isLeading: whether this process works on the task. Others collect its acts, too, because they may
    ///   lead when it ends.
    /// - Returns: whether there is a new trace.
    mutating func follow(_ task: AgentTask, isLeading: Bool, at now: Timestamp) -> Bool {
        let uid = task.metadata.uid
        let hasEnded = task.status.phase?.isEnd == true
        // If the task finished before this process saw it, another process has sent its trace.
        if hasEnded, open[uid] == nil { return false }
        let known = Set((open[uid] ?? []).map(\.id))
        open[uid, default: []] += task.acts(now: now).filter { !known.contains($0.id) }
        guard hasEnded, let acts = open.removeValue(forKey: uid), isLeading,
            let trace = TaskTrace(of: acts.sorted { $0.at < $1.at })
        else { return false }
        waiting = waiting.suffix(Self.maximumWaiting - 1) + [trace]
        return true
    }

    mutating func remove(uid: String) { open[uid] = nil }

    /// The oldest traces.
    mutating func take(_ count: Int) -> [TaskTrace] {
        defer { waiting.removeFirst(min(count, waiting.count)) }
        return Array(waiting.prefix(count))
    }
}
