import InterlockAPI
import KubeCore

/// A running cluster at one time, including which of its kinds are unread.
///
/// Other modules cannot reach its pods, nodes and workloads. They ask a question, such as `evaluate`, which throws
/// `NotReady` if the answer depends on an unread kind. See `docs/contributing/decisions/0023`.
package struct Snapshot: Sendable {
    let context: GateContext

    package init(_ context: GateContext) { self.context = context }

    package var policies: PolicySet { context.policies }
    package var prices: PriceTable { context.prices }
    package var signers: SignerFiles { context.signers }
    package var spend: SpendBook { context.spend }
    package var now: Timestamp { context.now }

    /// For questions about policies, pools and agents. Every total that includes pods is unknown in it.
    package var withoutWorkloads: GateContext { context.with(context.commitments.withoutWorkloads) }

    /// For questions that can depend on anything, such as the preview of a policy.
    package func complete() throws(NotReady) -> GateContext {
        try context.commitments.existing.unread.requireNone()
        return context
    }

    package func with(_ policies: PolicySet) -> Snapshot { Snapshot(context.with(policies)) }

    package func with(_ spend: SpendBook) -> Snapshot {
        Snapshot(
            GateContext(
                policies: policies, prices: prices, commitments: context.commitments, spend: spend,
                signers: context.signers, now: now))
    }

    /// For a count that ends a moment before the snapshot was taken.
    package func at(_ time: Timestamp) -> Snapshot {
        Snapshot(
            GateContext(
                policies: policies, prices: prices, commitments: context.commitments, spend: spend,
                signers: context.signers, now: time))
    }

    /// Adds the last labels of deleted namespaces, which would otherwise match every selector.
    package func withLabels(ofDeletedNamespace labels: (String) -> [String: String]?) -> Snapshot {
        var commitments: Commitments = context.commitments
        for namespace in commitments.existing.namespaces where commitments.namespaceLabels[namespace] == nil {
            commitments.namespaceLabels[namespace] = labels(namespace)
        }
        return Snapshot(context.with(commitments))
    }
}

/// A decision needs objects that are unread. It stores nothing, and is made again when they have been read.
package struct NotReady: Error, Sendable, Hashable, CustomStringConvertible {
    package let description: String
    /// Whether it only waits for a list that is under way.
    package private(set) var isBeingListed: Bool = false
    /// Whether it waits for an administrator.
    package private(set) var isForbidden: Bool = false

    package init(because reason: String) { description = reason }

    /// Nil if nothing is unread. It names a failure before a list that will finish by itself.
    init?(_ unread: [UnreadWorkloads]) {
        guard let first = unread.first(where: { !$0.isBeingListed }) ?? unread.first else { return nil }
        description = "waiting for the \(first.message)"
        isBeingListed = first.isBeingListed
        isForbidden = first.isForbidden
    }
}

extension [UnreadWorkloads] {
    func requireNone() throws(NotReady) {
        if let reason = NotReady(self) { throw reason }
    }
}
