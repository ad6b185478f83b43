/// The sync state of an informer, without the type of its objects.
public protocol Syncing: Sendable {
    var name: String { get }
    var hasSynced: Bool { get }
    /// `false` if the task is cancelled first.
    func waitUntilSynced() async -> Bool
    /// How long ago the server last confirmed the cache; `nil` before the first time.
    var sinceLastContact: Duration? { get }
}

/// A cache that can be compared with the API server.
package protocol Confirming: Syncing {
    /// Returns nil when the cache shows everything that the server had at the time of the call, and otherwise why it
    /// does not. Each step has a time limit. A cache that contradicts the server or stays behind it is listed again.
    func confirm() async -> String?

    /// The first sign that the server's history went back, as after an etcd restore; nil if there was none.
    ///
    /// The cache repairs itself, but resource versions that the process remembers elsewhere are no longer comparable.
    var signOfRestore: String? { get }
}
