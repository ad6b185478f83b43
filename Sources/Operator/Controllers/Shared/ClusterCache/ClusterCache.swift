import Gate
import InterlockAPI
import JSON
import KubeCore
import KubeRuntime
import Providers
import Synchronization

/// The controller's caches, and values that are derived from them.
///
/// Reading is synchronous and cheap, because derived values are computed when a cache changes.
final class ClusterCache: Sendable {
    let tasks: Informer<AgentTask>
    let pools: Informer<GPUNodePool>
    let agents: Informer<AgentConfig>
    let policies: Informer<GuardPolicy>
    let prices: Informer<PriceBook>
    let ledgers: Informer<SpendLedger>
    let namespaces: Informer<ObjectMeta>
    /// Only ConfigMaps with Interlock's agent label.
    let configMaps: Informer<JSONValue>
    /// Only ConfigMaps with Interlock's label for `allowed_signers` files. Those in the controller's namespace count.
    let signers: Informer<ConfigTexts>

    let registered: [RegisteredCache]

    /// The kinds of `registered`.
    static let kinds = [
        GuardPolicy.kind, PriceBook.kind, SpendLedger.kind, .namespace, AgentTask.kind, GPUNodePool.kind,
        AgentConfig.kind, .configMap,
    ]

    /// If the API server has not confirmed a cache for this long, nothing is admitted.
    let staleAfter: Duration
    // Mutexes: informers write these values, and decisions read them.
    private let compiledVersions: Mutex<PolicyGenerations> = Mutex(PolicyGenerations())
    private let compiled = Mutex<[ObjectKey: CompiledPolicy]>([:])
    private let policySet = Mutex<PolicySet>(PolicySet([]))
    private let priceTable = Mutex<PriceTable>(.none)
    private let priceListeners = Mutex<[@Sendable () -> Void]>([])
    private let signerFiles: Mutex<SignerFiles>
    private let openLedgers = Mutex(OpenLedgers())
    /// The PriceBooks and pools that cannot be decoded, which makes costs unknown. Unreadable policies
    /// are not listed, because they deny changes on their own.
    private let unreadable = Mutex<[String: DecodingFailure]>([:])
    private let taskVersion = Mutex<UInt64>(0)
    let deletedPolicies: DeletedPolicies
    let committed: CommittedPools
    let requests: TaskRequests
    let ledgerCache: LedgerAssumeCache
    let workloadLedger: WorkloadLedger
    let workloads: WorkloadCache = WorkloadCache()
    private let namespaceCoverage = PolicyCoverage()
    private let agentCoverage = PolicyCoverage()

    /// - Parameter namespace: the controller's.
    init(
        sources: any InformerFactory, staleAfter: Duration, namespace: String = "interlock-system",
        deletedPolicies: DeletedPolicies = DeletedPolicies()
    ) {
        self.deletedPolicies = deletedPolicies
        self.staleAfter = staleAfter
        signerFiles = Mutex(SignerFiles([:], namespace: namespace))
        var registry = CacheRegistry(sources)
        tasks = registry.add(AgentTask.self, indexes: TaskIndex.all)
        pools = registry.add(GPUNodePool.self, indexes: [AwaitingAdmissionIndex.index(), ProviderIndex.index])
        agents = registry.add(AgentConfig.self, indexes: [AwaitingAdmissionIndex.index(), AgentUserIndex.index])
        policies = registry.add(GuardPolicy.self)
        prices = registry.add(PriceBook.self)
        ledgers = registry.add(SpendLedger.self)
        namespaces = registry.add(.namespace, encode: { ["metadata": $0.json] }) { json throws(DecodingFailure) in
            try ObjectMeta(json: json["metadata"] ?? .null)
        }
        configMaps = registry.add(
            .configMap, labelled: InterlockKey.agent, indexes: [AgentLabelIndex.index], encode: { $0 }
        ) { json throws(DecodingFailure) in json }
        signers = registry.add(.configMap, labelled: InterlockKey.allowedSigners, encode: { $0.json }) {
            json throws(DecodingFailure) in try ConfigTexts(json: json)
        }
        registered = registry.caches
        ledgerCache = LedgerAssumeCache(ledgers)
        workloadLedger = WorkloadLedger(ledgerCache)
        committed = CommittedPools(tasks: tasks, pools: pools, namespaces: namespaces)
        requests = TaskRequests(tasks)
        derive()
        signers.onChange { [self] _ in
            let files = Self.signerFiles(signers.store, namespace: namespace)
            signerFiles.withLock { $0 = files }
        }
    }

