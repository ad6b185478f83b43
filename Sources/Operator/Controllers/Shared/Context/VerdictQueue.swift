import Gate
import InterlockAPI
import Synchronization

/// Holds verdicts until `VerdictRecorder` stores them. Repeats are grouped here already, so a flood takes little memory.
final class VerdictQueue: Sendable {
    /// What one record is to get.
    struct Addition: Sendable {
        var status: VerdictRecordStatus = VerdictRecordStatus()
        /// By the IDs of their writes, which can be in the record already.
        var observations: [String: WriteObservation] = [:]
    }

    /// Has an element whenever verdicts were added.
    let additions: AsyncStream<Void>
    private let sender: AsyncStream<Void>.Continuation
    // Mutexes: the webhook and all reconcilers write them.
    private let pending: Mutex<[String: Addition]> = Mutex([:])
    private let listener: Mutex<(@Sendable (RecordedWrite, _ namespace: String) -> Void)?> = Mutex(nil)

    init() { (additions, sender) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1)) }

    var namespaces: [String] { pending.withLock { Array($0.keys) } }

    /// Calls `listener` with each direct write that passed, after it was queued.
    func onWrite(_ listener: @escaping @Sendable (RecordedWrite, _ namespace: String) -> Void) {
        self.listener.withLock { $0 = listener }
    }

    func add(_ group: VerdictGroup, counts: [WriteCount] = [], in namespace: String) {
        var one = VerdictRecordStatus()
        one.groups = [group]
        one.counts = counts
        change(namespace) { $0.status.add(one) }
    }

    func add(_ write: RecordedWrite, in namespace: String) {
        var one = VerdictRecordStatus()
        one.writes = [write]
        change(namespace) { $0.status.add(one) }
        listener.withLock { $0 }?(write, namespace)
    }

    func add(_ observations: [String: WriteObservation], in namespace: String) {
        guard !observations.isEmpty else { return }
        change(namespace) { $0.observations.merge(observations) { _, later in later } }
    }

    func take(of namespace: String) -> Addition? { pending.withLock { $0.removeValue(forKey: namespace) } }

    private func change(_ namespace: String, _ body: (inout Addition) -> Void) {
        pending.withLock { body(&$0[namespace, default: Addition()]) }
        sender.yield()
    }
}
