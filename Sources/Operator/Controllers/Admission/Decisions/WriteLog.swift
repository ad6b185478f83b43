import Gate
import InterlockAPI
import KubeCore
import Synchronization

/// Buffers direct writes until they are counted in the policies' statuses. The last few seconds are lost if the process
/// stops.
final class WriteLog: Sendable {
    private struct State {
        var pending: [String: WriteStatistics] = [:]
        var listener: (@Sendable (ObjectKey) -> Void)?
    }

    // A mutex: the webhook writes it, and the policies' reconciler reads it.
    private let state: Mutex<State> = Mutex(State())

    /// Calls `listener` with each policy that has a new write.
    func onChange(_ listener: @escaping @Sendable (ObjectKey) -> Void) { state.withLock { $0.listener = listener } }

    func add(_ write: StoppedWrite, action: String, to policy: String) {
        putBack(WriteStatistics(of: write, action: action), for: policy)
    }

    /// Removes the writes of a policy. The caller puts them back if it cannot store them.
    func take(of policy: String) -> WriteStatistics? { state.withLock { $0.pending.removeValue(forKey: policy) } }

    func putBack(_ writes: WriteStatistics?, for policy: String) {
        guard let writes else { return }
        let listener = state.withLock { state in
            state.pending[policy] = state.pending[policy]?.adding(writes) ?? writes
            return state.listener
        }
        listener?(ObjectKey(name: policy))
    }
}
