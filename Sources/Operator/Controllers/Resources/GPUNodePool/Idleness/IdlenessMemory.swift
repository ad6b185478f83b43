import KubeCore
import Synchronization

/// The latest checks of this process. Losing them in a restart only causes each pool to be checked earlier.
final class IdlenessMemory: Sendable {
    struct Entry: Sendable, Hashable {
        var uid: String
        var checkedAt: Timestamp
        /// The last check that did not find the pool idle. The pool's status may not contain it yet.
        var lastNotIdle: Timestamp?
    }

    // A mutex: checks of several pools run at the same time.
    private let entries = Mutex<[ObjectKey: Entry]>([:])

    /// The entry of the pool with this UID, and not of an earlier pool with the same name.
    func entry(of key: ObjectKey, uid: String) -> Entry? {
        entries.withLock { $0[key] }.flatMap { $0.uid == uid ? $0 : nil }
    }

    func set(_ key: ObjectKey, _ entry: Entry) { entries.withLock { $0[key] = entry } }

    /// Allows the next check immediately.
    func allowCheck(_ key: ObjectKey) {
        entries.withLock { $0[key]?.checkedAt = Timestamp(microseconds: .max) }
    }

    func remove(_ key: ObjectKey) { entries.withLock { $0[key] = nil } }
}
