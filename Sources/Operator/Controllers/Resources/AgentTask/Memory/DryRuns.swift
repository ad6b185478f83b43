import InterlockAPI
import JSON
import KubeCore
import Planning
import Synchronization

/// Caches the API server's responses to the dry runs of one plan, for existing pools and agents.
///
/// A response is reused only for the same change to the same version of its target. The real write is conditional on
/// that version, too. See `docs/contributing/decisions/0043`.
final class DryRuns: Sendable {
    struct Answer: Sendable {
        let change: TaskChange
        let uid: String
        let version: String
        let after: GuardedSnapshot
        let isForced: Bool

        /// Approximate memory use. A snapshot contains the spec three times, and an agent's spec includes its prompt.
        fileprivate var bytes: Int {
            4_000 + 3 * after.spec.text().utf8.count
                + after.metadata.annotations.reduce(0) { $0 + $1.key.utf8.count + $1.value.utf8.count }
        }
    }

    // A mutex, only because later reconciles of the task read it.
    private let answers = Mutex<[String: Answer]>([:])

    /// Approximate memory use of all responses.
    var bytes: Int { answers.withLock { $0.values.reduce(0) { $0 + $1.bytes } } }

    func record(_ change: TaskChange, on live: GuardedSnapshot, after: GuardedSnapshot, isForced: Bool) {
        guard change.target.kind.isOwn else { return }
        let answer = Answer(
            change: change, uid: live.metadata.uid, version: live.metadata.resourceVersion, after: after,
            isForced: isForced)
        answers.withLock { $0[change.name] = answer }
    }

    func answer(to change: TaskChange, on live: GuardedSnapshot?) -> Answer? {
        guard let answer = answers.withLock({ $0[change.name] }), answer.change.target == change.target,
            answer.change.content == change.content, answer.uid == live?.metadata.uid,
            answer.version == live?.metadata.resourceVersion
        else { return nil }
        return answer
    }

    /// Whether each of the changes has an answer, for the version of its target that the cache has.
    func cover(_ changes: [TaskChange], as access: TargetAccess) -> Bool {
        changes.allSatisfy { change in
            guard let answer = answers.withLock({ $0[change.name] }) else { return false }
            return access.cachedVersion(of: change.target) == answer.version
        }
    }
}
