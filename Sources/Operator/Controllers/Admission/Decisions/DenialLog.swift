import InterlockAPI
import KubeCore
import Synchronization

/// Buffers denials until they are written to the policies' statuses. If the process stops first, they are still visible
/// on the denied objects.
final class DenialLog: Sendable {
    private struct State {
        var denials: [String: [PolicyDenial]] = [:]
        var listener: (@Sendable (ObjectKey) -> Void)?
    }

    // A mutex: all reconcilers write it, and the policies' reconciler reads it.
    private let state = Mutex(State())

    /// Calls `listener` with each policy that has a new denial.
    func onChange(_ listener: @escaping @Sendable (ObjectKey) -> Void) {
        state.withLock { $0.listener = listener }
    }

    /// Ignores a repeated denial of the same plan.
    func add(_ denials: [(policy: String, denial: PolicyDenial)]) {
        var changed: Set<String> = []
        let listener = state.withLock { state in
            for (policy, denial) in denials where state.denials[policy, default: []].add(denial) {
                changed.insert(policy)
            }
            return state.listener
        }
        for name in changed.sorted() { listener?(ObjectKey(name: name)) }
    }

    /// The denials in a policy's status, with the new ones.
    func merged(into listed: [PolicyDenial], of policy: String) -> [PolicyDenial] {
        let new = state.withLock { $0.denials[policy] ?? [] }
        var merged = listed
        for denial in new.reversed() { _ = merged.add(denial) }
        return merged
    }

    func forget(_ policy: String) {
        state.withLock { $0.denials[policy] = nil }
    }
}

extension [PolicyDenial] {
    /// Replaces the rule's earlier denial of the same object. Returns false if the list already has this one.
    fileprivate mutating func add(_ denial: PolicyDenial) -> Bool {
        if let index = firstIndex(where: { $0.isOf(denial) }) {
            let known = self[index]
            if known.plan == denial.plan, known.enforcement == denial.enforcement { return false }
            if let old = known.at, let new = denial.at, new < old { return false }
            remove(at: index)
        }
        insert(denial, at: startIndex)
        // The offset makes the order stable for equal times.
        let latest = enumerated().sorted {
            ($1.element.at ?? Self.never, $0.offset) < ($0.element.at ?? Self.never, $1.offset)
        }
        self = latest.prefix(PolicyDenial.maximumKept).map(\.element)
        return true
    }

    private static var never: Timestamp { Timestamp(microseconds: 0) }
}

extension PolicyDenial {
    fileprivate func isOf(_ other: PolicyDenial) -> Bool {
        kind == other.kind && namespace == other.namespace && name == other.name && rule == other.rule
    }
}
