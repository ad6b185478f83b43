import InterlockClient
import KubeCore

/// What a list needs to filter and to sort a task. Only the tasks of the page that is shown are decoded again.
struct TaskEntry: Sendable {
    let listed: ListedObject
    let key: ObjectKey
    let state: String
    let agent: String?
    let since: Timestamp?
    /// True without a search.
    let hasWords: Bool

    /// Nil if the task cannot be decoded.
    init?(_ listed: ListedObject, searchedFor words: SearchWords?) {
        guard let task = listed.decoded() else { return nil }
        self.listed = listed
        (key, state, agent, since) = (task.metadata.key, task.state, task.agent, task.since)
        hasWords = words?.match(task) ?? true
    }

    static func newestFirst(_ entries: [TaskEntry]) -> [TaskEntry] {
        entries.sorted { ($1.since?.microseconds ?? 0, $0.key) < ($0.since?.microseconds ?? 0, $1.key) }
    }
}
