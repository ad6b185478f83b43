import JSON
import KubeCore
import Synchronization

/// What the leader remembers between the requests of Helm commands.
final class HelmCommands: Sendable {
    struct Release: Sendable, Hashable {
        let user: String
        let namespace: String
        let name: String
    }

    private struct Rollback {
        let release: Release
        let revision: Int?
        let at: Timestamp
        /// If it repairs a workload: `WorkloadState.removableKeys`, by the version of each object.
        var removals: [String: Set<String>] = [:]
    }

    /// Each plan can take tens of megabytes.
    private static let concurrentPlans: Int = 3
    private static let mostDisplacedBytes: Int = 16 << 20
    private static let displacedTime: Duration = .seconds(30)
    /// Helm waits five minutes by default for each hook of its rollback.
    private static let rollbackTime: Duration = .seconds(900)

    private let planning: Mutex<Set<String>> = Mutex([])
    private let displaced: Mutex<[(release: Release, record: JSONValue, bytes: Int, at: Timestamp)]> = Mutex([])
    private let failures: Mutex<[(release: Release, at: Timestamp)]> = Mutex([])
    private let rollbacks: Mutex<[Rollback]> = Mutex([])
    private let deletions: Mutex<[(release: Release, uids: Set<String>, at: Timestamp)]> = Mutex([])

    /// One plan for each namespace at a time, so that no namespace can take all places.
    func beginPlan(in namespace: String) -> Bool {
        planning.withLock { $0.count < Self.concurrentPlans && $0.insert(namespace).inserted }
    }

    func endPlan(in namespace: String) { planning.withLock { _ = $0.remove(namespace) } }

    /// Before it writes the record that can be refused, Helm deletes the oldest revisions of a full history, or with `--replace`
    /// marks the uninstalled one as superseded.
    func note(displaced record: JSONValue, of release: Release, at now: Timestamp) {
        let bytes: Int = record.bytes().count
        displaced.withLock { all in
            all = all.filter { now - $0.at < Self.displacedTime } + [(release, record, bytes, now)]
            while all.reduce(0, { $0 + $1.bytes }) > Self.mostDisplacedBytes { all.removeFirst() }
        }
    }

    func takeDisplaced(of release: Release, at now: Timestamp) -> [JSONValue] {
        displaced.withLock { all in
            defer { all.removeAll { $0.release == release } }
            return all.filter { $0.release == release && now - $0.at < Self.displacedTime }.map(\.record)
        }
    }

    /// - Parameter revision: that it returns to; nil if its record cannot be read.
    func beginRollback(of release: Release, to revision: Int?, at now: Timestamp) {
        let rollback: Rollback = Rollback(release: release, revision: revision, at: now)
        rollbacks.withLock { $0 = $0.suffix(255).filter { $0.release != release } + [rollback] }
    }

    func note(removals: [String: Set<String>], by release: Release) {
        rollbacks.withLock { all in
            if let index = all.firstIndex(where: { $0.release == release }) { all[index].removals = removals }
        }
    }

    /// Nil if no rollback is running.
    func removals(by release: Release, at now: Timestamp) -> [String: Set<String>]? {
        rollbacks.withLock { $0.first { $0.release == release && now - $0.at < Self.rollbackTime }?.removals }
    }

    /// - Parameter uids: of the objects that a command deletes, once its plan has passed.
    func note(deletions uids: Set<String>, by release: Release, at now: Timestamp) {
        deletions.withLock { $0 = $0.suffix(255).filter { $0.release != release } + [(release, uids, now)] }
    }

    func deletions(by release: Release, at now: Timestamp) -> Set<String> {
        deletions.withLock { $0.first { $0.release == release && now - $0.at < Self.rollbackTime }?.uids } ?? []
    }

    func endCommand(of release: Release) {
        rollbacks.withLock { $0.removeAll { $0.release == release } }
        deletions.withLock { $0.removeAll { $0.release == release } }
    }

    /// The command that continues a running rollback after a refusal. Without a revision, it would return to the one that it has left.
    func rollbackCommand(of user: String, in namespace: String, at now: Timestamp) -> String? {
        rollbacks.withLock { $0 }.last {
            $0.release.user == user && $0.release.namespace == namespace && now - $0.at < Self.rollbackTime
        }.map {
            "helm rollback \($0.release.name) \($0.revision.map(String.init) ?? "INTENDED_REVISION") -n \(namespace)"
        }
    }

    func note(_ release: Release, hasFailed: Bool, at now: Timestamp) {
        failures.withLock { $0 = $0.suffix(255).filter { $0.release != release } + (hasFailed ? [(release, now)] : []) }
    }

    /// The releases whose last command has just failed.
    func failed(by user: String, in namespace: String, at now: Timestamp) -> [String] {
        failures.withLock { $0 }.filter {
            $0.release.user == user && $0.release.namespace == namespace && now - $0.at < Self.rollbackTime
        }.map(\.release.name)
    }
}
