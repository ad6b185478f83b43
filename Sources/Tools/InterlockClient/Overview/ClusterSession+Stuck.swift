import InterlockAPI
import JSON
import KubeClient
import KubeCore
import Summaries

/// Collects what is stuck while objects are listed for another purpose.
package struct StuckList: Sendable {
    fileprivate let now: Timestamp
    fileprivate var terminating: Set<String> = []
    // A set, because a list whose continue token expires begins again.
    fileprivate var found: Set<StuckItem> = []

    /// The most urgent first.
    package var items: [StuckItem] { found.sorted() }

    package mutating func add(_ leases: [WorkloadLease]) {
        found.formUnion(leases.compactMap { [now] in StuckItem($0, at: now) })
    }

    package mutating func add(_ listed: ListedObject) {
        found.formUnion(
            StuckItem.all(of: listed.document, kind: listed.kind, at: now) { [terminating] in terminating.contains($0) }
        )
    }
}

extension ClusterSession {
    /// An empty list. For a user who may not list namespaces, a deletion in a terminating one is an ordinary approval.
    package func stuckList(at now: Timestamp) async throws -> StuckList {
        let options = ListOptions(fieldSelector: "status.phase=Terminating", dropsManagedFields: true)
        let namespaces = try await unlessForbidden { try await client.list(.namespace, options: options).items }
        return StuckList(
            now: now, terminating: Set((namespaces ?? []).compactMap { $0.string(at: "metadata", "name") }))
    }
}
