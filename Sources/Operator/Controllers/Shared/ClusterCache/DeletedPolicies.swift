import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Synchronization

/// The enforced policies that were deleted a moment ago.
///
/// A GitOps tool renames a policy by deleting it and creating another. What both policies deny must not be admitted in
/// between. So until the settling time has passed, a change has to pass both with and without a deleted policy.
final class DeletedPolicies: Sendable {
    /// The policies as they were before the deletions that have not settled.
    struct Settling: Sendable {
        /// The current policies together with the deleted ones.
        let policies: PolicySet
        let names: [String]
        let until: Timestamp
        /// False if a policy was deleted before this process saw it. Such a policy holds every change, because its
        /// rules are unknown.
        let isContentKnown: Bool

        /// - Parameter objection: what the policies before the deletion say about the change.
        func message(_ objection: String? = nil) -> String {
            "GuardPolicy \(names.joined(separator: ", ")) was deleted, but still applies until \(until.withoutFraction) in case "
                + "another policy replaces it" + (objection.map { isContentKnown ? ": \($0)" : "" } ?? "")
        }
    }

    private struct State {
        var deleted: [String: (policy: CompiledPolicy, until: Timestamp)] = [:]
        var isRestored: Bool = false
    }

    let settlingTime: Duration
    private let now: @Sendable () -> Timestamp
    // A mutex: the informer writes it, and decisions read it.
    private let state = Mutex(State())

    init(settlingTime: Duration = .zero, now: @escaping @Sendable () -> Timestamp = { .systemNow() }) {
        self.settlingTime = settlingTime
        self.now = now
    }

    /// Call this before removing the policy from the current set, so that a decision always finds it in one of the two.
    func add(_ policy: CompiledPolicy) {
        guard settlingTime > .zero, policy.enforcement == .enforce else { return }
        state.withLock { $0.deleted[policy.name] = (policy, now() + settlingTime) }
    }

    /// Whether this process still has to read which policies an earlier one knew.
    var needsRecord: Bool { settlingTime > .zero && !state.withLock(\.isRestored) }

    /// Treats the recorded policies that no longer exist as deleted now, because the time of the deletion is unknown.
    func restore(_ recorded: [String], beside current: PolicySet) {
        let existing = Set(current.policies.map(\.name))
        let failure = DecodingFailure(field: "spec", message: "the policy was deleted")
        state.withLock { state in
            guard !state.isRestored else { return }
            state.isRestored = true
            for name in recorded where !existing.contains(name) && state.deleted[name] == nil {
                state.deleted[name] = (PolicySet.undecodable(name: name, failure: failure), now() + settlingTime)
            }
        }
    }

    /// Nil if no deletion is settling. A new policy with the same name counts as an edit, which takes effect at once.
    ///
    /// - Parameter current: read before this call.
    func settling(beside current: PolicySet, at now: Timestamp) -> Settling? {
        let deleted = state.withLock { state in
            if state.deleted.isEmpty { return [(policy: CompiledPolicy, until: Timestamp)]() }
            state.deleted = state.deleted.filter { $0.value.until > now }
            return state.deleted.values.filter { one in !current.policies.contains { $0.name == one.policy.name } }
        }
        guard let until = deleted.map(\.until).max() else { return nil }
        return Settling(
            policies: PolicySet(current.policies + deleted.map(\.policy)), names: deleted.map(\.policy.name).sorted(),
            until: until, isContentKnown: deleted.allSatisfy { $0.policy.spec != nil })
    }
}
