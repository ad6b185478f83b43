import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Synchronization

/// Admissions that this process wrote and that its caches may not show yet.
final class AssumedAdmissions: Sendable {
    /// One admission. The entry is obsolete once the cache has a version of the object other than `version`.
    enum Entry: Sendable {
        case task(ObjectKey, uid: String, version: String, targets: [AdmittedTarget])
        case grant(ObjectKey, uid: String, version: String, GrantReserve?)
        case pool(ObjectKey, uid: String, version: String, status: GPUNodePoolStatus)
        /// It is unknown whether the status was written, so the earlier and the new status both count.
        case uncertainPool(ObjectKey, uid: String, version: String, status: GPUNodePoolStatus)

        fileprivate var holder: String {
            switch self {
            case .task(_, let uid, _, _), .grant(_, let uid, _, _), .pool(_, let uid, _, _),
                .uncertainPool(_, let uid, _, _):
                uid
            }
        }

        fileprivate var version: String {
            switch self {
            case .task(_, _, let version, _), .grant(_, _, let version, _), .pool(_, _, let version, _),
                .uncertainPool(_, _, let version, _):
                version
            }
        }

        /// This entry, marked as possibly not written.
        var uncertain: Entry {
            guard case .pool(let key, let uid, let version, let status) = self else { return self }
            return .uncertainPool(key, uid: uid, version: version, status: status)
        }
    }

    private let cluster: ClusterCache
    // A mutex: previews read it without the admission lock.
    private let entries = Mutex<[Entry]>([])

    init(cluster: ClusterCache) {
        self.cluster = cluster
    }

    func add(_ entry: Entry) { entries.withLock { $0.append(entry) } }

    /// Records the outcome of the write of an uncertain entry. An entry from an earlier attempt is kept, because its
    /// write may still succeed.
    func settle(_ entry: Entry, isWritten: Bool) {
        entries.withLock { entries in
            guard let index = entries.lastIndex(where: { $0.holder == entry.holder && $0.version == entry.version })
            else { return }
            entries.replaceSubrange(index...index, with: isWritten ? [entry] : [])
        }
    }

    /// The input of the gate. Without the admission lock it is a preview: another admission may come first.
    ///
    /// - Parameter uid: of the requesting object, whose own reservation does not count against it.
    func snapshot(for uid: String = "", at now: Timestamp) throws(NotReady) -> Snapshot {
        // Read the entries before the cache's totals, so that no admission is missed in between.
        let entries: [Entry] = currentEntries()
        return try cluster.snapshot(for: uid, at: now) { add(entries, without: uid, to: &$0, at: now) }
    }

    /// Whether there is an entry for this object.
    func contains(_ uid: String) -> Bool { entries.withLock { $0.contains { $0.holder == uid } } }

    /// How many other tasks of an agent are being applied.
    func applyingTasks(of agent: ObjectKey, besides uid: String) -> Int {
        // Read the entries before the cache, so that no admission is missed in between; a task in both counts once.
        let entries = currentEntries()
        var tasks = Set(cluster.applyingTasks(of: agent).filter { $0.uid != uid }.map(\.key))
        for case .task(let key, let holder, _, _) in entries
        where holder != uid && cluster.agentKey(agent.name, in: key.namespace) == agent {
            if cluster.tasks.store[key]?.document.string(at: "spec", "agent") == agent.name { tasks.insert(key) }
        }
        return tasks.count
    }

    /// Another admitted task that has not ended and changes this object; nil if there is none.
    func task(changing target: ChangeTarget, besides task: AgentTask) -> ObjectKey? {
        let namespace = task.metadata.namespace
        for case .task(let key, let holder, _, let targets) in currentEntries()
        where holder != task.metadata.uid && key.namespace == namespace {
            if targets.contains(where: { $0.kind == target.kind && $0.name == target.name }) { return key }
        }
        return cluster.applyingTasks(for: target.kind, ObjectKey(namespace: namespace, name: target.name))
            .first { $0.uid != task.metadata.uid }?.key
    }

