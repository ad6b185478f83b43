import InterlockAPI
import KubeCore
import Synchronization

/// The regressions of the last hour whose AgentConfig was deleted before it could store them. People must still be notified.
final class OrphanedRegressions: Sendable {
    typealias Entry = (agent: String, regression: Regression)

    // A mutex: the observer of writes adds them, and the notifications read them.
    private let state: Mutex<(entries: [Entry], listener: @Sendable () -> Void)> = Mutex(([], {}))

    func add(_ regression: Regression, of agent: String) {
        let kept: [Entry] = entries(at: regression.at).filter { $0.regression.writes != regression.writes }
        let listener: @Sendable () -> Void = state.withLock {
            $0.entries = kept + [(agent, regression)]
            return $0.listener
        }
        listener()
    }

    func entries(at now: Timestamp) -> [Entry] {
        state.withLock { $0.entries }.filter { now - $0.regression.at < .seconds(3_600) }
    }

    func onChange(_ listener: @escaping @Sendable () -> Void) { state.withLock { $0.listener = listener } }
}
