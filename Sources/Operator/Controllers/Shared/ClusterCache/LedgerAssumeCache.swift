import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// The newest known version of each ledger: the cached one, or the one that this process wrote and the cache does not
/// show yet.
///
/// Every write contains the version that it was computed from. If two processes both act as the leader, the second
/// write fails.
final class LedgerAssumeCache: Sendable {
    private let informer: Informer<SpendLedger>
    // A mutex: admissions and the ledger reconciler use it at the same time.
    private let written = Mutex<[ObjectKey: SpendLedger]>([:])
    /// The version that the last write of each ledger produced; none while a write is under way, or after it has failed.
    private let confirmed: Mutex<[ObjectKey: String]> = Mutex([:])

    init(_ informer: Informer<SpendLedger>) {
        self.informer = informer
        informer.onChange { [self] change in
            guard case .deleted(let old) = change else { return }
            written.withLock { if $0[change.key]?.metadata.uid == old.uid { $0[change.key] = nil } }
        }
    }

    enum Lookup: Sendable {
        case ledger(SpendLedger)
        case missing
        /// The ledger exists, but cannot be used; the message contains its name.
        case unreadable(String)
    }

    subscript(name: String) -> Lookup {
        let key = ObjectKey(name: name)
        let cached = informer.store[key]
        let own = written.withLock { written -> SpendLedger? in
            guard let own = written[key] else { return nil }
            if let cached, Self.isOlder(own, than: cached) { written[key] = nil }
            return written[key]
        }
        if let own { return .ledger(own) }
        switch cached?.content {
        case nil: return .missing
        case .success(let ledger): return .ledger(ledger)
        case .failure(let failure): return .unreadable("SpendLedger \(name) cannot be read (\(failure))")
        }
    }

    /// A cached ledger, or the newer version that this process wrote; nil if it cannot be read. This process wrote most
    /// versions itself and has them decoded already, which saves time: a ledger has an account for each pool.
    func content(of cached: CachedObject<SpendLedger>) -> SpendLedger? {
        if let own = written.withLock({ $0[cached.key] }), !Self.isOlder(own, than: cached) { return own }
        return cached.value
    }

    /// Uses the identity's second name if another ledger has the first.
    subscript(identity: LedgerIdentity) -> Lookup {
        for name in identity.names {
            switch self[name] {
            case .ledger(let ledger) where ledger.spec != identity.spec: continue
            case let found: return found
            }
        }
        return .unreadable(
            "the names \(identity.names.joined(separator: " and ")) belong to other ledgers; delete the second ledger")
    }

    /// Creates the ledger if it is missing.
    func ensure(_ identity: LedgerIdentity, through access: any ClusterClient) async throws -> Lookup {
        let found = self[identity]
        guard case .missing = found,
            let name = identity.names.first(where: { if case .missing = self[$0] { true } else { false } })
        else { return found }
        return .ledger(try await create(name, identity.spec, through: access))
    }

    func createWorkloadLedger(through access: any ClusterClient) async throws {
        var spec = SpendLedgerSpec()
        // The ISO 4217 code for "no currency": this ledger's entries use the currency of the PriceBooks.
        spec.currency = "XXX"
        _ = try await create(SpendLedger.workloadsName, spec, through: access)
    }

    private func create(_ name: String, _ spec: SpendLedgerSpec, through access: any ClusterClient) async throws
        -> SpendLedger
    {
        let manifest = SpendLedger(metadata: ObjectMeta(name: name), spec: spec).json
        let address = ResourceReference(kind: SpendLedger.kind, key: ObjectKey(name: name))
        let created = try SpendLedger(
            json: try await access.apply(address, manifest, as: OwnedObjects.manager, mode: ApplyMode()))
        remember(created)
        return created
    }

    /// Writes a ledger's status if it differs. Returns nil if the ledger was changed or deleted meanwhile.
    func write(
        _ status: SpendLedgerStatus, of ledger: SpendLedger, through access: any ClusterClient
    ) async throws -> SpendLedger? {
        guard status != ledger.status else { return ledger }
        confirmed.withLock { $0[ledger.key] = nil }
        do {
            let answer = try await send(status, of: ledger, through: access)
            var next = ledger
            next.metadata = try ObjectMeta(json: answer["metadata"] ?? [:])
            next.status = status
            remember(next)
            confirmed.withLock { $0[ledger.key] = next.metadata.resourceVersion }
            return next
        } catch let answer as Status where answer.hasCode(.conflict, .notFound) {
            written.withLock { $0[ledger.key] = nil }
            return nil
        }
    }

    /// - Returns: the ledger with at least its metadata.
    private func send(_ status: SpendLedgerStatus, of ledger: SpendLedger, through access: any ClusterClient)
        async throws -> JSONValue
    {
        let reference = ResourceReference(kind: SpendLedger.kind, key: ledger.key)
        let version: String = ledger.metadata.resourceVersion
        if let operations = status.listPatch(from: ledger.status),
            let answer = try await access.patchStatus(reference, atVersion: version, operations: operations)
        {
            return answer
        }
        // A ledger has an account for each pool, and a reservation changes none of them: do not compare or decode them.
        let keepsAccounts = ledger.status.accounts == status.accounts
        var (before, after) = (ledger.status, status)
        if keepsAccounts { (before.accounts, after.accounts) = ([], []) }
        guard let change = JSONMergePatch.difference(from: before.json, to: after.json) else {
            throw TerminalError(ControllerError.statusCannotBeWritten)
        }
        if change.objectValue?.isEmpty == true { return ["metadata": ledger.metadata.json] }
        return try await access.mergeStatus(
            reference, ["metadata": ["resourceVersion": .string(version)], "status": change])
    }

    /// Whether this process wrote this version with its last try, so that its next write is all but certain to succeed.
    func isOwn(_ ledger: SpendLedger) -> Bool {
        confirmed.withLock { $0[ledger.key] } == ledger.metadata.resourceVersion
    }

    private func remember(_ ledger: SpendLedger) { written.withLock { $0[ledger.key] = ledger } }

    /// Whether the cache has a newer version than the last one that this process wrote. Resource versions of one kind
    /// are increasing numbers.
    private static func isOlder(_ own: SpendLedger, than cached: CachedObject<SpendLedger>) -> Bool {
        // The ledger was deleted and created again.
        guard own.metadata.uid == cached.uid, let written = UInt64(own.metadata.resourceVersion),
            let shown = UInt64(cached.resourceVersion)
        else { return true }
        return written < shown
    }
}
