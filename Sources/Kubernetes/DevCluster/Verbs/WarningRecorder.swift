import Synchronization

/// Collects the warnings for the response of a write.
///
/// A class, because nested steps add warnings; a mutex, because a request can change its thread.
final class WarningRecorder: Sendable {
    private let texts = Mutex<[String]>([])

    /// They add warnings, too, and accompany the write through the same steps.
    let webhooks: WebhookCalls = WebhookCalls()

    var warnings: [String] { texts.withLock { $0 } }

    /// Ignores duplicates.
    func warn(_ text: String) {
        texts.withLock { texts in
            if !texts.contains(text) { texts.append(text) }
        }
    }
}
