import KubeCore

/// Brings one object to its desired state.
///
/// Level-triggered: a call means that something about the object may have changed, not what. Calls also come without a
/// change, after a failure, and for a deleted object. One key never has two calls at the same time.
public protocol Reconciler: Sendable {
    /// An error is retried with back-off, unless it is a `TerminalError`. Return soon when the task is cancelled.
    func reconcile(_ key: ObjectKey) async throws -> Outcome
}

/// When an object is reconciled again. A change of the object always triggers a reconcile, whatever the outcome was.
public enum Outcome: Sendable, Hashable {
    /// The object is in its desired state.
    case done
    /// After this time at the latest. It counts from the start of the reconcile, so that slow requests delay no deadline.
    case after(Duration)
    /// Only after a change: of an approval, or of another object.
    case waitForChange
}

/// An error that a retry cannot fix. It is logged and counted, and the object waits for a change.
public struct TerminalError: Error, CustomStringConvertible {
    public let underlying: any Error

    public init(_ underlying: any Error) {
        self.underlying = underlying
    }

    public var description: String { "\(underlying)" }
}
