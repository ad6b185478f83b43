import Gate
import InterlockAPI
import Synchronization

/// Holds verdicts until `VerdictRecorder` stores them. Repeats are grouped here already, so a flood takes little memory.
final class VerdictQueue: Sendable {
    /// Has an element whenever verdicts were added.
    let additions: AsyncStream<Void>
    private let sender: AsyncStream<Void>.Continuation
    // A mutex: the webhook and all reconcilers write it.
    private let pending: Mutex<[String: VerdictRecordStatus]> = Mutex([:])

    init() { (additions, sender) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1)) }

    var namespaces: [String] { pending.withLock { Array($0.keys) } }

    func add(_ group: VerdictGroup, counts: [WriteCount] = [], in namespace: String) {
        var one = VerdictRecordStatus()
        one.groups = [group]
        one.counts = counts
        pending.withLock { $0[namespace, default: VerdictRecordStatus()].add(one) }
        sender.yield()
    }

    func take(of namespace: String) -> VerdictRecordStatus? { pending.withLock { $0.removeValue(forKey: namespace) } }
}
