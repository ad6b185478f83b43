import InterlockAPI
import JSON
import KubeCore

/// Follows the pods of all workloads, to know which of their revisions were ready.
package struct ReadyRevisions: Sendable {
    /// A line of the record takes at most 900 bytes, and a ConfigMap holds one megabyte.
    private static let recordLimit: Int = 1_000

    /// By the namespace, kind and name of the workload, as a path.
    private var seen: [String: SeenRevisions] = [:]
    /// The number of workloads at which the oldest of those without pods are forgotten.
    private var limit: Int = 2 * recordLimit
    package private(set) var isRestored: Bool = false

    package init() {}

    package func of(_ workload: WorkloadID, in namespace: String) -> SeenRevisions? {
        seen[Self.key(of: workload, in: namespace)]
    }

    /// Returns whether the record has changed.
    package mutating func note(_ pod: PackedJSON, of owner: WorkloadID, in namespace: String, among loads: NodeLoads)
        -> Bool
    {
        let condition: PackedJSON? = pod["status"]?["conditions"]?.elements?.first {
            $0.string(at: "type") == "Ready" && $0.string(at: "status") == "True"
        }
        let label: String = owner.kind == .replicaSet ? "pod-template-hash" : "controller-revision-hash"
        guard let condition, let name = pod.string(at: "metadata", "labels", label) else { return false }
        if seen.count >= limit { forgetOldest(among: loads) }
        let key: String = Self.key(of: owner.withoutReplicaSet, in: namespace)
        let old: SeenRevisions = seen[key] ?? SeenRevisions()
        var entry: SeenRevisions = old
        let since: Timestamp =
            condition.string(at: "lastTransitionTime").flatMap(Timestamp.init(parsing:)) ?? old.readySince
        // A list has its pods in any order.
        entry.ready = since >= old.readySince ? old.ready.followed(by: [name]) : [name].followed(by: old.ready)
        entry.readySince = max(since, old.readySince)
        let deletion: Timestamp? = pod.string(at: "metadata", "deletionTimestamp").flatMap(Timestamp.init(parsing:))
        if let deletion, Self.wasSteady(pod, for: deletion - since) { entry.healthy = old.healthy.followed(by: [name]) }
        let hasChanged: Bool = (entry.ready, entry.healthy) != (old.ready, old.healthy)
        if hasChanged { entry.changedAt = max(old.changedAt, deletion ?? since) }
        seen[key] = entry
        return hasChanged
    }

    /// What the next process needs: a line for each of the workloads that have changed last.
    package var record: String {
        latest.map { key, entry in
            [
                key, entry.changedAt.description, entry.ready.joined(separator: ","),
                entry.healthy.joined(separator: ","),
            ]
            .joined(separator: " ")
        }.filter { $0.utf8.count <= 900 }.joined(separator: "\n")
    }

    /// Puts the record of an earlier process before what this one has seen. A damaged line is left out.
    package mutating func restore(_ record: String) {
        guard !isRestored else { return }
        isRestored = true
        for line in record.split(separator: "\n") {
            let fields: [Substring] = line.split(separator: " ", omittingEmptySubsequences: false)
            guard fields.count == 4, let changedAt = Timestamp(parsing: String(fields[1])) else { continue }
            func names(in field: Int) -> [String] { fields[field].split(separator: ",").map(String.init) }
            var entry: SeenRevisions = seen[String(fields[0])] ?? SeenRevisions()
            entry.ready = names(in: 2).followed(by: entry.ready)
            entry.healthy = names(in: 3).followed(by: entry.healthy)
            entry.changedAt = max(entry.changedAt, changedAt)
            seen[String(fields[0])] = entry
        }
    }

    /// Whether a deleted pod was not just up between two crashes. The kubelet, too, forgives a crash after ten minutes.
    ///
    /// - Parameter time: from when it became ready until the end of its grace period.
    private static func wasSteady(_ pod: PackedJSON, for time: Duration) -> Bool {
        let grace: Int32 = Int32(clamping: pod.integer(at: "metadata", "deletionGracePeriodSeconds") ?? 0)
        let hasCrashed: Bool =
            pod["status"]?["containerStatuses"]?.elements?.contains { $0.integer(at: "restartCount") ?? 0 > 0 } == true
        return time - .seconds(grace) >= .seconds(hasCrashed ? 600 : 10)
    }

    private var latest: ArraySlice<(key: String, value: SeenRevisions)> {
        seen.sorted { ($0.value.changedAt, $0.key) > ($1.value.changedAt, $1.key) }.prefix(Self.recordLimit)
    }

    private mutating func forgetOldest(among loads: NodeLoads) {
        let kept: Set<String> = Set(latest.map(\.key)).union(loads.workloads.map(Self.key))
        seen = seen.filter { kept.contains($0.key) }
        limit = max(limit, 2 * seen.count)
    }

    private static func key(of workload: WorkloadID, in namespace: String) -> String {
        "\(namespace)/\(workload.kind.name)/\(workload.name)"
    }
}

extension [String] {
    /// The latest revisions of both histories, each in its last place.
    fileprivate func followed(by later: [String]) -> [String] {
        Array((filter { !later.contains($0) } + later).suffix(SeenRevisions.historyLimit))
    }
}