    /// The tasks whose grants the cache may not show yet.
    func grants(in namespace: String) -> [ObjectKey] {
        currentEntries().compactMap { entry in
            guard case .grant(let key, _, _, _) = entry, key.namespace == namespace else { return nil }
            return key
        }
    }

    /// Whether the cache lacks the admission of any pool.
    var hasPools: Bool {
        currentEntries().contains { entry in
            switch entry {
            case .pool, .uncertainPool: true
            case .task, .grant: false
            }
        }
    }

    /// The earliest admission of a pool change that the cache does not show yet; nil if there is none.
    var firstMissingPool: Timestamp? {
        currentEntries().compactMap { entry in
            // Ignore uncertain entries: one that was never written can remain for as long as the pool does not change.
            guard case .pool(let key, _, _, let status) = entry,
                let cached = cluster.pools.store[key]?.value
            else { return nil }
            let times = [status.admittedBy?.at, status.scaling.first?.at]
            // A lease that changes no nodes keeps the timestamps of earlier admissions, which can be arbitrarily old.
            guard times != [cached.status.admittedBy?.at, cached.status.scaling.first?.at] else { return nil }
            return times.compactMap(\.self).max()
        }.min()
    }

    /// The cost grows with the number of entries, not with that of tasks and pools.
    private func add(_ entries: [Entry], without uid: String, to commitments: inout Commitments, at now: Timestamp) {
        for entry in entries {
            switch entry {
            case .pool(let key, _, _, let status):
                commitments[key]?.follow(status)
            case .uncertainPool(let key, let holder, _, let status) where holder != uid:
                commitments[key]?.allow(for: status)
            case .task(let key, let holder, _, let targets) where holder != uid:
                for claim in claims(targets, of: key, at: now) { reserve(claim, in: &commitments) }
            case .grant(let key, let holder, _, let reserve?) where holder != uid:
                commitments.grants = commitments.grants.filter { !reserve.isSame(as: $0) } + [reserve]
                commitments.namespaceLabels[key.namespace] = cluster.labels(ofNamespace: key.namespace)
            case .task, .grant, .uncertainPool: break
            }
        }
    }

    /// Removes the entries that the caches show, and returns the others.
    private func currentEntries() -> [Entry] {
        entries.withLock { entries in
            entries.removeAll { entry in
                switch entry {
                case .task(let key, let uid, let version, _), .grant(let key, let uid, let version, _):
                    let cached = cluster.tasks.store[key]
                    guard cached?.uid != uid || cached?.resourceVersion != version else { return false }
                    // The store can be newer than the totals derived from it, so update them first.
                    cluster.committed.recount(task: key)
                case .pool(let key, let uid, let version, _), .uncertainPool(let key, let uid, let version, _):
                    let cached = cluster.pools.store[key]
                    guard cached?.uid != uid || cached?.resourceVersion != version else { return false }
                    cluster.committed.recount(pool: key)
                }
                return true
            }
            return entries
        }
    }

    private func reserve(_ claim: Commitments.Claim, in commitments: inout Commitments) {
        let key = claim.pool
        var pool =
            commitments[key]
            ?? Commitments.Pool(key: key, namespaceLabels: cluster.labels(ofNamespace: key.namespace), admitted: nil)
        if claim.until == nil {
            pool.reserved = Reservations.larger(claim.spec, than: pool.reserved, admitted: pool.admitted)
        }
        pool.claims.append(claim)
        commitments[key] = pool
    }

    /// The pools that a task will change. The cache still has the task as it was admitted, and is read without
    /// decoding.
    private func claims(_ targets: [AdmittedTarget], of key: ObjectKey, at now: Timestamp) -> [Commitments.Claim] {
        let document = cluster.tasks.store[key]?.document
        return Commitments.Claim.claims(
            targets, of: key, agent: document?.string(at: "spec", "agent"),
            lease: document?.string(at: "spec", "lease").flatMap { DurationString(parsing: $0) }, at: now)
    }
}
