import Gate
import InterlockAPI
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// Keeps the `PolicyRecord` up to date, and reports when the deletion of a policy has settled.
struct PolicyRecordReconciler: Reconciler {
    /// What the reconciles of one process share.
    final class Memory: Sendable {
        // Mutexes: the wiring sets the listener, and workers use both.
        fileprivate let wasSettling = Mutex(false)
        fileprivate let listener = Mutex<(@Sendable () -> Void)?>(nil)

        func onSettled(_ listener: @escaping @Sendable () -> Void) { self.listener.withLock { $0 = listener } }
    }

    static let key = ObjectKey(name: PolicyRecord.name)

    let context: ControllerContext
    let memory: Memory

    func reconcile(_ key: ObjectKey) async throws -> Outcome {
        guard context.cluster.deletedPolicies.settlingTime > .zero, context.role.contains(.admitting) else {
            return .done
        }
        try await context.restoreDeletedPolicies()
        let now = context.now()
        let current = context.cluster.policySetNow
        let settling = context.cluster.deletedPolicies.settling(beside: current, at: now)
        let hasSettled = memory.wasSettling.withLock { was in
            defer { was = settling != nil }
            return was && settling == nil
        }
        if hasSettled { memory.listener.withLock { $0 }?() }
        try await write((settling?.policies ?? current).policies.filter { $0.enforcement == .enforce }.map(\.name))
        return settling.map { .after($0.until - now) } ?? .done
    }

    private func write(_ names: [String]) async throws {
        let reference = PolicyRecord.reference(in: context.cluster)
        guard PolicyRecord.names(in: try await context.client.get(reference)) != names else { return }
        try await context.store(PolicyRecord.data(with: names), as: reference, by: self)
    }
}
