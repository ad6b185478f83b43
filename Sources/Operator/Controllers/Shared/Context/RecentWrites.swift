import KubeCore
import Providers
import Synchronization

/// The versions that this process wrote last, for as long as the caches do not show them.
///
/// A reconcile of an older version would repeat what is done already, and its write would fail.
final class RecentWrites: Sendable {
    // A mutex: all reconcilers use it.
    private let versions = Mutex<[ResourceReference: UInt64]>([:])

    /// - Parameter version: nil if the answer had none.
    func record(_ version: String?, of reference: ResourceReference) {
        guard let number = version.flatMap({ UInt64($0) }) else { return }
        // A task and the reconciler of its target write the same object, and their answers can come in any order.
        versions.withLock { $0[reference] = max(number, $0[reference] ?? 0) }
    }

    /// The version that this process wrote last; nil if `isAhead` has found it in the cache since.
    func version(of reference: ResourceReference) -> String? { versions.withLock { $0[reference] }.map { "\($0)" } }

    /// Whether this process has written the object since that version was read.
    func hasReplaced(_ read: String, of reference: ResourceReference) -> Bool {
        versions.withLock { $0[reference] }.map { Self.isOlder(read, than: $0) } ?? false
    }

    /// Whether this process wrote a newer version than the cache has. The cache's next change reconciles the object.
    ///
    /// - Parameter cached: the cached version; nil if the object does not exist.
    func isAhead(of cached: String?, _ reference: ResourceReference) -> Bool {
        versions.withLock { versions in
            guard let written = versions[reference] else { return false }
            if let cached, Self.isOlder(cached, than: written) { return true }
            versions[reference] = nil
            return false
        }
    }

    /// Versions of one kind of object are growing numbers.
    private static func isOlder(_ version: String, than written: UInt64) -> Bool {
        UInt64(version).map { $0 < written } ?? false
    }
}