    /// Every cache that decisions depend on.
    var caches: [any Syncing] { registered.map { $0.informer } }

    var policySetNow: PolicySet { policySet.withLock { $0 } }
    /// The version of the last change of a task that the cache has seen; 0 if it is no number.
    var lastTaskVersion: UInt64 { taskVersion.withLock { $0 } }
    var signerFilesNow: SignerFiles { signerFiles.withLock { $0 } }
    /// The spending in all ledgers that have not counted their whole period.
    var spendBookNow: SpendBook { openLedgers.withLock { $0.book(from: ledgerCache) } }
    /// Ledgers that have not counted their whole period.
    var openLedgersNow: [SpendLedger] { openLedgers.withLock { $0.all(from: ledgerCache) } }

    /// Those of `policySetNow`.
    var policyGenerations: PolicyGenerations { compiledVersions.withLock { $0 } }

    /// Nil if no policy was deleted a moment ago.
    func settlingPolicies(at now: Timestamp) -> DeletedPolicies.Settling? {
        deletedPolicies.settling(beside: policySetNow, at: now)
    }

    func compiledPolicy(_ name: String) -> CompiledPolicy? { compiled.withLock { $0[ObjectKey(name: name)] } }

    /// The prices at `now`. If a price has begun or ended since the last call, this updates the totals and calls the
    /// listeners.
    func prices(at now: Timestamp) -> PriceTable {
        let (table, hasChanged) = priceTable.withLock { table in
            let next = table.moved(to: now)
            defer { table = next }
            return (next, !next.isSame(as: table))
        }
        guard hasChanged else { return table }
        committed.use(table)
        for listener in priceListeners.withLock({ $0 }) { listener() }
        return table
    }

    /// Calls `listener` when a dated price begins or ends.
    func onDatedPrice(_ listener: @escaping @Sendable () -> Void) {
        priceListeners.withLock { $0.append(listener) }
    }

    /// Nil if the namespace is unknown or cannot be read.
    func labels(ofNamespace name: String) -> [String: String]? { committed.labels(ofNamespace: name) }

    /// Whether a namespace is being deleted.
    func isTerminating(namespace name: String) -> Bool {
        namespaces.store[ObjectKey(name: name)]?.value?.isBeingDeleted ?? false
    }

    /// The number of namespaces that a policy matches. Counts them again only after a change.
    func matchedNamespaces(_ policy: CompiledPolicy) -> Int {
        namespaceCoverage.count(of: policy) {
            namespaces.store.objects.count { policy.covers(namespace: $0.key.name, labels: $0.namespaceLabels) }
        }
    }

    /// The number of agents that a policy matches. One that cannot be read counts.
    func matchedAgents(_ policy: CompiledPolicy) -> Int {
        agentCoverage.count(of: policy) { agents.store.objects.count { covers($0, policy) } }
    }

