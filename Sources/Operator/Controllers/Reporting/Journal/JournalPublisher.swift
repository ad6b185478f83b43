import Evidence
import InterlockAPI
import KubeCore
import KubeRuntime
import Logging
import Providers
import Synchronization

/// Publishes signed lines outside the journal's directory: to the bucket, and to the cluster's record of the file's
/// end.
///
/// With a bucket, the cluster records only lines that the bucket already had one checkpoint earlier. Otherwise a recent
/// copy, or that of a lost pod, would appear truncated.
actor JournalPublisher {
    private let files: JournalFiles
    private let copies: JournalCopies?
    private let heads: JournalHeads
    private let context: ControllerContext
    /// Checkpoints that are not known to be in the bucket, the oldest first.
    private var waiting: [JournalHead] = []
    /// The last checkpoint that was in the bucket at the previous call.
    private var copied: JournalHead?
    private let hasFailed = Atomic(false)

    /// After an outage of a day, older checkpoints are of no use.
    private static let maximumWaiting = 1_440

    init(files: JournalFiles, copies: JournalCopies?, heads: JournalHeads, context: ControllerContext) {
        self.files = files
        self.copies = copies
        self.heads = heads
        self.context = context
    }

    /// Whether the last attempt to copy has failed.
    nonisolated var isFailing: Bool { hasFailed.load(ordering: .relaxed) }

    /// - Parameters:
    ///   - head: the end of the file after a checkpoint; nil if none could be written.
    ///   - isLast: whether the process ends. No later call can name the end of its file.
    /// - Returns: whether the bucket has all lines up to `head`; true without a bucket.
    @discardableResult
    func publish(_ head: JournalHead?, isLast: Bool = false) async -> Bool {
        guard let copies else {
            if let head { await heads.remember(head, context.logger) }
            return true
        }
        if let head { waiting = waiting.suffix(Self.maximumWaiting) + [head] }
        let settled = copied
        var failure: (any Error)?
        do { try await copies.update() } catch { failure = error }
        do { try await findCopied() } catch { failure = failure ?? error }
        // A copy that the shutdown interrupts is made again at once.
        if Task.isCancelled, !isLast { return false }
        report(failure)
        await heads.remember(isLast ? copied : settled, context.logger)
        return head != nil && copied == head
    }

    /// Asks the folder, because another process that shares it may have copied the lines.
    private func findCopied() async throws(EvidenceError) {
        guard let newest = waiting.last else { return }
        let count = try await files.nextPart(of: newest.file).map { $0.firstLine - 1 } ?? newest.lines
        context.metrics.journalUncopied(max(0, newest.lines - count))
        guard let index = waiting.lastIndex(where: { $0.file == newest.file && $0.lines <= count }) else { return }
        copied = waiting[index]
        waiting.removeSubrange(...index)
    }

    private func report(_ failure: (any Error)?) {
        defer { hasFailed.store(failure != nil, ordering: .relaxed) }
        if let failure {
            context.logger.error("cannot copy the journal; will retry", metadata: ["error": "\(failure)"])
            record(
                .warning, reason: EventReason.journalNotCopied,
                note: "journal lines cannot be copied and exist only on the journal's volume: \(failure)")
        } else if isFailing {
            record(.normal, reason: EventReason.journalCopied, note: "copying the journal to its bucket has resumed")
        }
    }

    private func record(_ kind: ObservedEvent.Kind, reason: String, note: String) {
        let key = heads.reference.key
        let regarding = ObjectReference(apiVersion: "v1", kind: "ConfigMap", namespace: key.namespace, name: key.name)
        context.events.record(ObservedEvent(kind, reason: reason, action: "Copy", note: note, regarding: regarding))
    }
}