    private func derive() {
        committed.use(policySetNow)
        committed.use(priceTable.withLock { $0 })
        policies.onChange { [self] change in
            // Every admission changes the policies' statuses, so recompile only when the spec changes.
            if change.changesSpec { compile(change) }
            let generation = change.object.document.integer(at: "metadata", "generation").map { Int64($0) } ?? 0
            let isDeleted = if case .deleted = change { true } else { false }
            compiledVersions.withLock { $0.byName[change.key.name] = isDeleted ? nil : (change.object.uid, generation) }
        }
        prices.onChange { [self] change in
            recordUnreadable(change, of: PriceBook.kind)
            if change.changesSpec { readPrices() }
        }
        ledgers.onChange { [self] change in
            guard change.key.name != SpendLedger.workloadsName else {
                return workloads.expect(kindsOf: countedWorkloads)
            }
            openLedgers.withLock { $0.record(change) }
        }
        pools.onChange { [self] change in
            recordUnreadable(change, of: GPUNodePool.kind)
            committed.recount(pool: change.key)
        }
        tasks.onChange { [self] change in committed.recount(task: change.key) }
        tasks.onChange { [self] change in taskVersion.withLock { $0 = UInt64(change.object.resourceVersion) ?? 0 } }
        agents.onChange { [self] change in if change.changesLabels { agentCoverage.forget() } }
        namespaces.onChange { [self] change in
            guard change.changesLabels else { return }
            namespaceCoverage.forget()
            agentCoverage.forget()
            committed.recount(namespace: change.key.name)
            updateTeams(after: change.key)
        }
    }

    private func compile(_ change: Change<GuardPolicy>) {
        let policy: CompiledPolicy? =
            switch change {
            case .deleted: nil
            case .added(let object), .updated(_, let object):
                switch object.content {
                case .success(let policy): PolicySet.compile(policy)
                case .failure(let failure): PolicySet.undecodable(name: object.key.name, failure: failure)
                }
            }
        compiled.withLock { compiled in
            let (old, policy) = (compiled[change.key], policy?.withTeams(of: namespaceLabels))
            if let old, policy == nil { deletedPolicies.add(old) }
            compiled[change.key] = policy
            if let old, let policy, old.isSame(as: policy) { return }
            publish(compiled.values)
        }
    }

    /// The labels of each namespace.
    var namespaceLabels: [String: [String: String]] {
        namespaces.store.objects.reduce(into: [:]) { $0[$1.key.name] = $1.namespaceLabels }
    }

    private func updateTeams(after namespace: ObjectKey) {
        let labels = namespaces.store[namespace]?.namespaceLabels
        compiled.withLock { compiled in
            let outdated = compiled.filter { _, policy in
                policy.teamLabel.map { labels?[$0] != policy.teams.names[namespace.name] } ?? false
            }
            guard !outdated.isEmpty else { return }
            for (key, policy) in outdated { compiled[key] = policy.withTeams(of: namespaceLabels) }
            publish(compiled.values)
        }
    }

    /// Under the lock of `compiled`, because the watches of policies and of namespaces both call it.
    private func publish(_ policies: some Sequence<CompiledPolicy>) {
        let set = PolicySet(Array(policies))
        // Do this first, so that no decision under these policies mistakes a kind that has not been read for one
        // without objects.
        workloads.expect(set)
        policySet.withLock { $0 = set }
        committed.use(set)
    }

    private func readPrices() {
        let books = prices.store.objects.compactMap(\.value)
        let table = priceTable.withLock { table in
            table = PriceTable(books: books, at: table.instant)
            return table
        }
        committed.use(table)
    }

    /// Names an object that cannot be read, and its invalid field; nil if there is none.
    var unreadableMessage: String? {
        if let problem = workloadLedger.problem { return "\(problem); nothing is admitted until it is fixed" }
        return unreadable.withLock { $0.min { $0.key < $1.key } }.map {
            "\($0.key) cannot be read (\($0.value)); nothing is admitted until it is fixed"
        }
    }

    private func recordUnreadable<Object>(_ change: Change<Object>, of kind: ResourceKind) {
        var failure: DecodingFailure?
        if case .failure(let decodingFailure) = change.object.content { failure = decodingFailure }
        if case .deleted = change { failure = nil }
        let title = "\(kind.kind) \(change.key)"
        unreadable.withLock { $0[title] = failure }
    }
}
